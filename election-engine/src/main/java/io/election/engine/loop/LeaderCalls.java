package io.election.engine.loop;

import io.election.api.Registration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Calls of the application that act as the leader while they last. Nobody can interrupt them, so a
 * hand-over waits for them, within its bounds (rule H1): once for each, or one that never ends
 * would hold up every later hand-over. Safe for use by any thread.
 */
public final class LeaderCalls {

  /** An election that waits for such calls before it hands leadership over. */
  public interface Awaited {

    /** Those of this election. */
    LeaderCalls leaderCalls();
  }

  private final Set<CompletableFuture<Void>> underWay = ConcurrentHashMap.newKeySet();

  /**
   * A call begins. Whoever calls this asks {@code isLeader()} afterwards, so that a hand-over that
   * begins in between waits in vain rather than not at all.
   *
   * @return to be completed when the call has ended, in whatever way
   */
  public CompletableFuture<Void> begin() {
    CompletableFuture<Void> call = new CompletableFuture<>();
    underWay.add(call);
    call.whenComplete((ended, failure) -> underWay.remove(call));
    return call;
  }

  /** The same for a call that the log may name, such as {@code org.acme.Billing#send}. */
  public CompletableFuture<Void> begin(String description) {
    return begin();
  }

  /**
   * Does what the calling thread has to do for a call, which may go on elsewhere. If it waits for a
   * hand-over meanwhile, that does not wait for the call.
   */
  public <T> T proceed(CompletableFuture<Void> call, Callable<T> part) throws Exception {
    try (Registration work = HeldUp.begin(() -> call.complete(null))) {
      return part.call();
    }
  }

  /** Completes when those calls have ended that are under way now, and are waited for no more. */
  CompletableFuture<Void> ended() {
    List<CompletableFuture<Void>> calls = List.copyOf(underWay);
    calls.forEach(underWay::remove);
    return CompletableFuture.allOf(calls.toArray(CompletableFuture[]::new));
  }
}
