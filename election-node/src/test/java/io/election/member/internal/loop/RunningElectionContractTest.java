package io.election.member.internal.loop;

import static org.assertj.core.api.Assertions.assertThat;

import io.election.api.Configuration;
import io.election.api.Election;
import io.election.api.ElectionMonitor;
import io.election.api.LeadershipAcquired;
import io.election.api.LeadershipLost;
import io.election.api.Member;
import io.election.api.store.ElectionStore;
import io.election.api.store.PersistentState;
import io.election.api.transport.HeartbeatRequest;
import io.election.api.transport.HeartbeatResponse;
import io.election.api.transport.Incarnation;
import io.election.api.transport.PeerRequest;
import io.election.api.transport.PeerResponse;
import io.election.api.transport.PeerTransport;
import io.election.api.transport.Sender;
import io.election.api.transport.VoteRequest;
import io.election.api.transport.VoteResponse;
import io.election.contracts.ElectionContract;
import io.election.engine.RestoredState;
import io.election.engine.Timings;
import io.election.engine.driver.ElectionMeter;
import io.election.engine.loop.Container;
import io.election.engine.named.NamedSettings;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * A member keeps the contract of elections. It is node 1 of 3, and only the test turns its clock.
 */
class RunningElectionContractTest extends ElectionContract {

  private static final List<Member> MEMBERS =
      Stream.of(1, 2, 3).map(id -> new Member(id, "127.0.0.1", 7100 + id)).toList();
  private static final Configuration CONFIGURATION =
      new Configuration(
          1, 0, 0, true, MEMBERS.stream().map(member -> member.on(100 + member.id())).toList());

  private final AtomicLong clock = new AtomicLong();
  private final Semaphore changes = new Semaphore(0);
  private final ElectionLoop loop =
      new ElectionLoop(
          new NodeDescription(
              "test",
              1,
              MEMBERS,
              Timings.DEFAULT,
              1,
              "memory",
              new NamedSettings(
                  Duration.ofSeconds(15), 0.05, List.of(), NamedSettings.Limits.DEFAULT)),
          new RestoredState(PersistentState.firstStart(101, CONFIGURATION).withPromiseCap(512), 0),
          new NoStore(),
          new AgreeingPeers(),
          ElectionMeter.NONE,
          new SplittableRandom(1),
          Container.NONE,
          LoopEnvironment.of(1, clock::get));

  @Override
  protected Subject start() {
    loop.election()
        .subscribe(
            event -> {
              if (event instanceof LeadershipAcquired || event instanceof LeadershipLost) {
                changes.release();
              }
            });
    loop.start();
    return new Subject() {

      @Override
      public Election election() {
        return loop.election();
      }

      @Override
      public ElectionMonitor monitor() {
        return loop.monitor();
      }

      @Override
      public void win() {
        advanceAndAwaitChange(Timings.DEFAULT.timeoutMax());
        // A new leader writes its configuration again, and the clock must not overtake that (C3).
        while (wake().sender().configuration().term() < loop.monitor().status().term()) {
          Thread.onSpinWait();
        }
      }

      @Override
      public void lose() {
        advanceAndAwaitChange(Duration.ofSeconds(10));
      }

      @Override
      public void stop() {
        loop.close();
      }
    };
  }

  @Test
  void waitForALeaderEndsWithOneAndAtTheStop() throws InterruptedException {
    assertThat(loop.election().awaitLeader(Duration.ofMillis(1))).isEmpty();
    advanceAndAwaitChange(Timings.DEFAULT.timeoutMax());
    assertThat(loop.election().awaitLeader(Duration.ofDays(1)).orElseThrow().id()).isEqualTo("1");

    loop.close();
    assertThat(loop.election().awaitLeader(Duration.ofDays(1))).isEmpty();
  }

  private void advanceAndAwaitChange(Duration duration) {
    clock.addAndGet(duration.toNanos());
    // By the second answer, the loop has done what was due at the first.
    wake();
    wake();
    try {
      changes.acquire();
    } catch (InterruptedException timedOut) {
      throw new AssertionError(timedOut);
    }
  }

  /** A request from another cluster changes nothing, but makes the loop read its clock. */
  private PeerResponse wake() {
    return loop.handle(new VoteRequest(sender("another-cluster", 2), 1, 1, true))
        .toCompletableFuture()
        .join();
  }

  private static Sender sender(String cluster, int id) {
    return new Sender(
        cluster,
        Sender.CURRENT_PROTOCOL_VERSION,
        id,
        new Incarnation(100 + id, 1, 1000 + id),
        CONFIGURATION);
  }

  private static final class AgreeingPeers implements PeerTransport {
    @Override
    public CompletionStage<PeerResponse> send(Member peer, PeerRequest request) {
      Sender sender = sender("test", peer.id());
      return CompletableFuture.completedFuture(
          request instanceof HeartbeatRequest heartbeat
              ? new HeartbeatResponse(
                  sender, request.term(), true, 1, heartbeat.promise().lengthNanos())
              : new VoteResponse(sender, request.term(), true, 0));
    }

    @Override
    public void close() {}
  }

  static final class NoStore implements ElectionStore {
    @Override
    public Optional<PersistentState> load() {
      return Optional.empty();
    }

    @Override
    public void save(PersistentState state) {}

    @Override
    public void close() {}
  }
}
