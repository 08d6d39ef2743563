package io.election.tasks;

import io.election.api.Registration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Calls of the application that act as the leader while they last. Only a stop interrupts them, so
 * each drain waits for them (rule R2) until one reaches its timeout and abandons them (rule R3).
 * Safe for use by any thread.
 */
public final class LeaderCalls {

  /** An election that waits for such calls before it hands leadership over. */
  public interface Awaited {
    /** Those of this election. */
    LeaderCalls leaderCalls();
  }

  private final boolean areOfNode;
  private final Map<CompletableFuture<Void>, Call> underWay = new ConcurrentHashMap<>();

  private static final class Call {
    private final String description;

    /** Completes when the call ends or begins to wait for a hand-over. */
    private CompletableFuture<Void> hold = new CompletableFuture<>();

    private boolean hasEnded;

    private Call(String description) {
      this.description = description;
    }

    private synchronized CompletableFuture<Void> hold() {
      return hold;
    }

    private void end() {
      synchronized (this) {
        hasEnded = true;
      }
      hold().complete(null);
    }

    private void waitsForHandOver(boolean waits) {
      if (waits) {
        hold().complete(null);
      } else {
        holdAgain();
      }
    }

    private synchronized void holdAgain() {
      if (!hasEnded && hold.isDone()) {
        hold = new CompletableFuture<>();
      }
    }
  }

  /** The calls of a node's own election. */
  public LeaderCalls() {
    this(true);
  }

  /**
   * @param areOfNode whether the node's hand-over waits for them
   */
  LeaderCalls(boolean areOfNode) {
    this.areOfNode = areOfNode;
  }

  /** The same as {@link #begin(String)} for a call without a name. */
  public CompletableFuture<Void> begin() {
    return begin("a @LeaderOnly call");
  }

  /**
   * A call begins. The caller asks {@code isLeader()} afterwards, so that a hand-over that begins
   * in between waits in vain rather than not at all.
   *
   * @param description names the call in the log if a drain waits for it
   * @return to be completed when the call has ended, in whatever way
   */
  public CompletableFuture<Void> begin(String description) {
    CompletableFuture<Void> end = new CompletableFuture<>();
    Call call = new Call(description);
    underWay.put(end, call);
    end.whenComplete(
        (ended, failure) -> {
          underWay.remove(end);
          call.end();
        });
    return end;
  }

  /**
   * Does what the calling thread has to do for a call, which may go on elsewhere. While the thread
   * waits for a hand-over, that does not wait for the call.
   */
  public <T> T proceed(CompletableFuture<Void> call, Callable<T> part) throws Exception {
    try (Registration work = HeldUp.begin(waits -> waitsForHandOver(call, waits))) {
      return part.call();
    }
  }

  private void waitsForHandOver(CompletableFuture<Void> end, boolean waits) {
    Call call = underWay.get(end);
    if (call != null && areOfNode) {
      call.waitsForHandOver(waits);
    }
  }

  /** Completes when those calls have ended that are under way now. */
  CompletableFuture<Void> ended() {
    return CompletableFuture.allOf(
        underWay.values().stream().map(Call::hold).toArray(CompletableFuture[]::new));
  }

  /** The descriptions of the calls that a drain waits for. */
  List<String> running() {
    return underWay.values().stream()
        .filter(call -> !call.hold().isDone())
        .map(call -> call.description)
        .toList();
  }

  /**
   * Returns the action that abandons the calls that are under way now. No later drain waits for
   * those, since they may never end; calls that begin afterwards are not affected.
   */
  Runnable abandonment() {
    List<CompletableFuture<Void>> present = List.copyOf(underWay.keySet());
    return () -> present.forEach(underWay::remove);
  }
}
