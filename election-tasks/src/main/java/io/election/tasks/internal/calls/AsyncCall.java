package io.election.tasks.internal.calls;

import io.election.api.NotLeaderException.Reason;
import io.election.api.thread.CallScope;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * A guarded call without a result that the holder of its name hands to an executor. It is a part of
 * that holder (rule O7), and waits in its {@link AsyncQueue}. The holder's thread {@linkplain
 * #submit submits} it, and the executor's thread {@linkplain #run runs} it.
 */
public final class AsyncCall {
  final GuardedCall caller;
  final String description;
  final CompletableFuture<Void> due = new CompletableFuture<>();

  // The queue guards these.
  boolean hasThread;

  /** Keeps drains waiting while the call keeps the name; null if it does not. */
  @Nullable CompletableFuture<Void> drainHold;

  /** Stands for it among the calls of the hold. */
  @Nullable GuardedCall part;

  private final AsyncQueue queue;
  private volatile @Nullable Thread submitter;

  /** Describes a call whose caller holds a lock. */
  public AsyncCall(GuardedCall caller, String description) {
    this.caller = caller;
    this.description = description;
    this.queue = Objects.requireNonNull(caller.hold()).asyncCalls;
  }

  /**
   * Returns the wait of a method's call. If the calling thread is about to begin it as an
   * asynchronous call, that has no limit: the hold may have ended before it got its thread.
   */
  public static @Nullable Duration waitOf(String description, @Nullable Duration stated) {
    return CallScope.first(Object.class, _ -> true).orElse(null) instanceof AsyncCall call
            && call.description.equals(description)
        ? ChronoUnit.FOREVER.getDuration()
        : stated;
  }

  /** Hands it to the executor. */
  public <T extends @Nullable Object> T submit(Callable<T> submission) throws Exception {
    submitter = Thread.currentThread();
    try {
      queue.add(this);
      return submission.call();
    } catch (Exception | Error failure) {
      queue.remove(this);
      throw failure;
    } finally {
      submitter = null;
    }
  }

  /** Runs it when its turn has come, or at once on the thread that is submitting it. */
  public <T extends @Nullable Object> T run(Callable<T> call) throws Exception {
    try {
      if (!Thread.currentThread().equals(submitter)) {
        awaitTurn();
      }
      try {
        return caller.include(
            () -> {
              try (CallScope begins = CallScope.enter(this)) {
                return call.call();
              }
            });
      } finally {
        caller.lease.partEnds();
      }
    } finally {
      queue.remove(this);
    }
  }

  private void awaitTurn() {
    try {
      queue.await(this);
    } catch (InterruptedException interrupted) {
      if (caller.lease instanceof ClaimedRun run) {
        run.losePart();
      }
      Thread.currentThread().interrupt();
      throw CallDenial.of(description, "its thread was interrupted", Reason.STOPPING).failure();
    }
  }
}
