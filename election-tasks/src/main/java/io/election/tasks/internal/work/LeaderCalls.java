package io.election.tasks.internal.work;

import io.election.api.Election;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Calls of the application that act as the leader while they last. Only a stop interrupts them, so
 * each drain waits for them (rule R2) until one reaches its timeout and abandons them (rule R3).
 * Safe for use by any thread.
 */
public final class LeaderCalls {

  /** An election that waits for such calls before it hands leadership over. */
  public interface Awaited {
    /** Those of this election; null if it stands for one that waits for no calls. */
    @Nullable LeaderCalls leaderCalls();
  }

  private static final long FIRST_DECISION_NANOS = TimeUnit.SECONDS.toNanos(3);

  final boolean areOfNode;
  private volatile long enteredNanos = System.nanoTime();
  private volatile boolean isDecided;
  private final Set<DrainHold> underWay = ConcurrentHashMap.newKeySet();

  /** Returns the calls for which an election waits; null if it waits for none. */
  public static @Nullable LeaderCalls of(Election election) {
    return election instanceof Awaited awaited ? awaited.leaderCalls() : null;
  }

  /** The calls of a node's own election. */
  public LeaderCalls() {
    this(true);
  }

  /**
   * @param areOfNode whether the node's hand-over waits for them
   */
  public LeaderCalls(boolean areOfNode) {
    this.areOfNode = areOfNode;
  }

  /**
   * Work other than a guarded call begins. The caller asks {@code isLeader()} afterwards, so that a
   * hand-over that begins in between waits in vain rather than not at all.
   *
   * @param description names the call in the log if a drain waits for it
   * @return to be completed when the call has ended, in whatever way
   */
  public CompletableFuture<Void> begin(String description) {
    DrainHold hold = new DrainHold(description, this);
    add(hold);
    return hold.end;
  }

  public void add(DrainHold hold) {
    underWay.add(hold);
    hold.end.whenComplete(
        (ended, failure) -> {
          underWay.remove(hold);
          hold.release();
        });
  }

  /**
   * Returns whether this replica entered the election a moment ago, and has neither led nor left.
   */
  public boolean isNew() {
    return !isDecided && System.nanoTime() - enteredNanos < FIRST_DECISION_NANOS;
  }

  /** Notes the entry, which may come long after the replica began to watch the election. */
  public void entered() {
    enteredNanos = System.nanoTime();
  }

  /** No later drain waits for this call. */
  public void forget(DrainHold hold) {
    underWay.remove(hold);
  }

  /** No drain waits for these calls, not even one that has begun. */
  public void giveUp(Predicate<DrainHold> matches) {
    for (DrainHold hold : underWay()) {
      if (matches.test(hold)) {
        forget(hold);
        hold.release();
      }
    }
  }

  void decided() {
    isDecided = true;
  }

  List<DrainHold> underWay() {
    return List.copyOf(underWay);
  }

  /**
   * Names up to three jobs whose runs still have their lease. It must not ask {@code mayWork()},
   * since a false answer abandons the run (rule J16).
   */
  public Optional<String> workingRun() {
    return underWay.stream()
        .filter(DrainHold::isWorkingRun)
        .map(call -> call.description)
        .distinct()
        .sorted()
        .limit(3)
        .reduce((first, next) -> first + " and " + next);
  }

  /** Completes when those calls have ended that are under way now. */
  public CompletableFuture<Void> ended() {
    return CompletableFuture.allOf(
        underWay.stream().map(hold -> hold.released).toArray(CompletableFuture[]::new));
  }

  /** The descriptions of the calls that a drain waits for. */
  List<String> running() {
    return underWay.stream()
        .filter(call -> !call.released.isDone())
        .map(call -> call.description)
        .toList();
  }

  /**
   * Returns the action that abandons the calls that are under way now. No later drain waits for
   * those, since they may never end; calls that begin afterwards are not affected.
   */
  Runnable abandonment() {
    List<DrainHold> present = underWay();
    return () -> present.forEach(underWay::remove);
  }
}
