package io.election.engines;

import static io.election.engines.PrivateHosts.NAME;
import static io.election.engines.PrivateHosts.SECOND_NAME;
import static io.election.engines.PrivateHosts.THIRD_NAME;
import static org.assertj.core.api.Assertions.assertThat;

import io.election.client.NodeClient;
import io.election.fixtures.Awaiting;
import io.election.fixtures.servers.EtcdServers;
import io.election.fixtures.servers.LoggedProcess;
import io.election.fixtures.servers.Ports;
import java.io.IOException;
import java.net.Socket;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import javax.net.ssl.SSLContext;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs {@link HostNameContract} on each engine. */
@Tag("long")
class HostNamesTest {

  @Nested
  final class OnEtcd extends HostNameContract.WithOwnConnections {
    OnEtcd() {
      super("etcd");
    }

    /** The cluster id follows from the advertised address, which is the same by default. */
    private final List<Integer> advertised = List.of(Ports.free());

    @Override
    int startServer(String name) throws IOException {
      return closedLater(EtcdServers.of(1, peers -> advertised)).ports().get(0);
    }

    @Test
    void aReplicaLeavesTheServerOfAnOutdatedAnswerOfDns() throws Exception {
      startHolder(false);
      placeUnrelated(2, false);
      hosts.resolveTo(2, 1);
      LoggedProcess misled = start("misled", false);
      awaitState(misled, HostNameReplica.LEADS);

      misled.await(() -> misled.errors().contains(HostNameReplica.KNOWS_SERVER));
      hosts.resolveTo(1);

      // It cannot know which of the two is the right one.
      awaitState(misled, "follows nobody");
      assertFindNoLeader(misled);
      assertThat(misled.errors()).contains("another etcd", "restart this replica");
    }

    @Test
    void aStandbyThatDnsLeadsToAnotherEtcdStandsBackUntilDnsIsCorrected() throws Exception {
      placeOurs(1, false);
      placeUnrelated(2, false);
      hosts.resolveTo(1);
      awaitState(startAt("holder", false, SECOND_NAME), HostNameReplica.LEADS);
      LoggedProcess standby = startStandby(false);

      hosts.resolveTo(2);
      awaitStandingBack(standby, "another etcd", "127.0.9.2", "127.0.9.1");
      awaitState(standby, "follows nobody");
      assertFindNoLeader(standby);

      hosts.resolveTo(1);
      awaitOneLeader();
    }

    @Test
    void aStandbyGoesOnAtItsOtherEndpoint() throws Exception {
      placeOurs(1, false);
      placeOurs(3, false);
      placeUnrelated(2, false);
      hosts.resolveTo(3);
      LoggedProcess holder = startAt("holder", false, SECOND_NAME);
      awaitState(holder, HostNameReplica.LEADS);
      LoggedProcess standby = startAt("standby", false, NAME, SECOND_NAME);
      standby.await(() -> standby.errors().contains(HostNameReplica.KNOWS_SERVER));

      // The last good address is down, so only the other endpoint can contradict DNS.
      hosts.resolveTo(2);
      hosts.vacate(3);
      awaitStandingBack(standby, "another etcd", "127.0.9.2", SECOND_NAME);
      awaitOneLeader();

      holder.kill();
      awaitState(standby, HostNameReplica.LEADS);
    }

    @Test
    void aStandbyPassesOverAnotherEtcdAtAForgottenAddress() throws Exception {
      placeOurs(1, false);
      placeOurs(3, false);
      placeUnrelated(2, false);
      hosts.resolveTo(3);
      awaitState(startAt("holder", false, SECOND_NAME), HostNameReplica.LEADS);
      LoggedProcess standby = startStandby(false);

      hosts.resolveTo(2, 3);
      hosts.endConnectionsAt(3);

      awaitStandingBack(standby, "another etcd");
      awaitOneLeader();
    }

