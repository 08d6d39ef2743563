package io.election.contracts.lease;

import static org.assertj.core.api.Assertions.assertThat;

import io.election.api.Election;
import io.election.api.Elections;
import io.election.api.LeaderCall;
import io.election.api.Partitions;
import io.election.client.lease.RecordBackend;
import io.election.contracts.NamedFollowerContract;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The followers of a server that only stores records, as a database and Kubernetes do. */
class RecordFollowersTest extends NamedFollowerContract {
  private final RecordsInMemory records = new RecordsInMemory();
  private Duration ttl = Duration.ofSeconds(1);

  @Test
  void watchOutlastsAPartitionAndEndsWithoutIt() throws Exception {
    ttl = Duration.ofSeconds(5);
    Replica worker = follower();
    List<Election> watched = Stream.of("o/0", "o/1").map(worker.elections()::watch).toList();
    Partitions own = worker.elections().partitions("o", 2);
    await("it owns both", () -> own.mine().size() == 2);
    Replica rival = rival();
    Partitions others = rival.elections().partitions("o", 2);
    await("one has moved", () -> others.mine().size() == 1);
    int moved = others.mine().first();

    await(
        "the watch sees the new owner",
        () -> watched.get(moved).leader().filter(one -> one.id().equals(rival.id())).isPresent());
    Election kept = watched.get(1 - moved);
    worker.elections().leave("o/" + (1 - moved));

    assertThat(kept.leader()).isEmpty();
    assertThat(own.mine()).containsExactly(1 - moved);
  }

  @Test
  void watchOfALockEndsWithoutItsCall() throws Exception {
    ttl = Duration.ofMinutes(1);
    Elections elections = follower().elections();
    Election watched = elections.watch("stock");

    boolean hasRun =
        elections.runExclusively(
            "stock",
            () -> {
              watched.yieldLeadership();
              elections.leave("stock");
              assertThat(LeaderCall.current().mayWork()).isTrue();
              assertThat(watched.isLeader()).isTrue();
            });

    assertThat(hasRun).isTrue();
  }

  @Test
  void restartedReplicaDoesNotNameItsOwnAddress() {
    Replica first = start(1);
    Replica second = start(1);
    try {
      Election watched = second.elections().watch("billing");
      Election other = second.elections().watch("other");
      await("the first leads", first.elections().election("billing")::isLeader);
      Replica third = start(3);
      third.elections().election("other");
      await("a later look-up", () -> other.leader().isPresent());
      third.stop().run();

      assertThat(watched.leader()).isEmpty();
    } finally {
      first.stop().run();
      second.stop().run();
    }
  }

  @Override
  protected Replica start(int number) {
    return onBackend(number, ttl, (clock, same) -> new RecordBackend(records, clock));
  }
}
