package io.election.tasks.internal;

import io.election.tasks.internal.calls.GuardedCall;
import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * The calls that an application's scheduler makes for one firing, such as one for each tenant. The
 * first is the run, and each further one is a direct call on the replica that has begun that run
 * (rule J24). Safe for use by any thread.
 */
public final class RepeatedFiring {

  /** An executor may drop the first call in silence. */
  private static final long PATIENCE_MINUTES = 10;

  /** The due time of the run; empty if the first call has not run. */
  private final CompletableFuture<Optional<Instant>> run = new CompletableFuture<>();

  /** Notes the result of the first call's claim, and returns it. Only the first note counts. */
  public Optional<GuardedCall> first(Optional<GuardedCall> claimed) {
    run.complete(claimed.filter(GuardedCall::leads).flatMap(GuardedCall::due));
    return claimed;
  }

  /** Returns whether the first call has begun a run. It waits while another thread claims it. */
  public boolean awaitFirst() {
    try {
      return run.get(PATIENCE_MINUTES, TimeUnit.MINUTES).isPresent();
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
      return hasRun();
    } catch (ExecutionException | TimeoutException undecided) {
      return false;
    }
  }

  /** Returns whether the first call is known to have begun no run. */
  public boolean isRefused() {
    return run.isDone() && !hasRun();
  }

  /** Returns whether the first call is known to have begun a run. */
  public boolean hasRun() {
    return run.getNow(Optional.empty()).isPresent();
  }

  /**
   * Begins a further call of a job that has a lasting leader.
   *
   * @return the call, which has to be ended; empty if it does not run
   */
  public Optional<GuardedCall> further(ScheduledJob job, String description) {
    return run.getNow(Optional.empty()).flatMap(due -> job.callAgain(due, description));
  }
}
