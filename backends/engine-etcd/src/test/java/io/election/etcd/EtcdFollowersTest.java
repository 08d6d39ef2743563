package io.election.etcd;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.election.api.internal.StoredTexts;
import io.election.api.lease.Grant;
import io.election.api.lease.LeaseBackend;
import io.election.api.lease.LeaseException;
import io.election.api.lease.Owner;
import io.election.contracts.NamedFollowerContract;
import io.election.fixtures.servers.EtcdServers;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** The followers on a real etcd. */
class EtcdFollowersTest extends NamedFollowerContract {
  private static EtcdServers etcd;

  @BeforeAll
  static void startServer() throws IOException {
    assumeTrue(EtcdServers.areInstalled(), "etcd is not installed here");
    etcd = EtcdLogin.usualServer();
  }

  @AfterAll
  static void stopServer() {
    if (etcd != null) {
      etcd.close();
    }
  }

  private static LeaseBackend connect(Duration ttl) {
    return new EtcdLeases(EtcdLogin.usualClient(etcd.addresses()), ttl);
  }

  @Override
  protected Replica start(int number) {
    return onBackend(number, Duration.ofSeconds(2), (clock, ttl) -> connect(ttl));
  }

  @Test
  void releasedNameIsFreeAtOnceButNotForItsHolder() throws LeaseException {
    Duration ttl = Duration.ofMinutes(1);
    List<String> name = List.of("released");
    Owner ada = new Owner("ada", "", "1");
    Owner bob = new Owner("bob", "", "2");
    try (LeaseBackend first = connect(ttl);
        LeaseBackend second = connect(ttl)) {
      List<Grant> grants = first.acquire(name, ada, ttl);
      second.prefer(name.get(0), StoredTexts.RELEASED);
      first.renew(grants);
      assertThat(second.acquire(name, bob, ttl)).isEmpty();

      first.release(grants);

      assertThat(first.acquire(name, ada, ttl)).isEmpty();
      assertThat(second.acquire(name, bob, ttl)).hasSize(1);
    }
  }
}
