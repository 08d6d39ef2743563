package io.election.etcd;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.election.api.lease.Grant;
import io.election.api.lease.LeaseException;
import io.election.api.lease.Owner;
import io.election.fixtures.servers.EtcdServers;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Restores and outages of a real etcd (rules G10 and G11). */
@Timeout(120)
class EtcdRecoveryTest {
  private static final Duration TTL = Duration.ofMinutes(5);
  private static final List<String> BILLING = List.of("billing");
  private static final Owner ADA = new Owner("ada", "", "1");
  private static final Owner BOB = new Owner("bob", "", "2");

  private final AtomicLong clock = new AtomicLong();

  @BeforeAll
  static void requireEtcd() {
    assumeTrue(EtcdServers.areInstalled(), "etcd is not installed here");
  }

  /** After a single grant, the revision that the client last read has not fallen. */
  @ParameterizedTest
  @ValueSource(ints = {1, 5})
  void tokensRiseAfterARestore(int grants) throws Exception {
    try (EtcdServers servers = EtcdLogin.usualServer();
        EtcdServers restored = EtcdLogin.usualServer();
        FaultyEtcd etcd = new FaultyEtcd(servers);
        EtcdLeases ada = new EtcdLeases(etcd, clock::get, TTL);
        EtcdLeases newcomer = new EtcdLeases(new FaultyEtcd(restored), TTL)) {
      long token = 0;
      for (int grant = 0; grant < grants; grant++) {
        token = ada.acquire(BILLING, ADA, TTL).get(0).token();
      }

      etcd.moveTo(restored);

      assertThat(ada.acquire(BILLING, ADA, TTL)).isEmpty();
      assertThat(ada.acquire(BILLING, ADA, TTL)).as("within the ttl").isEmpty();
      assertThat(newcomer.acquire(List.of("other"), BOB, TTL).get(0).token()).isGreaterThan(token);
      clock.addAndGet(TTL.toNanos());
      assertThat(ada.acquire(BILLING, ADA, TTL).get(0).token()).isGreaterThan(token);
    }
  }

  @Test
  void holderHasAHeadStartAfterAnOutage() throws Exception {
    List<String> names = List.of("billing", "abandoned");
    try (EtcdServers servers = EtcdLogin.usualServer();
        FaultyEtcd etcd = new FaultyEtcd(servers);
        EtcdLeases ada = new EtcdLeases(etcd, clock::get, TTL);
        EtcdLeases bob = new EtcdLeases(etcd, clock::get, TTL)) {
      List<Grant> grants = ada.acquire(names, ADA, TTL);
      assertThat(bob.acquire(names, BOB, TTL)).isEmpty();
      // The keys disappear, as when their lease expires.
      ada.release(grants);
      etcd.withholds = request -> true;
      assertThatThrownBy(() -> ada.acquire(names, ADA, TTL)).isInstanceOf(LeaseException.class);
      assertThatThrownBy(() -> bob.acquire(names, BOB, TTL)).isInstanceOf(LeaseException.class);
      clock.addAndGet(2 * TTL.toNanos());
      etcd.withholds = request -> false;

      assertThat(bob.acquire(names, BOB, TTL)).isEmpty();
      assertThat(ada.acquire(BILLING, ADA, TTL)).hasSize(1);
      clock.addAndGet(TTL.toNanos());
      assertThat(bob.acquire(names, BOB, TTL)).extracting(Grant::name).containsExactly("abandoned");
    }
  }
}
