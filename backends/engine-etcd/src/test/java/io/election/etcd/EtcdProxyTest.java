package io.election.etcd;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.election.api.Election;
import io.election.client.LeasedElections;
import io.election.fixtures.Awaiting;
import io.election.fixtures.servers.EtcdServers;
import io.election.fixtures.servers.LoggedProcess;
import io.election.fixtures.servers.Ports;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** The client behind etcd's own gRPC proxy. */
class EtcdProxyTest {
  private static final Duration TTL = Duration.ofSeconds(2);

  @Test
  void leaseIsRenewed() throws Exception {
    assumeTrue(EtcdServers.areInstalled(), "etcd is not installed here");
    int port = Ports.free();
    try (EtcdServers servers = EtcdServers.of(1);
        LoggedProcess proxy = servers.grpcProxy(port);
        LeasedElections elections = EtcdElections.on("http://127.0.0.1:" + port).ttl(TTL).open()) {
      Election billing = elections.election("billing");
      Map<Long, Long> sinceNanos = new HashMap<>();

      Awaiting.await(
          "one leadership lasts for three ttls",
          () -> {
            proxy.assertAlive();
            long now = System.nanoTime();
            return billing
                .leadership()
                .map(held -> sinceNanos.computeIfAbsent(held.term(), token -> now))
                .filter(since -> now - since > 3 * TTL.toNanos())
                .isPresent();
          });
    }
  }
}
