package io.election.tasks;

import io.election.api.NotLeaderException.Reason;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.RejectedExecutionException;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * A guarded call that the holder of its name hands to an executor. It is a part of that holder
 * (rule O7), and may have to wait in its {@link AsyncQueue}. The holder's thread {@linkplain
 * #submit submits} it, and the executor's thread {@linkplain #run runs} it.
 */
public final class AsyncCall {
  /**
   * Spring and the JDK tell a closed executor from a full one only by these words, and Spring does
   * not show which executor it has chosen. {@code ClosedExecutorTest} pins them.
   */
  private static final Pattern CLOSED =
      Pattern.compile(
          "in shutdown state|has been closed|is not active|\\[(Shutting down|Terminated),");

  final GuardedCall caller;
  final String description;
  final long submittedNanos;
  final CompletableFuture<Void> due = new CompletableFuture<>();
  final CompletableFuture<Void> ended = new CompletableFuture<>();

  // The queue guards these.
  boolean hasThread;
  boolean hasJoinedBacklog;

  /** Keeps drains waiting while the call keeps the name; null if it does not. */
  @Nullable CompletableFuture<Void> drainHold;

  /** Stands for it among the calls of the hold. */
  @Nullable GuardedCall part;

  private final AsyncQueue queue;
  private final boolean isOrdered;
  private volatile @Nullable Thread submitter;

  /**
   * Describes a call.
   *
   * @param caller holds a name on demand
   * @param isOrdered whether it waits for its turn (rule O11), or else runs beside its caller
   */
  public AsyncCall(GuardedCall caller, String description, boolean isOrdered) {
    this.caller = caller;
    this.description = description;
    this.isOrdered = isOrdered;
    NameHold hold = Objects.requireNonNull(caller.hold());
    this.queue = hold.asyncCalls;
    this.submittedNanos = hold.lock.campaign.nanos();
  }

  /** Hands it to the executor, and once more if waiting calls have filled that. */
  public <T extends @Nullable Object> T submit(Callable<T> submission) throws Exception {
    submitter = Thread.currentThread();
    try {
      if (isOrdered) {
        queue.add(this);
      }
      try {
        return submission.call();
      } catch (RejectedExecutionException rejection) {
        if (isClosed(rejection) || !queue.makeRoom(this)) {
          throw rejection;
        }
        return submission.call();
      }
    } catch (Exception | Error failure) {
      queue.remove(this);
      throw failure;
    } finally {
      submitter = null;
    }
  }

  private static boolean isClosed(RejectedExecutionException rejection) {
    return CLOSED.matcher(rejection + " " + rejection.getCause()).find();
  }

  /** Runs it when its turn has come, or at once on the thread that is submitting it. */
  public <T extends @Nullable Object> T run(Callable<T> call) throws Exception {
    try {
      if (isOrdered && !Thread.currentThread().equals(submitter)) {
        awaitTurn();
      }
      return caller.includePart(call);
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
