package io.election.etcd;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.election.api.lease.Grant;
import io.election.api.lease.LeaseException;
import io.election.api.lease.Owner;
import io.election.api.lease.Renewal;
import io.election.client.servers.EtcdServers;
import io.election.client.servers.LocalHost;
import io.election.client.servers.Wires;
import io.etcd.jetcd.api.AuthEnableRequest;
import io.etcd.jetcd.api.AuthGrpc;
import io.etcd.jetcd.api.AuthUserAddRequest;
import io.etcd.jetcd.api.AuthUserGrantRoleRequest;
import io.etcd.jetcd.api.LeaseGrantResponse;
import io.etcd.jetcd.api.LeaseKeepAliveResponse;
import io.etcd.jetcd.api.TxnRequest;
import io.etcd.jetcd.api.TxnResponse;
import io.grpc.ManagedChannel;
import io.grpc.netty.NettyChannelBuilder;
import java.io.IOException;
import java.nio.file.Path;
import java.security.KeyStore;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.concurrent.CountDownLatch;
import java.util.stream.IntStream;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** What is peculiar to etcd. */
@Timeout(60)
class EtcdLeasesTest {

  private static final Duration TTL = Duration.ofMinutes(1);
  private static final Duration PATIENCE = Duration.ofSeconds(5);

  private final Owner ada = new Owner("ada", "", "1");
  private final Owner bob = new Owner("bob", "", "2");
  private EtcdServers servers;

  @BeforeEach
  void startEtcd() throws IOException {
    assumeTrue(EtcdServers.areInstalled(), "etcd is not installed here");
    servers = EtcdServers.of(1);
  }

  @AfterEach
  void stopEtcd() {
    if (servers != null) {
      servers.close();
    }
  }

  /** An etcd that is asked for leases by somebody who keeps count. */
  private static class CountingEtcd implements Etcd {

    private final Etcd etcd;
    final List<Long> keptAlive = new ArrayList<>();

    CountingEtcd(EtcdCluster cluster) {
      this.etcd = new EtcdConnection(cluster, PATIENCE);
    }

    @Override
    public TxnResponse transact(TxnRequest transaction) throws LeaseException {
      return etcd.transact(transaction);
    }

    @Override
    public LeaseGrantResponse grant(long seconds) throws LeaseException {
      return etcd.grant(seconds);
    }

    @Override
    public LeaseKeepAliveResponse keepAlive(long lease) throws LeaseException {
      keptAlive.add(lease);
      return etcd.keepAlive(lease);
    }

    @Override
    public void onChange(Runnable hint) {
      etcd.onChange(hint);
    }

    @Override
    public void close() {
      etcd.close();
    }
  }

  @Test
  void allNamesOfAProcessHaveOneLeaseSoon() throws Exception {
    CountingEtcd etcd = new CountingEtcd(EtcdCluster.at(servers.addresses()));
    try (EtcdLeases leases = new EtcdLeases(etcd, TTL)) {
      List<String> shards = IntStream.range(0, 120).mapToObj(shard -> "shards/" + shard).toList();
      List<Grant> grants = new ArrayList<>(leases.acquire(shards, ada, TTL));
      grants.addAll(leases.acquire(List.of("billing"), ada, TTL));
      assertThat(grants).hasSize(121);
      leases.renew(grants);
      leases.renew(grants);
      etcd.keptAlive.clear();

      Map<Grant, Renewal> renewals = leases.renew(grants);

      assertThat(renewals).hasSize(121).containsValue(Renewal.RENEWED);
      assertThat(new TreeSet<>(renewals.values())).containsExactly(Renewal.RENEWED);
      assertThat(etcd.keptAlive).hasSize(1);
    }
  }

  @Test
  void leaseThatAFormerLeaderOfEtcdKeepsAliveIsNotRenewed() throws Exception {
    CountingEtcd replaced =
        new CountingEtcd(EtcdCluster.at(servers.addresses())) {
          @Override
          public LeaseKeepAliveResponse keepAlive(long lease) throws LeaseException {
            LeaseKeepAliveResponse.Builder answer = super.keepAlive(lease).toBuilder();
            answer.getHeaderBuilder().setRaftTerm(answer.getHeader().getRaftTerm() - 1);
            return answer.build();
          }
        };
    try (EtcdLeases leases = new EtcdLeases(replaced, TTL)) {
      List<Grant> grants = leases.acquire(List.of("billing"), ada, TTL);

      assertThatThrownBy(() -> leases.renew(grants))
          .isInstanceOf(LeaseException.class)
          .hasMessage("etcd changes its leader all the time");
    }
  }

  @Test
  void othersHearThatANameIsFree() throws Exception {
    CountDownLatch heard = new CountDownLatch(1);
    try (EtcdLeases first = new EtcdLeases(EtcdCluster.at(servers.addresses()), TTL);
        EtcdLeases second = new EtcdLeases(EtcdCluster.at(servers.addresses()), TTL)) {
      second.onChange(heard::countDown);
      List<Grant> grants = first.acquire(List.of("billing"), ada, TTL);
      // The watch begins at some time after its first answer.
      while (heard.getCount() > 0) {
        assertThat(second.acquire(List.of("billing"), bob, TTL)).isEmpty();
        first.release(grants);
        grants = first.acquire(List.of("billing"), ada, TTL);
      }
    }
  }

