package io.election.engines;

import static org.assertj.core.api.Assertions.assertThat;

import io.election.api.internal.PemTls;
import io.election.fixtures.Awaiting;
import io.election.fixtures.certificates.CertificateAuthority;
import io.election.fixtures.certificates.CertificateAuthority.Identity;
import io.election.fixtures.nodes.TcpProxy;
import io.election.fixtures.servers.LocalHost;
import io.election.fixtures.servers.LoggedProcess;
import java.io.IOException;
import java.net.Socket;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocket;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Rules K21 and K22: replicas elect one leader on their own server, whatever happens to its host
 * name. The servers are real, and a proxy gives each its address and its TLS.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
abstract class HostNameContract {

  private static final String OTHER_NAME = "other.test";

  private final String engine;
  private final CertificateAuthority authority = new CertificateAuthority("servers");
  private final Deque<AutoCloseable> servers = new ArrayDeque<>();
  private final List<LoggedProcess> replicas = new ArrayList<>();
  private int ours;
  private int unrelated;
  private int round;
  Path directory;
  Path authorityFile;
  PrivateHosts hosts;

  HostNameContract(String engine) {
    this.engine = engine;
  }

  /** Starts a server with default settings that goes by this host name, and returns its port. */
  abstract int startServer(String name) throws Exception;

  /** Whether the engine makes new connections while the host name cannot be looked up. */
  boolean worksWithoutDns(boolean tls) {
    return true;
  }

  /** Adds TLS to a connection that the proxy has accepted. */
  Socket secure(Socket client, SSLContext tls) throws IOException {
    SSLSocket socket = (SSLSocket) tls.getSocketFactory().createSocket(client, null, true);
    socket.setHandshakeApplicationProtocolSelector((same, offered) -> offered.get(0));
    return socket;
  }

  @BeforeAll
  void startServers(@TempDir Path temporary) throws Exception {
    directory = temporary;
    hosts = new PrivateHosts(directory);
    authorityFile = directory.resolve("ca.crt");
    authority.write(authorityFile);
    ours = startServer(PrivateHosts.NAME);
    unrelated = startServer(OTHER_NAME);
  }

  @AfterEach
  void stopReplicas() throws Exception {
    replicas.forEach(LoggedProcess::kill);
    replicas.clear();
    hosts.vacate();
    round++;
  }

  @AfterAll
  void stopServers() throws Exception {
    for (AutoCloseable server : servers) {
      server.close();
    }
  }

  @ParameterizedTest(name = "verified TLS: {0}")
  @ValueSource(booleans = {false, true})
  void aStandbyFollowsANameThatMoves(boolean tls) throws Exception {
    LoggedProcess holder = startHolder(tls);
    LoggedProcess standby = startStandby(tls);

    holder.kill();
    hosts.vacate();
    awaitState(standby, "follows nobody");
    placeOurs(2, tls);
    hosts.resolveTo(2);

    awaitState(standby, HostNameReplica.LEADS);
  }

  @ParameterizedTest(name = "verified TLS: {0}")
  @ValueSource(booleans = {false, true})
  void aStandbyTakesOverAfterTheNameHasDisappeared(boolean tls) throws Exception {
    LoggedProcess holder = startHolder(tls);
    LoggedProcess standby = startStandby(tls);

    hosts.resolveTo();
    hosts.vacate();
    holder.kill();
    awaitState(standby, "follows nobody");
    placeOurs(1, tls);

    if (!worksWithoutDns(tls)) {
      assertFindNoLeader(standby);
      hosts.resolveTo(1);
    }
    awaitState(standby, HostNameReplica.LEADS);
  }

  @ParameterizedTest(name = "verified TLS: {0}")
  @ValueSource(booleans = {false, true})
  void anUnrelatedServerAtTheOldAddressElectsNobody(boolean tls) throws Exception {
    LoggedProcess first = startHolder(tls);
    LoggedProcess second = startStandby(tls);

    hosts.resolveTo();
    hosts.vacate();
    placeUnrelated(1, tls);
    awaitState(first, "follows nobody");
    assertFindNoLeader(first, second);

    second.kill();
    placeOurs(2, tls);
    hosts.resolveTo(2);
    awaitState(first, HostNameReplica.LEADS);
    startStandby(tls);
  }

  /**
   * The part for engines that make their own connections. A database's driver decides by itself.
   */
  abstract static class WithOwnConnections extends HostNameContract {

    WithOwnConnections(String engine) {
      super(engine);
    }

    @ParameterizedTest(name = "verified TLS: {0}")
    @ValueSource(booleans = {false, true})
    void aNewReplicaPassesAnAddressThatRefuses(boolean tls) throws Exception {
      placeOurs(2, tls);
      hosts.resolveTo(1, 2);

      awaitState(start("holder", tls), HostNameReplica.LEADS);
    }