    /** An etcd that was restored from a backup has the same identity too. */
    @Test
    void aHolderFollowsItsEtcdToANewAddressWhileTheOldOneAnswers() throws Exception {
      LoggedProcess holder = startHolder(false);
      holder.await(() -> holder.errors().contains(HostNameReplica.KNOWS_SERVER));
      int before = hosts.connectionsAt(2);

      placeOurs(2, false);
      hosts.resolveTo(2);
      holder.await(() -> hosts.connectionsAt(2) > before);

      hosts.vacate(1);
      startStandby(false);
      assertThat(holder.errors()).doesNotContain("another etcd");
    }

    @ParameterizedTest(name = "at the address {0}")
    @ValueSource(ints = {1, 2})
    void aHolderFollowsAnEtcdThatWasCreatedAnew(int host) throws Exception {
      LoggedProcess holder = startHolder(false);
      holder.await(() -> holder.errors().contains(HostNameReplica.KNOWS_SERVER));

      hosts.vacate();
      awaitState(holder, "follows nobody");
      placeUnrelated(host, false);
      hosts.resolveTo(host);

      awaitState(holder, HostNameReplica.LEADS);
      assertThat(holder.errors()).doesNotContain("another etcd");
    }

    @Test
    void aPlannedSwitchWaitsUntilTheOldEtcdHasLongBeenSilent() throws Exception {
      LoggedProcess holder = startHolder(false);
      holder.await(() -> holder.errors().contains(HostNameReplica.KNOWS_SERVER));

      placeUnrelated(2, false);
      hosts.resolveTo(2);
      awaitState(holder, "follows nobody");
      holder.await(() -> holder.errors().contains("another etcd"));

      // So far, this could be a restart of the right etcd while DNS is wrong.
      hosts.vacate(1);
      assertFindNoLeader(holder);

      Awaiting.await(
          "it takes the new etcd",
          Duration.ofMinutes(3),
          () -> holder.errors().contains("created anew"));
      awaitState(holder, HostNameReplica.LEADS);
    }
  }

  @Nested
  final class OnRaft extends HostNameContract.WithOwnConnections {
    OnRaft() {
      super("raft");
    }

    @Override
    int startServer(String name) throws IOException {
      int port = Ports.free();
      startNode(Files.createDirectory(directory.resolve(name)), name, port);
      return port;
    }

    private LoggedProcess startNode(Path home, String name, int port, String... more)
        throws IOException {
      // A node that finds its own name on loopback shows its status only to localhost.
      Path noNames = Files.writeString(home.resolve("hosts"), "127.0.0.1 localhost\n");
      List<String> options =
          new ArrayList<>(
              List.of(
                  "-Djdk.net.hosts.file=" + noNames,
                  "-Dquarkus.http.host=127.0.0.1",
                  "-Dquarkus.http.port=" + port,
                  "-Delection.security.insecure=true",
                  "-Delection.security.open-steering=true"));
      options.addAll(List.of(more));
      Files.deleteIfExists(home.resolve("node.txt"));
      LoggedProcess node =
          closedLater(SingleNode.start(home, hosts.withPort(name), options.toArray(String[]::new)));
      node.awaitOutput("this node leads");
      return node;
    }

    @Test
    void aNewReplicaPassesOverAnotherClusterAtOneOfThreeUrls() throws Exception {
      startHolder(false);
      placeUnrelated(2, false);
      hosts.resolveTo(2);

      LoggedProcess standby = startAt("standby", false, NAME, SECOND_NAME, THIRD_NAME);

      awaitStandingBack(standby, hosts.withPort(NAME) + " leads to another cluster");
      awaitOneLeader();
    }

    @Test
    void aNewReplicaStandsBackWhileItsTwoUrlsLeadToDifferentClusters() throws Exception {
      startHolder(false);
      placeUnrelated(2, false);
      hosts.resolveTo(2);

      LoggedProcess standby = startAt("standby", false, NAME, SECOND_NAME);
      awaitStandingBack(standby, "different clusters", NAME, SECOND_NAME);

      hosts.resolveTo(1);
      awaitOneLeader();
    }

