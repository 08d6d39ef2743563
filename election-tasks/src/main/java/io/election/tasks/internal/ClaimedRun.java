package io.election.tasks.internal;

import io.election.api.LeaderCall;
import io.election.tasks.schedule.JobEvent;
import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/** One run under the lease in its job's record (rule J13). Safe for use by any thread. */
public final class ClaimedRun implements LeaderCall {

  private final DrivenJob job;
  private final JobEvent.Started started;
  private final LongSupplier clock;
  private final AtomicBoolean hasEnded = new AtomicBoolean();
  private volatile Runnable interrupt = () -> {};

  ClaimedRun(DrivenJob job, JobEvent.Started started, LongSupplier clock) {
    this.job = job;
    this.started = started;
    this.clock = clock;
  }

  JobEvent.Started started() {
    return started;
  }

  /** Sets the action that stops the run when an operator abandons it. */
  public void onAbandonment(Runnable action) {
    interrupt = action;
  }

  void abandon() {
    interrupt.run();
  }

  /**
   * Ends the run. Only the first call counts.
   *
   * @param failure null if the run succeeded
   */
  public void end(@Nullable Throwable failure) {
    if (!hasEnded.getAndSet(true)) {
      Throwable cause =
          failure instanceof CompletionException && failure.getCause() != null
              ? failure.getCause()
              : failure;
      job.end(this, cause == null ? null : cause.toString());
    }
  }

  @Override
  public boolean mayWork() {
    return !hasEnded.get() && started.lease().isValid(clock.getAsLong());
  }

  @Override
  public long token() {
    return started.claim().token();
  }

  @Override
  public Optional<String> job() {
    return Optional.of(job.id());
  }

  @Override
  public Optional<Instant> due() {
    return Optional.of(started.claim().due());
  }

  @Override
  public Optional<Instant> previousDue() {
    return Optional.ofNullable(started.claim().previousDue());
  }

  @Override
  public int attempt() {
    return started.claim().attempt();
  }
}