    @ParameterizedTest(name = "verified TLS: {0}")
    @ValueSource(booleans = {false, true})
    void aNewReplicaPassesAnAddressThatDropsPackets(boolean tls) throws Exception {
      hosts.dropPacketsAt(1);
      placeOurs(3, tls);
      hosts.resolveTo(1, 2, 3);

      awaitState(start("holder", tls), HostNameReplica.LEADS);
    }

    @Test
    void aNewReplicaPassesAnAddressWithAnotherCertificate() throws Exception {
      placeUnrelated(2, true);
      placeOurs(3, true);
      hosts.resolveTo(1, 2, 3);
      awaitState(start("holder", true), HostNameReplica.LEADS);

      hosts.resolveTo(3);
      startStandby(true);
    }
  }

  final <S extends AutoCloseable> S closedLater(S server) {
    servers.push(server);
    return server;
  }

  final void placeOurs(int host, boolean tls) throws Exception {
    hosts.place(host, entrance(PrivateHosts.NAME, tls), ours);
  }

  final void placeUnrelated(int host, boolean tls) throws Exception {
    hosts.place(host, entrance(OTHER_NAME, tls), unrelated);
  }

  private TcpProxy.Entrance entrance(String name, boolean tls) throws Exception {
    Identity shown = authority.issue(name);
    SSLContext context =
        PemTls.context(PemTls.keys(List.of(shown.certificate()), shown.keys().getPrivate()), null);
    return client -> tls ? secure(client, context) : client;
  }

  final LoggedProcess startHolder(boolean tls) throws Exception {
    placeOurs(1, tls);
    hosts.resolveTo(1);
    LoggedProcess holder = start("holder", tls);
    awaitState(holder, HostNameReplica.LEADS);
    return holder;
  }

  final LoggedProcess startStandby(boolean tls) {
    LoggedProcess standby = start("standby", tls);
    awaitOneLeader();
    replicas.stream()
        .filter(LoggedProcess::isAlive)
        .forEach(
            replica ->
                replica.await(() -> replica.errors().contains(HostNameReplica.KNOWS_SERVER)));
    return standby;
  }

  final LoggedProcess start(String name, boolean tls) {
    return startAt(name, tls, PrivateHosts.NAME);
  }

  final LoggedProcess startAt(String name, boolean tls, String... hostNames) {
    return java(
        "-cp",
        System.getProperty("surefire.test.class.path", System.getProperty("java.class.path")),
        HostNameReplica.class.getName(),
        engine,
        Stream.of(hostNames).map(hosts::withPort).collect(Collectors.joining(",")),
        tls ? authorityFile.toString() : "",
        "round-" + round,
        name);
  }

  final LoggedProcess java(String... arguments) {
    List<String> command = LocalHost.java(hosts.options().toArray(String[]::new));
    command.addAll(List.of(arguments));
    LoggedProcess process = LoggedProcess.start(directory, Map.of(), command);
    replicas.add(process);
    return process;
  }

  /** Waits until all running replicas agree. A stall of the machine may have changed who leads. */
  final void awaitOneLeader() {
    try {
      Awaiting.await(
          "one leads, and the others follow",
          () -> count(HostNameReplica.LEADS) == 1 && count("follows nobody") == 0);
    } catch (AssertionError failure) {
      throw new AssertionError(
          replicas.stream().map(LoggedProcess::report).toList().toString(), failure);
    }
  }

  private long count(String state) {
    return replicas.stream()
        .filter(LoggedProcess::isAlive)
        .filter(replica -> isIn(replica, state))
        .count();
  }

  private static boolean isIn(LoggedProcess replica, String state) {
    return ("follows nobody\n" + replica.output()).endsWith(state + "\n");
  }

  static void awaitState(LoggedProcess replica, String state) {
    try {
      Awaiting.await("it " + state, () -> isIn(replica, state));
    } catch (AssertionError failure) {
      throw new AssertionError(replica.report(), failure);
    }
  }

  /** Waits for a warning with these words, and fails as soon as the replica leads instead. */
  static void awaitStandingBack(LoggedProcess replica, String... words) {
    replica.await(
        () ->
            Stream.of(words).allMatch(replica.errors()::contains)
                || isIn(replica, HostNameReplica.LEADS));
    assertThat(replica.output()).as(replica.report()).doesNotContain(HostNameReplica.LEADS);
  }

  /** A replica that finds an empty server may wait for a ttl or two before it takes a name. */
  static void assertFindNoLeader(LoggedProcess... watched) throws InterruptedException {
    Thread.sleep(3 * HostNameReplica.TTL.toMillis());
    for (LoggedProcess replica : watched) {
      assertThat(replica.output()).as(replica.report()).endsWith("follows nobody\n");
    }
  }
}
