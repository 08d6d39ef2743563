package io.election.framework.internal.fakes;

import io.election.api.Election;
import io.election.api.ElectionEvent;
import io.election.api.Leader;
import io.election.api.LeaderTask;
import io.election.api.LeaderTask.OnFailure;
import io.election.api.Leadership;
import io.election.api.Registration;
import io.election.api.internal.QuietElection;
import io.election.api.internal.wait.LeaderWait;
import io.election.tasks.internal.calls.NameLock;
import io.election.tasks.internal.work.LeaderCalls;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A name of a test's fake elections. While the test leaves it free, it is a real lock.
 *
 * @param lock returns the election of that lock; empty while the fake decides
 */
public record SteeredLock(Election fake, Supplier<Optional<Election>> lock)
    implements Election, NameLock.Lockable, QuietElection {

  private Election deciding() {
    return lock.get().orElse(fake);
  }

  @Override
  public boolean isLeader() {
    return deciding().isLeader();
  }

  @Override
  public Optional<Leadership> leadership() {
    return deciding().leadership();
  }

  @Override
  public Optional<Leader> leader() {
    return deciding().leader();
  }

  @Override
  public Optional<Leader> lastSeenLeader() {
    return QuietElection.lastSeenLeader(deciding());
  }

  @Override
  public Registration overhear(Consumer<? super ElectionEvent> listener) {
    return subscribe(listener);
  }

  @Override
  public @Nullable LeaderCalls leaderCalls() {
    return LeaderCalls.of(deciding());
  }

  @Override
  public @Nullable NameLock nameLock() {
    return NameLock.of(deciding());
  }

  /** Asks both elections, since the test can occupy a free lock during the wait. */
  @Override
  public Optional<Leader> awaitLeader(Duration timeout) throws InterruptedException {
    CompletableFuture<Leadership> cancelledAtStop = fake.whenLeader().toCompletableFuture();
    try {
      return LeaderWait.await(this::leader, timeout, cancelledAtStop::isCancelled);
    } finally {
      cancelledAtStop.cancel(false);
    }
  }

  @Override
  public Optional<Leadership> awaitLeadership(Duration timeout) throws InterruptedException {
    return deciding().awaitLeadership(timeout);
  }

  @Override
  public CompletionStage<Leadership> whenLeader() {
    return fake.whenLeader();
  }

  @Override
  public Registration runAsLeader(LeaderTask task, OnFailure onFailure) {
    return fake.runAsLeader(task, onFailure);
  }

  @Override
  public Registration subscribe(Consumer<? super ElectionEvent> listener) {
    return fake.subscribe(listener);
  }

  @Override
  public void yieldLeadership() {
    fake.yieldLeadership();
  }
}
