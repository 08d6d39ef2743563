package io.election.framework.calls.internal;

import io.election.api.NotLeaderException.Reason;
import io.election.engine.loop.Container;
import io.election.tasks.internal.ScheduledJob;
import io.election.tasks.internal.calls.CallDenial;
import io.election.tasks.internal.calls.CallNesting;
import io.election.tasks.internal.calls.DirectCall;
import io.election.tasks.internal.calls.GuardedCall;
import io.election.tasks.internal.calls.GuardedCalls;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/**
 * Lets a direct call of a job's method wait for that job's turn (rule J23), on its own thread or
 * without one. Safe for use by any thread.
 */
public final class JobTurns {

  /** A run mostly outlasts any wait, so its callers hear the refusal soon. */
  private static final Duration USUAL_WAIT = Duration.ofSeconds(1);

  private final ClientLocks locks;
  private final Supplier<Container> containers;
  private final BooleanSupplier isOrdinaryTest;

  /**
   * Takes the wait of locked calls, and the framework's threads and transactions.
   *
   * @param isOrdinaryTest whether a call that has waited in vain runs all the same
   */
  public JobTurns(
      ClientLocks locks, Supplier<Container> containers, BooleanSupplier isOrdinaryTest) {
    this.isOrdinaryTest = isOrdinaryTest;
    this.locks = locks;
    this.containers = containers;
  }

  /**
   * Asks without blocking.
   *
   * @param joinsTransaction whether the call works in the transaction of the calling thread
   */
  Request request(
      ScheduledJob job, GuardedCall call, String description, boolean joinsTransaction) {
    Container container = containers.get();
    try {
      return new Request(
          container,
          call,
          description,
          call.leads()
              ? job.takeTurn(
                  call,
                  description,
                  locks
                      .callWait()
                      .orElse(CallNesting.isInJob() ? CallNesting.WAIT_IN_JOB : USUAL_WAIT),
                  isOrdinaryTest.getAsBoolean(),
                  joinsTransaction ? container::transactionEnd : Optional::empty)
              : CompletableFuture.completedFuture(call));
    } catch (RuntimeException | Error failure) {
      call.end();
      throw failure;
    }
  }

  /** One call on its way to its turn. {@link #await} or {@link #later} must follow. */
  final class Request {
    private final Container container;
    private final GuardedCall call;
    private final String description;
    private final CompletableFuture<GuardedCall> answer;

    private Request(
        Container container,
        GuardedCall call,
        String description,
        CompletableFuture<GuardedCall> answer) {
      this.container = container;
      this.call = call;
      this.description = description;
      this.answer = answer.thenApply(this::withReasonOfStop);
    }

    private GuardedCall withReasonOfStop(GuardedCall decided) {
      return CallDenial.of(decided).filter(denial -> denial.reason() == Reason.FOLLOWER).isPresent()
              && locks.absence().equals(Optional.of(Reason.STOPPING))
          ? GuardedCalls.refused(description, "this replica is stopping", Reason.STOPPING)
          : decided;
    }

    boolean staysOnThread() {
      return answer.isDone() || (!DirectCall.isReactorThread() && !container.isEventLoop());
    }

    GuardedCall await() {
      if (!staysOnThread()) {
        return giveUp(
            "it has to wait for its job, which an event loop must not do; call it on a worker thread",
            Reason.BUSY);
      }
      try {
        return answer.isDone() ? answer.join() : answer.get();
      } catch (InterruptedException interrupted) {
        Thread.currentThread().interrupt();
        return giveUp("its thread was interrupted", Reason.STOPPING);
      } catch (ExecutionException impossible) {
        call.end();
        throw new IllegalStateException(impossible);
      }
    }

    private GuardedCall giveUp(String cause, Reason reason) {
      call.end();
      return GuardedCalls.refused(description, cause, reason);
    }

    /** Completes in the caller's context. A cancellation ends the call. */
    @SuppressWarnings("FutureReturnValueIgnored") // The action does not fail.
    CompletableFuture<GuardedCall> later() {
      if (answer.isDone()) {
        return answer;
      }
      CompletableFuture<GuardedCall> result =
          answer.thenApplyAsync(decided -> decided, container.callersContext());
      result.whenComplete(
          (decided, failure) -> {
            if (failure != null) {
              call.end();
            }
          });
      return result;
    }
  }
}
