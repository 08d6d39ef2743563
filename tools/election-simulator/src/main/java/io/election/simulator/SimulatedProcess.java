package io.election.simulator;

import io.election.api.transport.PeerRequest;
import io.election.api.transport.PeerResponse;
import io.election.api.transport.Refusal;
import io.election.api.transport.Sender;
import io.election.api.transport.TimeoutNowRequest;
import io.election.engine.Effect;
import io.election.engine.ElectionStateMachine;
import io.election.engine.Heirs;
import io.election.engine.Input;
import io.election.engine.RestoredState;
import io.election.engine.View;
import io.election.engine.driver.MachineDriver;
import io.election.engine.named.NamedEffect;
import io.election.engine.named.NamedElections;
import io.election.simulator.invariant.Violation;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/**
 * A process of a {@link SimulatedNode}, from a start to a crash or a stop. After that it does
 * nothing any more.
 */
final class SimulatedProcess implements MachineDriver.Surroundings {

  private final SimulatedNode node;
  private final long number;
  private final MachineDriver driver;
  private boolean isTurning;
  private boolean isAwake;
  private boolean isHeld;

  /**
   * @param number by which its messages are known from those of other processes of its id
   */
  SimulatedProcess(SimulatedNode node, long number) {
    this.node = node;
    this.number = number;
    RestoredState restored =
        node.disk
            .start(node.files, node.timings)
            .with(node.founding.get(), node.supersession)
            .with(node.firstDirectory);
    node.saved(restored.state());
    Sender self = restored.sender(SimulatedNode.CLUSTER_ID, node.id, number);
    node.signature = self;
    ElectionStateMachine machine =
        new ElectionStateMachine(
            self,
            node.timings.withDrainTimeout(node.drainTimeout()),
            node.priority,
            restored,
            node.random,
            node.clock.read());
    driver =
        new MachineDriver(
            machine,
            new NamedElections(node.named()),
            this::readClock,
            () -> Instant.EPOCH.plusNanos(node.wallClock()),
            () -> new Refusal(self, Refusal.Reason.UNAVAILABLE, "this node is stopping"),
            CompletableFuture::new,
            Runnable::run,
            this);
  }

  MachineDriver driver() {
    return driver;
  }

  /** Whether its loop is in the middle of something. */
  boolean isTurning() {
    return isTurning;
  }

  private long readClock() {
    long reading = node.clock.read();
    if (isTurning && !isHeld && node.holdNanos > 0) {
      long untilNanos = node.agenda.now() + node.holdNanos;
      node.holdNanos = 0;
      isHeld = true;
      node.agenda.runUntil(untilNanos);
      isHeld = false;
      // Something may be due by now.
      isAwake = true;
    }
    return reading;
  }

  void stopInOrder(Runnable gone) {
    driver
        .control()
        .handOverBeforeStop()
        // Outside of the stage, which would swallow a violation.
        .thenRun(() -> node.agenda.after(0, () -> ifItRuns(() -> stop(gone))));
  }

  private void stop(Runnable gone) {
    driver.put(new Input.Stop());
    node.crash();
    gone.run();
  }

  private void written(Input outcome) {
    if (outcome instanceof Input.Stored stored) {
      node.saved(stored.state());
    }
    driver.put(outcome);
  }

  private void ifItRuns(Runnable action) {
    if (node.isRunBy(this)) {
      action.run();
    }
  }

  @Override
  public void wake() {
    isAwake = true;
    if (!node.standsStill && !isTurning) {
      turn();
    }
  }

  private void turn() {
    isTurning = true;
    do {
      isAwake = false;
      driver.turn();
    } while (isAwake && node.isRunBy(this));
    isTurning = false;
    requireRest();
  }

  private void requireRest() {
    if (node.isRunBy(this) && node.clock.read() >= driver.wakeUpAtNanos()) {
      throw new Violation("S3: node " + node.id + " wants to be woken at a time that has passed");
    }
  }

  /** The clock may have been slowed down meanwhile: then it is not yet time. */
  void wakeUp() {
    if (node.clock.read() < driver.wakeUpAtNanos()) {
      node.awaitWakeUp(this);
    } else {
      wake();
    }
  }

  void receive(Message message) {
    PeerResponse response = message.response();
    if (response == null) {
      driver.handle(message.request(), answer -> reply(message, answer));
    } else if (message.process() == number) {
      driver.put(new Input.ResponseArrived(message.asked(), message.request(), response));
    }
  }

  private void reply(Message asked, PeerResponse answer) {
    if (node.isRunBy(this)) {
      node.watcher.responseLeaves(node, asked.request(), answer);
      node.network.send(asked.answeredWith(answer));
    }
  }

  @Override
  public void stepped(long nowNanos, View before, Input input, List<Effect> effects) {
    if (!node.isRunBy(this)) {
      // Crashed while its loop was held.
      return;
    }
    node.steppedAtNanos = nowNanos;
    node.work.seesLease(driver.shown().view().leaseUntilNanos());
    node.watcher.stepped(node, before, input, effects);
  }

  @Override
  public void carryOut(Effect effect) {
    if (!node.isRunBy(this)) {
      // Crashed in the middle of it.
      return;
    }
    switch (effect) {
      case Effect.Store store ->
          node.disk.write(store.state(), outcome -> ifItRuns(() -> written(outcome)));
      case Effect.Send send -> send(send.peer(), send.request());
      case Effect.Superseded superseded -> node.supersession = superseded.supersession();
      case Effect.ScheduleWakeUp _ -> node.awaitWakeUp(this);
      case Effect.LeadershipBegan began -> {
        if (node.work.outlivesItsProcess()) {
          driver.lastWill().beginWorkElsewhere(began.term());
        }
        node.work.begins(began.term());
      }
      case Effect.LeadershipEnded ended -> node.work.isToStop(ended.term(), node::stopWork);
      case Effect.Reply _,
          Effect.LeaderKnown _,
          Effect.VoteDecided _,
          Effect.MembersKnown _,
          Effect.MembersChangeEnded _,
          Effect.TableWanted _,
          Effect.TableInherited _,
          Effect.TableDropped _,
          Effect.HeirsNamed _,
          Effect.HandOverEnded _ -> {}
    }
    node.watcher.carriedOut(node, effect);
  }

  @Override
  public CompletionStage<Void> keep(@Nullable Heirs heirs) {
    if (node.isRunBy(this)) {
      node.watcher.leavesTo(node, heirs);
    }
    return CompletableFuture.completedStage(null);
  }

  @Override
  public void carryOut(NamedEffect effect) {
    if (node.isRunBy(this)) {
      node.watcher.carriedOut(node, effect);
    }
  }

  private void send(int peer, PeerRequest request) {
    if (request instanceof TimeoutNowRequest) {
      node.work.isLeftBehind();
    }
    node.watcher.requestLeaves(node, peer, request);
    node.network.send(new Message(node.id, number, peer, request, null));
  }
}
