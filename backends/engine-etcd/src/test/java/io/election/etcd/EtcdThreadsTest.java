package io.election.etcd;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.election.fixtures.release.Internals;
import io.election.fixtures.servers.EtcdServers;
import io.etcd.jetcd.api.TxnRequest;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(120)
class EtcdThreadsTest {

  /** Netty's thread shuts itself down in the same way after an error. */
  @Test
  void connectionReplacesANetworkThreadThatHasEnded() throws Exception {
    assumeTrue(EtcdServers.areInstalled(), "etcd is not installed here");
    List<TxnRequest> request = List.of(TxnRequest.getDefaultInstance());
    try (EtcdServers servers = EtcdLogin.usualServer()) {
      EtcdConnection etcd =
          new EtcdConnection(EtcdLogin.usualClient(servers.addresses()), Duration.ofSeconds(40));
      try {
        assertThat(etcd.ask(request)).hasSize(1);
        EtcdThreads threads = (EtcdThreads) Internals.field(etcd, "threads");
        assertThat(threads.network().shutdownGracefully(0, 1, SECONDS).await(60, SECONDS)).isTrue();

        assertThat(etcd.ask(request)).hasSize(1);
      } finally {
        etcd.close();
      }
    }
  }
}
