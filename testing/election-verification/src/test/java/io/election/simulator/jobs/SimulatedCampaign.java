package io.election.simulator.jobs;

import io.election.api.Leader;
import io.election.engine.loop.Container;
import io.election.tasks.internal.calls.NameCampaign;
import io.election.tasks.internal.calls.NameLock;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;

/** Lets the product's {@link NameLock} ask the ideal election for the name. */
final class SimulatedCampaign implements NameCampaign {
  final NameLock lock;
  boolean isKept = true;

  /** Stand for the thread that makes a call, and for its transaction. */
  Object caller = this;

  CompletionStage<Void> transaction;

  private final JobWorld world;
  private final JobReplica replica;
  private final Runnable wake;
  private boolean isAsking;
  private SeenHolder seen;

  SimulatedCampaign(JobWorld world, JobReplica replica) {
    this.world = world;
    this.replica = replica;
    this.lock =
        new NameLock(
            replica.enters.name,
            this,
            new Container() {
              // The simulation's only thread must not wait for a release.
              @Override
              public boolean isEventLoop() {
                return true;
              }

              @Override
              public Executor callersContext() {
                return Runnable::run;
              }

              @Override
              public Optional<CompletionStage<Void>> transactionEnd() {
                return Optional.ofNullable(transaction);
              }
            });
    this.wake = replica.process.loop("client", lock::turn);
  }

  boolean stands() {
    return isKept || isAsking;
  }

  @Override
  public void ask(boolean isNeeded) {
    world.trace(() -> replica + (isNeeded ? " asks" : " withdraws"));
    isAsking = isNeeded;
    if (!stands()) {
      replica.election.withdraw();
    }
  }

  @Override
  public boolean handsOverQuickly() {
    return world.hasShortTurns;
  }

  @Override
  public boolean isKept() {
    return isKept;
  }

  @Override
  public boolean isOver() {
    return replica.isClosing;
  }

  @Override
  public boolean isReleased() {
    return !replica.election.holds();
  }

  @Override
  public void lookUp() {
    if (!replica.isConnected()) {
      // The question waits for a silent server.
      return;
    }
    seen =
        replica
            .election
            .leader()
            .map(holder -> new SeenHolder(holder, nanos(), nanos()))
            .orElse(null);
    wake();
  }

  @Override
  public Optional<SeenHolder> holder() {
    return Optional.ofNullable(seen);
  }

  @Override
  public boolean isOwn(Leader holder) {
    return holder.id().equals(replica.toString());
  }

  @Override
  public boolean wasGivenUp(long token) {
    return replica.election.givenUpToken == token;
  }

  @Override
  public Object caller() {
    return caller;
  }

  @Override
  public Optional<String> trouble() {
    return replica.isConnected() ? Optional.empty() : Optional.of("cut off");
  }

  @Override
  public long leaseNanos() {
    return TimeUnit.MILLISECONDS.toNanos(JobWorld.TTL * 95 / 100);
  }

  @Override
  public long nanos() {
    return replica.process.nanos();
  }

  @Override
  public void wake() {
    wake.run();
  }
}
