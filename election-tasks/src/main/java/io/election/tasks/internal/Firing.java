package io.election.tasks.internal;

import io.election.api.lease.JobRecord.Outcome;
import io.election.tasks.internal.calls.ClaimedRun;
import io.election.tasks.internal.calls.FailureText;
import io.election.tasks.internal.calls.GuardedCall;
import io.election.tasks.internal.calls.GuardedCalls;
import io.election.tasks.schedule.JobEvent;
import io.election.tasks.schedule.JobMachine;
import io.election.tasks.schedule.JobRequest;
import java.time.Instant;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import org.jspecify.annotations.Nullable;

/**
 * One firing from its due time to its outcome. The methods stand in the order of its steps:
 *
 * <ol>
 *   <li>{@link ScheduledJob#fire} makes it, if this replica owes a run. It then travels with the
 *       task to the thread that will run the method. A firing that never arrives is owed as before.
 *   <li>That thread {@linkplain #claim claims} it, and the driver stores the claim (rules J4, J5).
 *   <li>The answer begins a {@link GuardedCall}, in which the framework runs the method. The driver
 *       renews its lease meanwhile (rule J9).
 *   <li>The call ends, on demand with its last inner call (rule O7), and the driver stores its
 *       outcome (rule J16). At its time limit, the outcome does not wait for that end (rule J29).
 * </ol>
 */
public final class Firing {

  private final ScheduledJob job;
  private final JobRequest request;
  private final CompletableFuture<Optional<GuardedCall>> answer = new CompletableFuture<>();

  private volatile String description = "";
  private volatile @Nullable ClaimedRun run;

  /** A run that has failed before any framework got it. */
  private volatile @Nullable GuardedCall failedAtOnce;

  /** Guarded by the job's lock. */
  private boolean hasReportedLimit;

  Firing(ScheduledJob job, JobRequest request) {
    this.job = job;
    this.request = request;
  }

  /** Returns the due time as far as it is known before the claim. */
  public Instant due() {
    return job.ask(machine -> machine.due(request));
  }

  /** The application skips this firing on purpose, so it is not caught up (rule J7). */
  public void skip() {
    job.change(machine -> machine.skip(request));
  }

  /** The firing failed before it reached the guarded call. */
  public void drop() {
    job.tell(machine -> machine.drop(request));
  }

  /**
   * Claims the firing without blocking. The result may complete on the driver's thread, which must
   * not run the method.
   *
   * @param method names the call in the log
   * @return the call, which has to be ended; empty if the firing does not run
   */
  @SuppressWarnings("FutureReturnValueIgnored") // A failure gives the firing up.
  public CompletableFuture<Optional<GuardedCall>> claim(String method) {
    description = method;
    CompletableFuture<Boolean> others = job.hasOtherRunner();
    if (others.isDone()) {
      claimUnless(others.join());
    } else {
      others.thenAccept(this::claimUnless);
    }
    return answer;
  }

  private void claimUnless(boolean hasOtherRunner) {
    try {
      if (job.leavesToOthers(request, hasOtherRunner)) {
        answer.complete(Optional.empty());
      } else {
        job.claim(request, this);
      }
    } catch (RuntimeException | Error failure) {
      giveUp(failure);
      throw failure;
    }
  }

  /**
   * The same on a thread that may block. An interrupt takes the claim back, unless its run has
   * begun.
   */
  public Optional<GuardedCall> awaitClaim(String method) {
    try {
      return claim(method).get();
    } catch (InterruptedException interrupted) {
      job.change(JobMachine::refuse);
      Thread.currentThread().interrupt();
      return answer.join();
    } catch (ExecutionException impossible) {
      throw new IllegalStateException(impossible);
    } catch (OutOfMemoryError failure) {
      giveUp(failure);
      throw failure;
    }
  }

