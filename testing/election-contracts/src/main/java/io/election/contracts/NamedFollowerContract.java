package io.election.contracts;

import static org.assertj.core.api.Assertions.assertThat;

import io.election.api.Election;
import io.election.api.Leader;
import io.election.api.LeaderCall;
import io.election.api.LeadershipAcquired;
import io.election.api.lease.LeaseBackend;
import io.election.client.LeasedElections;
import io.election.contracts.lease.BackendLink;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.function.BiFunction;
import java.util.function.LongSupplier;
import org.junit.jupiter.api.Test;

/** Adds what only named elections have: a rest after giving way, and locks (rules K19, K20). */
public abstract class NamedFollowerContract extends FollowerContract {

  /** Starts a client of a backend, for {@link #start}. */
  protected static Replica onBackend(
      int number, Duration ttl, BiFunction<LongSupplier, Duration, LeaseBackend> backend) {
    BackendLink link = new BackendLink();
    String id = "replica-" + number;
    String address = "10.0.0." + number + ":8080";
    LeasedElections client =
        LeasedElections.using(backend.andThen(link::to)).name(id).address(address).ttl(ttl).open();
    return new Replica(id, address, client, link::cut, client::close);
  }

  /** A task and a listener outlast the leadership that is given up. */
  @Test
  public void leaderThatGivesWayStaysACandidate() throws Exception {
    Election own = follower().elections().election("yielded");
    List<Long> runs = new CopyOnWriteArrayList<>();
    List<Long> events = new CopyOnWriteArrayList<>();
    CountDownLatch never = new CountDownLatch(1);
    own.runAsLeader(
        leadership -> {
          runs.add(leadership.term());
          never.await();
        });
    own.subscribe(
        event -> {
          if (event instanceof LeadershipAcquired acquired) {
            events.add(acquired.leadership().term());
          }
        });
    await("the task runs", () -> !runs.isEmpty());
    Replica rival = rival();
    Election other = rival.elections().election("yielded");
    await("the rival waits", () -> other.leader().isPresent());
    other.yieldLeadership();

    own.yieldLeadership();

    assertThat(own.isLeader()).isFalse();
    await("the rival leads", other::isLeader);
    await("the former leader follows", () -> idOf(own.leader()).equals(rival.id()));
    long rivalsToken = own.leader().map(Leader::term).orElse(runs.get(0));
    stop(rival);
    await("the task runs again", () -> runs.stream().anyMatch(token -> token > rivalsToken));
    await("the listener hears it", () -> events.stream().anyMatch(token -> token > rivalsToken));
  }

  /** Neither a watcher's task nor giving way changes a lock. */
  @Test
  public void watcherSeesALockAndLeavesItFree() throws Exception {
    Replica follower = follower();
    Replica rival = rival();
    Election watched = follower.elections().watch("locked");
    List<Long> runs = new CopyOnWriteArrayList<>();

    await(
        "the watcher's replica gets the lock",
        () ->
            follower
                .elections()
                .runExclusively(
                    "locked",
                    () -> {
                      watched.runAsLeader(leadership -> runs.add(leadership.term()));
                      watched.yieldLeadership();
                      assertThat(watched.isLeader()).isEqualTo(LeaderCall.current().mayWork());
                    }));

    await(
        "the rival gets the lock",
        () ->
            rival
                .elections()
                .runExclusively(
                    "locked",
                    () -> await("it is seen", () -> idOf(watched.leader()).equals(rival.id()))));
    await("the lock is seen free", () -> watched.leader().isEmpty());
    assertThat(runs).isEmpty();
  }

  private static String idOf(Optional<Leader> leader) {
    return leader.map(Leader::id).orElse("");
  }
}
