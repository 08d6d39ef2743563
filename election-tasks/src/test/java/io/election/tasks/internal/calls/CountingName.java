package io.election.tasks.internal.calls;

import io.election.api.Election;
import io.election.api.ElectionEvent;
import io.election.api.Leader;
import io.election.api.LeaderTask;
import io.election.api.Leadership;
import io.election.api.Registration;
import io.election.api.internal.LeadershipView;
import io.election.engine.loop.Container;
import io.election.tasks.internal.work.LeaderCalls;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** A name in virtual time, which counts what its lock and its calls ask it. */
final class CountingName implements NameCampaign, Election, NameLock.Lockable {
  long now;
  long questions;
  boolean isAsking;
  boolean isGranted;
  boolean isOver;

  /** A holder with the name of this client. */
  @Nullable SeenHolder namesake;

  @Nullable CompletionStage<Void> transaction;

  private final LeaderCalls calls = new LeaderCalls(false);
  private Caller caller = new Caller(0);

  final NameLock lock =
      new NameLock(
          "stock",
          this,
          new Container() {
            @Override
            public Optional<CompletionStage<Void>> transactionEnd() {
              return Optional.ofNullable(transaction);
            }

            // The test's only thread must not wait for a release.
            @Override
            public boolean isEventLoop() {
              return true;
            }
          });

  private final class Caller {
    final int number;

    Caller(int number) {
      this.number = number;
    }

    @Override
    public boolean equals(@Nullable Object other) {
      return counted(other instanceof Caller same && same.number == number);
    }

    @Override
    public int hashCode() {
      return number;
    }
  }

  /** Asks for the name as a new caller. */
  CompletableFuture<GuardedCall> call(@Nullable Duration wait, @Nullable Object context) {
    caller = new Caller(caller.number + 1);
    return DirectCall.request(lock, this, "the call", wait, context).answer();
  }

  /** Lets time pass, and then gives the lock a turn. */
  long pass(long nanos) {
    now += nanos;
    return lock.turn();
  }

  private <T> T counted(T answer) {
    questions++;
    return answer;
  }

  @Override
  public NameLock nameLock() {
    return counted(lock);
  }

  @Override
  public LeaderCalls leaderCalls() {
    return calls;
  }

  @Override
  public Object caller() {
    return counted(caller);
  }

  @Override
  public long nanos() {
    return counted(now);
  }

  @Override
  public long leaseNanos() {
    return counted(TimeUnit.SECONDS.toNanos(5));
  }

  @Override
  public boolean isLeader() {
    return counted(isGranted && isAsking);
  }

  @Override
  public Optional<Leadership> leadership() {
    LeadershipView view = () -> new LeadershipView.Glance(1, now + leaseNanos(), isLeader(), now);
    return view.leadership();
  }

  @Override
  public void ask(boolean isNeeded) {
    isAsking = isNeeded;
  }

  @Override
  public boolean isKept() {
    return false;
  }

  @Override
  public boolean isOver() {
    return counted(isOver);
  }

  @Override
  public boolean isReleased() {
    return !isAsking;
  }

  @Override
  public void lookUp() {}

  @Override
  public Optional<SeenHolder> holder() {
    return counted(Optional.ofNullable(namesake));
  }

  @Override
  public boolean isOwn(Leader holder) {
    return true;
  }

  @Override
  public boolean wasGivenUp(long token) {
    return false;
  }

  @Override
  public Optional<String> trouble() {
    return Optional.empty();
  }

  @Override
  public void wake() {}

  @Override
  public Optional<Leader> leader() {
    return Optional.empty();
  }

  @Override
  public Optional<Leadership> awaitLeadership(Duration timeout) {
    throw new UnsupportedOperationException();
  }

  @Override
  public CompletionStage<Leadership> whenLeader() {
    throw new UnsupportedOperationException();
  }

  @Override
  public Registration runAsLeader(LeaderTask task, LeaderTask.OnFailure onFailure) {
    throw new UnsupportedOperationException();
  }

  @Override
  public Registration subscribe(Consumer<? super ElectionEvent> listener) {
    throw new UnsupportedOperationException();
  }

  @Override
  public void yieldLeadership() {
    throw new UnsupportedOperationException();
  }
}
