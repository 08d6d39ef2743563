package io.election.etcd;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.election.fixtures.Awaiting;
import io.election.fixtures.nodes.TcpProxy;
import io.election.fixtures.servers.EtcdServers;
import io.election.fixtures.servers.Ports;
import io.etcd.jetcd.api.Permission;
import io.etcd.jetcd.api.TxnRequest;
import io.etcd.jetcd.api.TxnResponse;
import java.io.IOException;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** K21. Only the first look-up succeeds, so the client learns the identity at an IP address. */
class EtcdHostsTest {

  private static final Duration LONG = Duration.ofSeconds(40);
  private static final TxnRequest READ =
      TxnRequest.newBuilder().addAllSuccess(EtcdKeys.of("billing").look()).build();

  private final int port = Ports.free();
  private final EtcdCluster named = EtcdLogin.usualClient("http://etcd.invalid:" + port);
  private final EtcdHosts hosts = resolvingOnce();

  /** Single members that advertise the same address have the same cluster id. */
  private final List<Integer> advertised = List.of(Ports.free());

  private EtcdServers ours;
  private EtcdCluster direct;
  private TcpProxy address;

  @BeforeEach
  void start() throws IOException {
    assumeTrue(EtcdServers.areInstalled(), "etcd is not installed here");
    ours = EtcdLogin.usual(EtcdServers.of(1, peers -> advertised));
    direct = EtcdLogin.usualClient(ours.addresses());
    giveAddressTo(ours);
  }

  @AfterEach
  void stop() throws IOException {
    if (ours != null) {
      address.close();
      ours.close();
    }
  }

  @Test
  void eachConnectionToTheLastGoodAddressMustShowTheIdentity() throws Exception {
    learn(direct, hosts);
    try (EtcdServers unrelated = EtcdLogin.usual(EtcdServers.of(1, peers -> advertised));
        EtcdConnection etcd = connect(named, hosts)) {
      assertThat(read(etcd)).isEqualTo(2);
      address.close();
      giveAddressTo(unrelated);
      // Meanwhile gRPC notices the end, and would connect again by itself.
      learn(EtcdLogin.usualClient(unrelated.addresses()), resolvingOnce());

      assertThatThrownBy(() -> read(etcd)).hasMessageContaining("another cluster");

      address.close();
      giveAddressTo(ours);
      assertThat(read(etcd)).isEqualTo(2);
    }

    // The right identity does not excuse another cluster id.
    hosts.answered(42, false);
    try (EtcdConnection etcd = connect(EtcdLogin.withStatus(named), hosts)) {
      assertThatThrownBy(() -> read(etcd)).hasMessageContaining("another cluster");
    }
  }

  @Test
  void aUserWhoMayOnlyReadLearnsTheIdentityThatAnotherHasWritten() throws Exception {
    EtcdLogin.require(ours, "watcher", Permission.Type.READ, "/election/");
    learn(direct.withPassword("root", "secret"), resolvingOnce());
    learn(direct.withPassword("watcher", "secret"), hosts);

    try (EtcdConnection etcd = connect(named.withPassword("watcher", "secret"), hosts)) {
      assertThat(read(etcd)).isEqualTo(2);
    }
  }

  @Test
  void aUserWithoutThatKeyWorksAndNeedsDns() throws Exception {
    EtcdLogin.require(ours, "billing", Permission.Type.READWRITE, "/election/leader/");

    try (EtcdConnection etcd = connect(direct.withPassword("billing", "secret"), hosts)) {
      assertThat(List.of(read(etcd), read(etcd), read(etcd))).containsOnly(2);
      assertThat(hosts.standInFor(named.members().get(0))).isNull();
    }
  }

  private void giveAddressTo(EtcdServers servers) throws IOException {
    address =
        new TcpProxy(
            InetAddress.getLoopbackAddress(), port, client -> client, servers.ports().get(0));
  }

  private EtcdHosts resolvingOnce() {
    AtomicInteger lookups = new AtomicInteger();
    return new EtcdHosts(
        named.members(),
        host -> {
          if (lookups.incrementAndGet() > 1) {
            throw new UnknownHostException(host);
          }
          return new InetAddress[] {InetAddress.getLoopbackAddress()};
        },
        LONG,
        new EtcdSilence(LONG, System::nanoTime));
  }

  private void learn(EtcdCluster cluster, EtcdHosts learner) throws Exception {
    try (EtcdConnection etcd = connect(cluster, learner)) {
      read(etcd);
      Awaiting.await("it needs no DNS", () -> learner.standInFor(named.members().get(0)) != null);
    }
  }

  private static EtcdConnection connect(EtcdCluster cluster, EtcdHosts known) {
    return new EtcdConnection(cluster, known, cluster::tls, LONG);
  }

  private static int read(Etcd etcd) throws Exception {
    return etcd.ask(READ, TxnResponse.class).getResponsesCount();
  }
}