  @Test
  void whoHasAPasswordLogsIn() throws Exception {
    protect("election", "secret");
    try (EtcdLeases stranger = new EtcdLeases(EtcdCluster.at(servers.addresses()), TTL);
        EtcdLeases wrong =
            new EtcdLeases(
                EtcdCluster.at(servers.addresses()).withPassword("election", "guess"), TTL);
        EtcdLeases known =
            new EtcdLeases(
                EtcdCluster.at(servers.addresses()).withPassword("election", "secret"), TTL)) {
      assertThatThrownBy(() -> stranger.observe("billing"))
          .hasMessage("etcd refuses: etcdserver: user name is empty");
      assertThatThrownBy(() -> wrong.observe("billing"))
          .hasMessage(
              "etcd refuses: etcdserver: authentication failed, invalid user ID or password");
      List<Grant> grants = known.acquire(List.of("billing"), ada, TTL);
      assertThat(known.renew(grants)).containsValue(Renewal.RENEWED);
      // It forgets who has logged in.
      servers.kill(0);
      servers.start(0);
      servers.awaitLeader();
      assertThat(known.renew(grants)).containsValue(Renewal.RENEWED);
    }
  }

  private void protect(String user, String password) {
    ManagedChannel channel =
        NettyChannelBuilder.forAddress("127.0.0.1", servers.ports().get(0)).usePlaintext().build();
    try {
      AuthGrpc.AuthBlockingStub etcd = AuthGrpc.newBlockingStub(channel);
      for (String name : List.of("root", user)) {
        etcd.userAdd(AuthUserAddRequest.newBuilder().setName(name).setPassword(password).build());
        etcd.userGrantRole(
            AuthUserGrantRoleRequest.newBuilder().setUser(name).setRole("root").build());
      }
      etcd.authEnable(AuthEnableRequest.getDefaultInstance());
    } finally {
      channel.shutdownNow();
    }
  }

  @Test
  void etcdThatIsAwayIsToldOfInOneWayAndFoundAgain() throws Exception {
    try (EtcdLeases leases =
        new EtcdLeases(EtcdCluster.at(servers.addresses()), Duration.ofSeconds(16))) {
      LocalHost.await(() -> answers(leases));
      List<Grant> grants = leases.acquire(List.of("billing"), ada, TTL);
      servers.signal("STOP", 0);
      assertThatThrownBy(() -> leases.renew(grants)).hasMessage("etcd does not answer");
      servers.kill(0);
      assertThatThrownBy(() -> leases.renew(grants)).hasMessage("etcd does not answer");
      servers.start(0);
      LocalHost.await(() -> answers(leases));

      assertThat(leases.renew(grants)).containsValue(Renewal.RENEWED);
    }
  }

  /** On a busy machine, to connect takes longer than a call may. */
  private static boolean answers(EtcdLeases leases) {
    try {
      leases.observe("billing");
      return true;
    } catch (LeaseException notYet) {
      return false;
    }
  }

  @Test
  void certificateIsChecked(@TempDir Path directory) throws Exception {
    SSLContext certificate = certificate(directory.resolve("etcd.p12"));
    try (Wires wires = new Wires(servers.ports(), certificate.getServerSocketFactory())) {
      EtcdCluster cluster = EtcdCluster.at("https://127.0.0.1:" + wires.ports().get(0));
      try (EtcdLeases trusting = new EtcdLeases(cluster.withTls(certificate), TTL);
          EtcdLeases stranger = new EtcdLeases(cluster, TTL)) {
        assertThat(trusting.acquire(List.of("billing"), ada, TTL)).hasSize(1);
        assertThatThrownBy(() -> stranger.observe("billing"))
            .hasMessageStartingWith("etcd cannot be reached by TLS: ");
      }
    }
  }

  /** One that vouches for itself and is trusted. */
  private static SSLContext certificate(Path file) throws Exception {
    String options =
        "-genkeypair -keyalg EC -alias etcd -dname CN=etcd -ext san=ip:127.0.0.1 -storetype PKCS12"
            + " -storepass password -keystore";
    List<String> command = new ArrayList<>(List.of(options.split(" ")));
    command.add(0, Path.of(System.getProperty("java.home"), "bin", "keytool").toString());
    command.add(file.toString());
    assertThat(new ProcessBuilder(command).start().waitFor()).isZero();
    KeyStore store = KeyStore.getInstance(file.toFile(), "password".toCharArray());
    KeyManagerFactory keys = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
    keys.init(store, "password".toCharArray());
    KeyStore trusted = KeyStore.getInstance("PKCS12");
    trusted.load(null, null);
    trusted.setCertificateEntry("etcd", store.getCertificate("etcd"));
    TrustManagerFactory trust =
        TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
    trust.init(trusted);
    SSLContext context = SSLContext.getInstance("TLS");
    context.init(keys.getKeyManagers(), trust.getTrustManagers(), null);
    return context;
  }
}