  /**
   * Nobody will run the method, so its lease must not be renewed for ever. This needs no memory.
   */
  private void giveUp(Throwable failure) {
    answer.complete(Optional.empty());
    GuardedCall call = call();
    if (call != null) {
      call.end(failure);
    }
  }

  private @Nullable GuardedCall call() {
    return answer.getNow(Optional.empty()).orElse(failedAtOnce);
  }

  /** Carries out an event of the job if it concerns this firing. */
  void hear(JobEvent event) {
    GuardedCall call = call();
    ClaimedRun claimed = run;
    if (answer.isDone()) {
      if (event instanceof JobEvent.Lost lost
          && lost.isByOperator()
          && call != null
          && claimed != null
          && claimed.isUnder(lost.lease())) {
        call.stops().byOperator();
      }
    } else if (event instanceof JobEvent.Started started && started.request().equals(request)) {
      claimed = job.run(started);
      run = claimed;
      begin(claimed.begin(job.election(), description));
    } else if (event instanceof JobEvent.StartedUnrecorded started
        && started.request().equals(request)) {
      begin(
          GuardedCalls.ofFiring(
              Objects.requireNonNull(job.election()), description, started.due()));
    } else if (event instanceof JobEvent.Refused refused && refused.request().equals(request)) {
      answer.complete(Optional.empty());
    }
  }

  private void begin(GuardedCall call) {
    try {
      job.runObserver.accept(call);
      job.observeRun(call);
    } catch (OutOfMemoryError passing) {
      // The job carries the event out again.
      throw passing;
    } catch (RuntimeException | Error failure) {
      failedAtOnce = call;
      call.end(failure);
      answer.complete(Optional.empty());
      job.reportFailedStart(failure);
      return;
    }
    call.onOver(() -> job.change(machine -> {}));
    if (!answer.complete(Optional.of(call))) {
      call.end();
    }
  }

  /**
   * Gives the outcome to the machine if the firing is over, and returns whether it is. The job asks
   * before each input, so no failure of the method's thread can lose it.
   */
  boolean reportEnd(JobMachine machine) {
    if (!answer.isDone()) {
      return false;
    }
    GuardedCall call = call();
    boolean isOver = call != null && call.isOver();
    if (call != null) {
      reportLimit(machine, call, isOver);
    }
    if (call == null) {
      job.history().ended(request, Outcome.ABANDONED, "", null, false);
      machine.end(request, Outcome.ABANDONED, "");
    } else if (isOver) {
      Optional<Throwable> failure = call.failure().filter(any -> call.outcome() == Outcome.FAILED);
      String error = failure.map(FailureText::of).orElse("");
      String located = call.identity().flatMap(run -> failure.map(run::locate)).orElse(error);
      boolean willRetry = failure.isPresent() && machine.repeatsFailureOf(request);
      job.history().ended(request, call.outcome(), located, call, willRetry);
      machine.end(request, call.outcome(), error);
    } else {
      return false;
    }
    return true;
  }

  /** J29: stops and reports a run once, when it has reached its time limit. */
  private void reportLimit(JobMachine machine, GuardedCall call, boolean isOver) {
    ClaimedRun claimed = run;
    // The outcome of a run that is over decides whether it has ended in time.
    if (claimed == null
        || (isOver && call.outcome() != Outcome.ABANDONED)
        || !claimed.hasTimedOut()) {
      return;
    }
    if (!hasReportedLimit) {
      Throwable stack = call.stops().worker().map(RunAges::stackOf).orElse(null);
      call.stops().byTimeLimit();
      machine.timeOut(request).ifPresent(event -> job.reportLimit(request, event, call, stack));
      hasReportedLimit = true;
    }
    if (call.stops().hasCancelledResult()) {
      machine.cancelled(request);
    }
  }

  /** Lets its run reach the time limit now, if that has this call. */
  void timeOut(GuardedCall call) {
    ClaimedRun claimed = run;
    if (claimed != null && call.equals(call())) {
      claimed.timeOut();
    }
  }
}
