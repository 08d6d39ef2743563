package io.election.framework.jobs;

import static io.election.fixtures.Awaiting.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.election.api.internal.LeaseHolders;
import io.election.api.lease.LeaseException;
import io.election.fixtures.LogLines;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/** A lease table that cannot be read does not show that no replica is alive (rule X9). */
class RealReplicasTest {

  private final AtomicInteger failedReads = new AtomicInteger();
  private final AtomicLong beats = new AtomicLong();
  private volatile boolean hasTable = true;
  private volatile boolean fails;
  private volatile Duration ttl = Duration.ofMinutes(1);

  @AutoClose private final LogLines log = LogLines.open();

  @AutoClose("stop")
  private final RealReplicas replicas = new RealReplicas("shop", Table::new);

  private final class Table implements LeaseHolders {
    @Override
    public List<Holder> of(List<String> names) throws LeaseException {
      if (fails) {
        failedReads.incrementAndGet();
        throw new LeaseException("the table is locked", null);
      }
      return List.of(new Holder("shop", "production", beats.incrementAndGet(), ttl));
    }

    @Override
    public boolean hasFoundTable() {
      return hasTable;
    }

    @Override
    public void close() {}
  }

  @Test
  void firingWaitsForATableThatCannotBeRead() {
    fails = true;
    CompletableFuture<Boolean> areAlive = replicas.areAlive();
    await("a read has failed", () -> failedReads.get() > 0);
    fails = false;

    assertThat(await(areAlive)).isTrue();
    await(
        "the cause is logged",
        () -> log.told().stream().anyMatch(line -> line.contains("read: the table is locked")));
  }

  @Test
  void liveHolderStaysAliveWhileTheReadsFail() {
    ttl = Duration.ofMillis(100);
    await("it is seen to renew", () -> await(replicas.areAlive()));

    fails = true;
    await("more than three ttls have passed", () -> failedReads.get() >= 2);

    assertThat(await(replicas.areAlive())).isTrue();
  }

  @Test
  void databaseThatIsAwayDelaysNoFiringAndIsAskedAgain() {
    hasTable = false;
    fails = true;
    assertThat(await(replicas.areAlive())).isFalse();

    fails = false;

    await("the holder is seen", Duration.ofSeconds(25), () -> await(replicas.areAlive()));
  }
}