    @Test
    void aNewReplicaNeedsOnlyOneValidUrl() throws Exception {
      hosts.dropPacketsAt(2);
      placeOurs(1, false);
      hosts.resolveTo(2);

      awaitState(
          startAt("holder", false, NAME, "unknown.test", "127.0.9.3", SECOND_NAME),
          HostNameReplica.LEADS);
    }

    @Test
    void aNewReplicaPassesOverAnotherClusterAtAForgottenAddress() throws Exception {
      placeUnrelated(2, false);
      hosts.resolveTo(1, 2);

      LoggedProcess early = start("early", false);
      awaitStandingBack(early, "127.0.9.2", "another cluster");

      placeOurs(1, false);
      awaitState(early, HostNameReplica.LEADS);
      startStandby(false);
    }

    @Test
    void aHolderPassesOverAnotherClusterAtAForgottenAddress() throws Exception {
      LoggedProcess holder = startHolderThatKnowsTheMembers();

      hosts.resolveTo(1, 2);
      hosts.vacate();
      placeUnrelated(2, false);
      awaitState(holder, "follows nobody");
      assertFindNoLeader(holder);

      placeOurs(1, false);
      startStandby(false);
    }

    @Test
    void aHolderPassesOverAnotherClusterAtACachedAddress() throws Exception {
      LoggedProcess holder = startHolderThatKnowsTheMembers();

      hosts.vacate();
      placeUnrelated(1, false);
      awaitState(holder, "follows nobody");
      assertFindNoLeader(holder);

      placeOurs(2, false);
      hosts.resolveTo(2);
      awaitState(holder, HostNameReplica.LEADS);
      startStandby(false);
    }

    @ParameterizedTest
    @ValueSource(strings = {"cluster-id=local", "security.protect-reads=true"})
    void aHolderNeedsARestartForAClusterThatIsFoundedAnew(String setting, @TempDir Path home)
        throws Exception {
      LoggedProcess holder = startHolderThatKnowsTheMembers();
      int port = Ports.free();

      try (LoggedProcess node = startNode(home, PrivateHosts.NAME, port, "-Delection." + setting)) {
        replaceServer(holder, port);

        holder.await(() -> holder.errors().contains("restart this client"));
        assertFindNoLeader(holder);
        awaitState(start("restarted", false), HostNameReplica.LEADS);
        node.assertAlive();
      }
    }

    @Test
    void aHolderFollowsAForcedCluster(@TempDir Path home) throws Exception {
      int port = Ports.free();
      LoggedProcess node = startNode(home, PrivateHosts.NAME, port);
      hosts.place(1, client -> client, port);
      hosts.resolveTo(1);
      LoggedProcess holder = start("holder", false);
      awaitMembers(holder);
      // The only voter cannot be forced.
      String address = "127.0.0.1:" + Ports.free();
      LoggedProcess second =
          java(
              "-Dnode.id=2",
              "-Delection.members.2=" + address,
              "-Delection.join=127.0.0.1:" + port,
              "-Delection.security.insecure=true",
              "-Delection.data-dir=" + home.resolve("second"),
              "-jar",
              Nodes.jar());
      second.awaitOutput("started in");
      NodeClient.of(URI.create("http://127.0.0.1:" + port)).addMember(2, address, "VOTER");
      second.await(
          () -> {
            String status =
                LoggedProcess.run("curl", "-s", "http://127.0.0.1:" + port + "/election");
            // A learner only "becomes" a voter, and only a committed list is surely on disk.
            return status.split("\"kind\":\"VOTER\"", -1).length > 2
                && status.contains("\"committed\":true");
          });

      second.kill();
      node.kill();
      hosts.vacate();
      awaitState(holder, "follows nobody");
      LoggedProcess force =
          java(
              "-Dnode.id=1",
              "-Delection.members.1=" + hosts.withPort(PrivateHosts.NAME),
              "-Delection.data-dir=" + home.resolve("node"),
              "-jar",
              Nodes.jar(),
              "members",
              "force-new-cluster",
              "--yes-i-lose-the-other-members");
      assertThat(force.exitCode()).as(force.report()).isZero();

      try (LoggedProcess forced = startNode(home, PrivateHosts.NAME, port)) {
        hosts.place(1, client -> client, port);
        awaitState(holder, HostNameReplica.LEADS);
        forced.assertAlive();
      }
      assertThat(holder.errors()).doesNotContain("another cluster");
    }

