package io.election.engine.driver;

import io.election.api.Configuration;
import io.election.api.HandOverResult;
import io.election.api.Member;
import io.election.api.transport.PeerRequest;
import io.election.api.transport.PeerResponse;
import io.election.api.transport.PeerTransport;
import io.election.api.transport.Refusal;
import io.election.api.transport.Sender;
import io.election.engine.Effect;
import io.election.engine.ElectionStateMachine;
import io.election.engine.Heirs;
import io.election.engine.Input;
import io.election.engine.RestoredState;
import io.election.engine.Timings;
import io.election.engine.View;
import io.election.engine.named.NamedEffect;
import io.election.engine.named.NamedElections;
import io.election.engine.named.NamedSettings;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Three throw-away nodes in virtual time, for the {@link EngineWarmUp}. Their records are written
 * nowhere, and their messages pass only through {@link PeerTransport#rehearse}. One thread uses it.
 */
final class PracticeCluster {

  private static final Timings TIMINGS = Timings.DEFAULT;
  private static final NamedSettings NAMED =
      new NamedSettings(
          Duration.ofSeconds(15), TIMINGS.maxClockDrift(), List.of(), NamedSettings.Limits.DEFAULT);
  private static final Configuration MEMBERS =
      new Configuration(
          1,
          0,
          0,
          true,
          Stream.of(1, 2, 3).map(id -> new Member(id, "practice", id).on(id)).toList());

  /** The first election needs about ten, and a hand-over one. */
  private static final int MOST_INTERVALS = 100;

  private final PeerTransport transport;
  private final List<PracticeNode> nodes;
  private volatile long nowNanos;
  private volatile boolean hasInput;
  private volatile @Nullable Throwable failure;

  PracticeCluster(PeerTransport transport) {
    this.transport = transport;
    this.nodes = MEMBERS.members().stream().map(member -> new PracticeNode(member.id())).toList();
    nodes.forEach(node -> node.driver.start());
  }

  /**
   * Runs the nodes until the leader has handed over to the next one.
   *
   * @throws IllegalStateException if that fails, which takes a faulty transport
   */
  @SuppressWarnings("NonAtomicVolatileUpdate") // Only the practising thread writes the time.
  void handOver() {
    for (int interval = 0; interval < MOST_INTERVALS && failure == null; interval++) {
      nowNanos += TIMINGS.heartbeatInterval().toNanos();
      runUntilIdle();
      for (PracticeNode node : nodes) {
        if (node.driver.shown().isLeader() && handsOver(node)) {
          return;
        }
      }
    }
    throw new IllegalStateException("no practice node took over", failure);
  }

  private boolean handsOver(PracticeNode leader) {
    CompletableFuture<HandOverResult> result =
        leader.driver.control().transfer(leader.id % nodes.size() + 1).toCompletableFuture();
    runUntilIdle();
    return result.getNow(new HandOverResult.NotLeading()) instanceof HandOverResult.HandedOver;
  }

  private void runUntilIdle() {
    do {
      hasInput = false;
      nodes.forEach(node -> node.driver.turn());
    } while (hasInput);
  }

  private final class PracticeNode implements MachineDriver.Surroundings {

    private final int id;
    private final MachineDriver driver;

    PracticeNode(int id) {
      this.id = id;
      RestoredState restored = RestoredState.first(id, MEMBERS, TIMINGS);
      Sender self = restored.sender("practice", id, id);
      this.driver =
          new MachineDriver(
              new ElectionStateMachine(self, TIMINGS, 1, restored, new SplittableRandom(id), 0),
              new NamedElections(NAMED),
              () -> nowNanos,
              InstantSource.system(),
              () -> new Refusal(self, Refusal.Reason.UNAVAILABLE, "the practice is over"),
              Runnable::run,
              this);
    }

    @Override
    public void wake() {
      hasInput = true;
    }

    @Override
    public void stepped(long atNanos, View before, Input input, List<Effect> effects) {}

    @Override
    public void carryOut(Effect effect) {
      if (effect instanceof Effect.Store store) {
        driver.put(new Input.Stored(store.state()));
      } else if (effect instanceof Effect.Send send) {
        send(send.peer(), send.request());
      } else if (effect instanceof Effect.LeadershipEnded ended) {
        driver.put(new Input.WorkStopped(ended.term()));
      }
    }

    @Override
    public void carryOut(NamedEffect effect) {}

    @Override
    public CompletionStage<Void> keep(@Nullable Heirs heirs) {
      return CompletableFuture.completedStage(null);
    }

    private void send(int peer, PeerRequest request) {
      transport
          .rehearse(request, nodes.get(peer - 1)::handle)
          .whenComplete(
              (response, fault) -> {
                if (fault == null) {
                  driver.put(new Input.ResponseArrived(peer, request, response));
                } else {
                  failure = fault;
                }
              });
    }

    private CompletionStage<PeerResponse> handle(PeerRequest request) {
      CompletableFuture<PeerResponse> answer = new CompletableFuture<>();
      driver.handle(request, answer::complete);
      return answer;
    }
  }
}
