package io.election.etcd;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.election.api.Leader;
import io.election.api.lease.Grant;
import io.election.api.lease.LeaseException;
import io.election.api.lease.Owner;
import io.election.fixtures.servers.EtcdServers;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicLong;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * A write that reaches etcd after a rival's has no effect, because it compares what it has read.
 */
@Timeout(60)
class EtcdLateWritesTest {

  private static final Duration TTL = Duration.ofMinutes(2);
  private static final Owner ADA = new Owner("ada", "", "1");
  private static final Owner BOB = new Owner("bob", "", "2");

  /** All tests share the server's one floor. */
  private static final AtomicLong FLOOR = new AtomicLong();

  private static EtcdServers servers;

  private final String name = UUID.randomUUID().toString();
  private final FaultyEtcd slow = new FaultyEtcd(servers);
  private final EtcdLeases late = new EtcdLeases(slow, TTL);
  private final EtcdLeases rival = new EtcdLeases(new FaultyEtcd(servers), TTL);

  @BeforeAll
  static void startEtcd() throws IOException {
    assumeTrue(EtcdServers.areInstalled(), "etcd is not installed here");
    servers = EtcdLogin.usualServer();
  }

  @AfterAll
  static void stopEtcd() {
    if (servers != null) {
      servers.close();
    }
  }

  @AfterEach
  void disconnect() {
    late.close();
    rival.close();
  }

  @Test
  void grantLeavesTheHolderAlone() throws Exception {
    withholdWriteOf(() -> late.acquire(List.of(name), ADA, TTL));
    assertThat(rival.acquire(List.of(name), BOB, TTL)).hasSize(1);

    deliverWrite();

    assertThat(rival.observe(name).map(Leader::id)).contains("bob");
  }

  @Test
  void releaseLeavesTheSuccessorAlone() throws Exception {
    List<Grant> grants = late.acquire(List.of(name), ADA, TTL);
    withholdWriteOf(() -> late.release(grants));
    takeOver(grants);

    deliverWrite();

    assertThat(rival.observe(name).map(Leader::id)).contains("bob");
  }

  /** A renewal moves the single key to the lease of the two others. */
  @Test
  void moveLeavesTheSuccessorAlone() throws Exception {
    List<Grant> all = new ArrayList<>(late.acquire(List.of(name + 1, name + 2), ADA, TTL));
    List<Grant> single = late.acquire(List.of(name), ADA, TTL);
    all.addAll(single);
    slow.withholds = FaultyEtcd::isChange;
    late.renew(all);
    takeOver(single);

    deliverWrite();

    assertThat(rival.observe(name).map(Leader::id)).contains("bob");
  }

  /** F1. */
  @Test
  void grantUnderAnOldFloorIsRefused() throws Exception {
    withholdWriteOf(() -> late.acquire(List.of(name), ADA, TTL));
    rivalStoresFloor(nextFloor());

    deliverWrite();

    assertThat(rival.observe(name)).isEmpty();
  }

  /** F1. A new client takes the name, because the rival would notice a lower token. */
  @Test
  void raiseDoesNotLowerTheFloor() throws Exception {
    late.raiseTokenFloor(nextFloor());
    withholdWriteOf(() -> late.acquire(List.of(name), ADA, TTL));
    long higher = nextFloor();
    rivalStoresFloor(higher);

    deliverWrite();

    try (EtcdLeases newcomer = new EtcdLeases(new FaultyEtcd(servers), TTL)) {
      assertThat(newcomer.acquire(List.of(name), BOB, TTL).getFirst().token())
          .isGreaterThan(higher);
    }
  }

  private static long nextFloor() {
    return FLOOR.addAndGet(1_000_000);
  }

  private void rivalStoresFloor(long floor) throws LeaseException {
    rival.raiseTokenFloor(floor);
    assertThat(rival.acquire(List.of(name + "/other"), BOB, TTL)).hasSize(1);
  }

  /** The release stands for the end of their lease. */
  private void takeOver(List<Grant> grants) throws LeaseException {
    rival.release(grants);
    assertThat(rival.acquire(List.of(name), BOB, TTL)).hasSize(1);
  }

  private void withholdWriteOf(ThrowingCallable call) {
    slow.withholds = FaultyEtcd::isChange;
    assertThatThrownBy(call).hasMessage("no answer");
  }

  private void deliverWrite() throws LeaseException {
    slow.withholds = _ -> false;
    assertThat(slow.ask(slow.withheld)).isNotEmpty().allMatch(reply -> reply.failure() == null);
  }
}