    @Test
    void aHolderKeepsItsNameWhileASingleNodeTakesANewAddress(@TempDir Path home) throws Exception {
      int port = Ports.free();
      try (LoggedProcess node = startNode(home, PrivateHosts.NAME, port)) {
        hosts.place(1, client -> client, port);
        hosts.resolveTo(1);
        LoggedProcess holder = start("holder", false);
        awaitMembers(holder);

        NodeClient.of(URI.create("http://127.0.0.1:" + port))
            .moveMember(1, hosts.withPort("renamed.test"));

        // The holder reads the list every two ttls.
        Thread.sleep(3 * HostNameReplica.TTL.toMillis());
        awaitState(holder, HostNameReplica.LEADS);
        assertThat(holder.errors()).doesNotContain("another cluster");
        node.assertAlive();
      }
    }

    private LoggedProcess startHolderThatKnowsTheMembers() throws Exception {
      LoggedProcess holder = startHolder(false);
      awaitMembers(holder);
      return holder;
    }

    private void awaitMembers(LoggedProcess holder) {
      awaitState(holder, HostNameReplica.LEADS);
      holder.await(() -> holder.errors().contains(HostNameReplica.KNOWS_SERVER));
    }

    private void replaceServer(LoggedProcess holder, int port) throws Exception {
      hosts.vacate();
      awaitState(holder, "follows nobody");
      hosts.place(1, client -> client, port);
    }

    @ParameterizedTest
    @CsvSource({
      "status, node 1 leads",
      "members list, leads",
      "doctor, 1 of 1",
      "watch --json, term",
      "elections list, round-"
    })
    void aCommandPassesAnAddressThatRefuses(String words, String printed) throws Exception {
      startHolder(true);
      hosts.resolveTo(2, 1);
      List<String> arguments = new ArrayList<>(List.of("-jar", Nodes.jar()));
      arguments.addAll(List.of(words.split(" ")));
      arguments.add("--url=https://" + hosts.withPort(PrivateHosts.NAME));
      arguments.add("--certificate-authority=" + authorityFile);

      java(arguments.toArray(String[]::new)).awaitOutput(printed);
    }
  }

  /** The API server always has TLS of its own, which a replica verifies or not. */
  @Nested
  final class OnKubernetes extends HostNameContract.WithOwnConnections {
    OnKubernetes() {
      super("kubernetes");
    }

    @Override
    int startServer(String name) throws Exception {
      Kubernetes server = closedLater(new Kubernetes());
      if (name.equals(PrivateHosts.NAME)) {
        authorityFile = server.certificate();
      }
      return server.ports().get(0);
    }

    @Override
    Socket secure(Socket client, SSLContext tls) {
      return client;
    }

    @Override
    boolean worksWithoutDns(boolean tls) {
      return tls;
    }
  }

  @Nested
  final class OnPostgreSql extends HostNameContract {
    OnPostgreSql() {
      super("jdbc");
    }

    @Override
    int startServer(String name) throws IOException {
      return closedLater(new Server.Database()).ports().get(0);
    }

    /** The driver first asks in eight bytes whether the server has TLS. */
    @Override
    Socket secure(Socket client, SSLContext tls) throws IOException {
      client.getInputStream().skipNBytes(8);
      client.getOutputStream().write('S');
      return super.secure(client, tls);
    }

    @Override
    boolean worksWithoutDns(boolean tls) {
      return false;
    }
  }
}
