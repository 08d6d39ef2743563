package io.election.etcd;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.election.fixtures.Awaiting;
import io.election.fixtures.servers.EtcdServers;
import io.etcd.jetcd.api.TxnRequest;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

/** K21. Only the first look-up succeeds, and gRPC's own resolver never knows the name. */
class EtcdHostsTest {

  private static final Duration LONG = Duration.ofSeconds(40);

  @Test
  void theLastGoodAddressServesUnlessAnotherClusterIsThere() throws Exception {
    assumeTrue(EtcdServers.areInstalled(), "etcd is not installed here");
    try (EtcdServers servers = EtcdServers.of(1)) {
      servers.awaitLeader();
      EtcdCluster cluster =
          EtcdCluster.at(servers.addresses().replace("127.0.0.1", "etcd.invalid"));
      AtomicInteger lookups = new AtomicInteger();
      EtcdHosts hosts =
          new EtcdHosts(
              cluster.members(),
              host -> {
                if (lookups.incrementAndGet() > 1) {
                  throw new UnknownHostException(host);
                }
                return new InetAddress[] {InetAddress.getLoopbackAddress()};
              },
              LONG);
      Awaiting.await("a look-up fails", () -> hosts.standInFor(cluster.members().get(0)) != null);

      assertThat(ask(cluster, hosts)).hasSize(1);

      hosts.answered(42, false);
      assertThatThrownBy(() -> ask(cluster, hosts)).hasStackTraceContaining("another cluster");
    }
  }

  private static List<Etcd.Reply> ask(EtcdCluster cluster, EtcdHosts hosts) throws Exception {
    try (EtcdConnection etcd = new EtcdConnection(cluster, hosts, cluster::tls, LONG)) {
      return etcd.ask(List.of(TxnRequest.getDefaultInstance()));
    }
  }
}
