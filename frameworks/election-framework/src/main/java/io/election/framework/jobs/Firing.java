package io.election.framework.jobs;

import io.election.api.Election;
import io.election.framework.calls.LeaderOnlyMethod;
import io.election.tasks.GuardedCall;
import io.election.tasks.internal.ClaimedRun;
import io.election.tasks.internal.DrivenJob;
import io.election.tasks.schedule.JobRequest;
import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * A firing on its way from the scheduler to the guarded call, which claims it (rule J5). It serves
 * one call. A firing that never arrives is owed as before.
 */
public final class Firing {

  private final Election election;
  private final JobRequest request;
  private final @Nullable DrivenJob recorded;
  private final BooleanSupplier runsWithoutRecord;
  private final Runnable ended;

  Firing(
      Election election,
      JobRequest request,
      @Nullable DrivenJob recorded,
      BooleanSupplier runsWithoutRecord,
      Runnable ended) {
    this.election = election;
    this.request = request;
    this.recorded = recorded;
    this.runsWithoutRecord = runsWithoutRecord;
    this.ended = ended;
  }

  /** Returns the due time as far as it is known before the claim. */
  public Instant due() {
    return request
        .due()
        .or(() -> Optional.ofNullable(recorded).flatMap(DrivenJob::owedDue))
        .orElseGet(Instant::now);
  }

  /** The application skips this firing on purpose, so it is not caught up (rule J7). */
  public void skip() {
    if (recorded != null) {
      recorded.skip(due());
    }
    drop();
  }

  /** The firing failed before it reached the guarded call. */
  public void drop() {
    ended.run();
  }

  /**
   * Claims the firing without blocking. The result may complete on a thread of the election, which
   * must not run the method.
   *
   * @return the call, which has to be ended; empty if the firing does not run
   */
  public CompletableFuture<Optional<GuardedCall>> claim(LeaderOnlyMethod method) {
    return recorded == null
        ? CompletableFuture.completedFuture(begin(method, Optional.empty()))
        : recorded.claim(request).thenApply(run -> begin(method, run));
  }

  private Optional<GuardedCall> begin(LeaderOnlyMethod method, Optional<ClaimedRun> run) {
    if (run.isEmpty() && !runsWithoutRecord.getAsBoolean()) {
      drop();
      return Optional.empty();
    }
    GuardedCall call =
        run.isPresent()
            ? GuardedCall.ofRun(election, method.description(), run.get())
            : GuardedCall.ofFiring(election, method.description(), due());
    call.onEnd(ended);
    return Optional.of(call);
  }

  /** The same as {@link #claim} on a thread that may block. */
  public Optional<GuardedCall> awaitClaim(LeaderOnlyMethod method) {
    return recorded == null ? claim(method).join() : recorded.await(claim(method));
  }

  /** Claims the firing and runs it on this thread, like {@link LeaderOnlyMethod#call}. */
  public @Nullable Object call(LeaderOnlyMethod method, Callable<@Nullable Object> body)
      throws Exception {
    Optional<GuardedCall> call = awaitClaim(method);
    return call.isPresent() ? method.call(call.get(), body) : method.skipped();
  }
}
