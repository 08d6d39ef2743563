package io.election.test;

import io.election.api.LeaderCall;
import io.election.api.internal.TestKit;
import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.Callable;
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
public final class FakeRun implements LeaderCall, TestKit.Run {

  private final String job;
  private final Instant due;
  private volatile @Nullable Instant previousDue;
  private volatile int attempt = 1;
  private volatile long token = 1;
  private volatile boolean hasLease = true;
  private volatile Runnable atLimit = () -> {};

  /** The thread in {@link #include}. Guarded by this, so that no interrupt outlasts the run. */
  private @Nullable Thread worker;

  private boolean isInterrupted;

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

  /**
   * Lets the run reach {@linkplain io.election.api.JobOptions#timeout its time limit} now, whatever
   * that is: its thread is interrupted, and {@link #mayWork} turns false. To be called during the
   * run, from any thread.
   *
   * @since 3.0
   */
  public void timeOut() {
    atLimit.run();
    loseLease();
    synchronized (this) {
      if (worker != null) {
        isInterrupted = true;
        worker.interrupt();
      }
    }
  }

  /**
   * Serves the framework layers. A test does not need it.
   *
   * @since 3.0
   */
  @Override
  public void timeOutBy(Runnable action) {
    atLimit = action;
  }

  /**
   * {@inheritDoc}
   *
   * @since 3.0
   */
  @Override
  public <T extends @Nullable Object> T include(Callable<T> work) throws Exception {
    boolean isFirst = enter();
    try {
      return LeaderCall.super.include(work);
    } finally {
      if (isFirst) {
        leave();
      }
    }
  }

  private synchronized boolean enter() {
    boolean isFirst = worker == null;
    worker = isFirst ? Thread.currentThread() : worker;
    return isFirst;
  }

  private synchronized void leave() {
    worker = null;
    if (isInterrupted) {
      isInterrupted = false;
      Thread.interrupted();
    }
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
