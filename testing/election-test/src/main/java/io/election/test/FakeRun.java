package io.election.test;

import io.election.api.LeaderCall;
import java.time.Instant;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A run of a job that a test describes, for code that asks {@link LeaderCall#current}:
 *
 * <pre>{@code
 * new FakeRun("billing", midnight).withAttempt(2).run(billing::sendInvoices);
 * }</pre>
 *
 * <p>A guarded method of a bean sees the job, the due times, the attempt and a lost lease, but its
 * election still decides whether it runs, and gives the token. {@link FakeScheduler#fire(FakeRun)}
 * makes it a real run.
 */
public final class FakeRun implements LeaderCall {

  private final String job;
  private final Instant due;
  private volatile @Nullable Instant previousDue;
  private volatile int attempt = 1;
  private volatile long token = 1;
  private volatile boolean hasLease = true;

  /** Describes the first attempt of a job's first firing, with the token 1. */
  public FakeRun(String job, Instant due) {
    this.job = job;
    this.due = due;
  }

  /** Sets the due time of the run before this one. */
  public FakeRun withPreviousDue(Instant previous) {
    previousDue = previous;
    return this;
  }

  /** Sets the attempt. */
  public FakeRun withAttempt(int number) {
    attempt = number;
    return this;
  }

  /** Sets the fencing token. */
  public FakeRun withToken(long number) {
    token = number;
    return this;
  }

  /** Turns {@link #mayWork} false. */
  public void loseLease() {
    hasLease = false;
  }

  @Override
  public boolean mayWork() {
    return hasLease;
  }

  @Override
  public long token() {
    return token;
  }

  @Override
  public Optional<String> job() {
    return Optional.of(job);
  }

  @Override
  public Optional<Instant> due() {
    return Optional.of(due);
  }

  @Override
  public Optional<Instant> previousDue() {
    return Optional.ofNullable(previousDue);
  }

  @Override
  public int attempt() {
    return attempt;
  }
}
