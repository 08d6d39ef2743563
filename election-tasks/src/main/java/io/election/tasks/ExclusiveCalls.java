package io.election.tasks;

import io.election.api.Election;
import io.election.api.Registration;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Begins calls that hold a {@link NameLock}, on the threads of the application (rules O1, O6). */
public final class ExclusiveCalls {
  private ExclusiveCalls() {}

  /** See {@link io.election.api.Elections#runExclusively}. The election must have a lock. */
  public static boolean run(Election election, String description, Runnable task) {
    GuardedCall call = begin(Objects.requireNonNull(NameLock.of(election)), election, description);
    try {
      if (call.leads()) {
        try (Registration entered = call.enter()) {
          task.run();
        }
        return true;
      }
      CallDenial denial =
          call.denial()
              .orElseGet(
                  () ->
                      new CallDenial(
                          description + " does not run: the call around it has lost its lease",
                          null,
                          false));
      if (denial.isBusy()) {
        return false;
      }
      throw denial.failure();
    } finally {
      call.end();
      awaitRelease(call);
    }
  }

  /**
   * Waits for the lock. It is held until the call, its inner calls and the thread's transaction
   * have ended.
   *
   * @throws IllegalStateException on an event loop
   */
  public static GuardedCall begin(NameLock lock, Election election, String description) {
    GuardedCall inner = beginInner(lock, election, description);
    if (inner != null) {
      return inner;
    } else if (!mayWait(lock)) {
      throw new IllegalStateException(
          description
              + " has to wait for its name, which an event loop must not do; call it on a worker thread, or let it return a future or a reactive type");
    }
    GuardedCall call = await(lock, lock.request(election, description), description);
    try {
      keepForTransaction(lock, call);
      return call;
    } catch (RuntimeException | Error failure) {
      call.end();
      throw failure;
    }
  }

  /**
   * The same without blocking or a transaction. Unless the result is complete at once, it completes
   * in the caller's context. A caller that gives up cancels it.
   *
   * @param judge sees the answer before the caller does
   */
  @SuppressWarnings("FutureReturnValueIgnored") // The result takes each outcome.
  public static CompletableFuture<GuardedCall> beginLater(
      NameLock lock, Election election, String description, UnaryOperator<GuardedCall> judge) {
    GuardedCall inner = beginInner(lock, election, description);
    if (inner != null) {
      return CompletableFuture.completedFuture(inner);
    }
    Executor context = lock.container.callersContext();
    CompletableFuture<GuardedCall> answer = lock.request(election, description);
    CompletableFuture<GuardedCall> result = new CompletableFuture<>();
    answer
        .thenAcceptAsync(call -> result.complete(judge.apply(call)), context)
        .whenComplete(
            (done, failure) -> {
              if (failure != null) {
                result.completeExceptionally(failure);
              }
            });
    result.whenComplete(
        (call, failure) -> {
          if (failure != null && !answer.cancel(false)) {
            answer.join().end();
          }
        });
    return result;
  }

  private static @Nullable GuardedCall beginInner(
      NameLock lock, Election election, String description) {
    GuardedCall around = GuardedCall.around(election);
    around = around == null ? lock.keptByThisThread() : around;
    return around == null ? null : around.inner(election, description);
  }

  private static GuardedCall await(
      NameLock lock, CompletableFuture<GuardedCall> answer, String description) {
    try {
      return answer.get(2 * lock.patienceNanos(), TimeUnit.NANOSECONDS);
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
      return giveUp(answer, description, "its thread was interrupted");
    } catch (ExecutionException | TimeoutException unanswered) {
      return giveUp(answer, description, "this process or its client was blocked");
    } catch (OutOfMemoryError failure) {
      giveUp(answer, description, "").end();
      throw failure;
    }
  }

  private static GuardedCall giveUp(
      CompletableFuture<GuardedCall> answer, String description, String cause) {
    return answer.cancel(false) ? NameLock.deny(description, cause, null, false) : answer.join();
  }

  /** The next holder would otherwise not see the writes of this one. */
  private static void keepForTransaction(NameLock lock, GuardedCall call) {
    NameLock.Ticket ticket = call.ticket();
    if (ticket != null) {
      lock.container
          .transactionEnd()
          .ifPresent(
              end -> {
                GuardedCall hold =
                    call.inner(call.election(), "the transaction around " + call.description);
                ticket.transaction = Thread.currentThread();
                end.whenComplete(
                    (committed, failure) -> {
                      ticket.transaction = null;
                      hold.end();
                    });
              });
    }
  }

  /** Waits briefly until the server knows the end of a call, if that has freed a lock. */
  public static void awaitRelease(GuardedCall call) {
    NameLock.Ticket ticket = call.ticket();
    if (ticket != null && ticket.isOver() && mayWait(ticket.lock())) {
      try {
        ticket.released().get(ticket.lock().renewalNanos(), TimeUnit.NANOSECONDS);
      } catch (InterruptedException interrupted) {
        Thread.currentThread().interrupt();
      } catch (ExecutionException | TimeoutException unconfirmed) {
        // The client repeats the release, and reports a server that fails.
      }
    }
  }

  /** Returns whether the calling thread may block. */
  public static boolean mayWait(NameLock lock) {
    return !isReactorThread() && !lock.container.isEventLoop();
  }

  /** Returns whether Reactor forbids the calling thread to block. */
  public static boolean isReactorThread() {
    return Stream.of(Thread.currentThread().getClass().getInterfaces())
        .anyMatch(type -> type.getName().equals("reactor.core.scheduler.NonBlocking"));
  }
}
