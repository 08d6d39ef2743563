package io.election.engine;

import io.election.api.Configuration;
import io.election.api.store.PersistentState;
import io.election.api.store.Vote;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The record, and how much of it is on disk. Writes go one at a time: what changes while one is
 * under way goes with the next. What was decided in memory is never taken back, also when it could
 * not be written (rule T3).
 *
 * <p>An idle store is given the unchanged record from time to time. A leader steps down if that
 * fails (rule T5). Any other node only reports the result (rule T11).
 */
final class DurableState {

  private static final long TEST_EVERY_NANOS = 10_000_000_000L;
  private static final long TEST_AGAIN_NANOS = 2_000_000_000L;

  /** Nodes test at different times, so that no election or power cut finds them all writing. */
  private static final long TEST_OFFSET_NANOS = 100_000_000L;

  /** Why the write under way was started. */
  private enum Purpose {
    /** The node depends on its result. */
    NEEDED,
    /** It only tests the store. */
    TEST,
    /** The same, but a needed write waits behind it. */
    TEST_AHEAD_OF_NEEDED
  }

  private final long answerWithinNanos;
  private final long proofEveryNanos;
  private final long testEveryNanos;
  private long patienceNanos;
  private PersistentState latest;
  private PersistentState durable;
  private @Nullable PersistentState underWay;
  private Purpose purpose = Purpose.NEEDED;
  private long startedAtNanos;
  private long answeredAtNanos;
  private @Nullable String failure;
  private @Nullable String trouble;

  /** The lowest that a restart may read: a write that failed may have reached the disk, too. */
  private long lowestCapMillis;

  DurableState(int nodeId, PersistentState restored, Timings timings, long nowNanos) {
    this.latest = restored;
    this.durable = restored;
    this.lowestCapMillis = restored.promiseCapMillis();
    this.answerWithinNanos = timings.timeoutMinNanos();
    this.patienceNanos = answerWithinNanos;
    this.proofEveryNanos = timings.timeoutMaxNanos();
    this.testEveryNanos = TEST_EVERY_NANOS + nodeId % 16 * TEST_OFFSET_NANOS;
    this.answeredAtNanos = nowNanos;
  }

  long term() {
    return latest.term();
  }

  /** Who got the vote of this term; null if nobody did. */
  @Nullable Vote vote() {
    return latest.vote();
  }

  /** All that was decided, on disk or not. */
  PersistentState latest() {
    return latest;
  }

  /** The part that may be shown (rule S2). */
  PersistentState durable() {
    return durable;
  }

  /** Whether all that votes and promises rest on is on disk; the list of members may not be. */
  boolean isDurable() {
    return latest.bindsAs(durable);
  }

  private boolean isWritten() {
    return latest.equals(durable);
  }

  /** Whether what was decided may soon be durable: until then nothing that rests on it is told. */
  boolean isBeingWritten() {
    return isAvailable() && !isDurable();
  }

  /** Whether the store did the last write that was needed, in time. */
  boolean isAvailable() {
    return failure == null;
  }

  @Nullable String failure() {
    return failure;
  }

  /** Why the last write or test failed or was late; null if it was neither. It changes no vote. */
  @Nullable String trouble() {
    return trouble;
  }

  void advanceTo(long term) {
    latest = latest.advanceTo(term);
  }

  void voteFor(Vote candidate) {
    latest = latest.voteFor(candidate);
  }

  /** Another list of members counts from now on (rule C1). */
  void configure(Configuration configuration) {
    latest = latest.withConfiguration(configuration);
  }

  /** Somebody was started so often on this node's directory, or a copy of it (rule D11). */
  void startedAtLeast(long starts) {
    latest = latest.startedAtLeast(starts);
  }

  /**
   * D3: whether a promise of this length may be made: no crash now, or after any write that is
   * under way or wanted, makes this node forget how long it has to be quiet.
   */
  boolean coversPromise(long lengthNanos) {
    return PromiseCap.millisFor(lengthNanos) * 1_000_000 <= coveredNanos();
  }

  /** The longest promise that it {@linkplain #coversPromise covers}. */
  long coveredNanos() {
    return 1_000_000 * Math.min(lowestCapMillis, latest.promiseCapMillis());
  }

  void raisePromiseCap(long lengthNanos) {
    long millis = PromiseCap.millisFor(lengthNanos);
    if (millis > latest.promiseCapMillis()) {
      latest = latest.withPromiseCap(millis);
    }
  }

  /** D8: only while nothing is written and nothing waits to be. */
  void lowerPromiseCap(long lengthNanos) {
    long millis = PromiseCap.millisFor(lengthNanos);
    if (underWay == null && isWritten() && millis < latest.promiseCapMillis()) {
      latest = latest.withPromiseCap(millis);
    }
  }

  /**
   * The write that should start now, if any.
   *
   * @param leads whether this node leads, and so depends on its store even while nothing changes
   */
  Optional<Effect> startWrite(long nowNanos, boolean leads) {
    boolean isNeeded = leads || failure != null || !isWritten();
    if (purpose == Purpose.TEST && isNeeded) {
      // T11: the needed write gets as much time as it would have had without the test.
      purpose = Purpose.TEST_AHEAD_OF_NEEDED;
      startedAtNanos = nowNanos;
    }
    if (underWay != null || nowNanos < nextWriteAtNanos(leads)) {
      return Optional.empty();
    }
    purpose = isNeeded ? Purpose.NEEDED : Purpose.TEST;
    underWay = latest;
    lowestCapMillis = Math.min(lowestCapMillis, latest.promiseCapMillis());
    startedAtNanos = nowNanos;
    return Optional.of(new Effect.Store(latest));
  }

  private long nextWriteAtNanos(boolean leads) {
    if (failure != null) {
      return answeredAtNanos + answerWithinNanos;
    }
    if (!isWritten()) {
      return View.NEVER;
    }
    if (leads) {
      return answeredAtNanos + proofEveryNanos;
    }
    return answeredAtNanos + (trouble == null ? testEveryNanos : TEST_AGAIN_NANOS);
  }

  void stored(PersistentState state, long nowNanos) {
    answered(state, nowNanos);
    durable = state;
    lowestCapMillis = state.promiseCapMillis();
    failure = null;
    trouble = isLate(nowNanos) ? lateness() : null;
  }

  void failed(PersistentState state, String cause, long nowNanos) {
    if (purpose == Purpose.NEEDED || failure != null) {
      failure = cause;
    }
    answered(state, nowNanos);
    trouble = cause;
  }

  private void answered(PersistentState state, long nowNanos) {
    if (!state.equals(underWay)) {
      throw new IllegalStateException("the store answered for " + state + ", not " + underWay);
    }
    underWay = null;
    purpose = Purpose.NEEDED;
    answeredAtNanos = nowNanos;
  }

  /** Whether the time for the write under way has just run out (rules T5, T11). */
  boolean isOverdue(long nowNanos) {
    return isAwaited() && isLate(nowNanos);
  }

  private boolean isAwaited() {
    return underWay != null && (purpose == Purpose.TEST ? trouble : failure) == null;
  }

  private boolean isLate(long nowNanos) {
    return nowNanos - startedAtNanos >= patienceNanos;
  }

  private String lateness() {
    return "no answer for "
        + patienceNanos / 1_000_000
        + " ms from the disk; check the disk of election.data-dir, and if it is only slow, use a"
        + " faster one or raise election.timeout.min";
  }

  /**
   * From now on a write may take this long, or {@code timeout.min} if that is longer. A write in
   * progress keeps the time that it had, so its deadline never moves into the past (rule S3).
   */
  void waitAtLeast(long nanos) {
    patienceNanos = Math.max(underWay == null ? answerWithinNanos : patienceNanos, nanos);
  }

  void giveUpWaiting() {
    trouble = lateness();
    if (purpose != Purpose.TEST) {
      failure = trouble;
    }
  }

  /** When this has to be looked at again. */
  long deadlineNanos(boolean leads) {
    if (underWay == null) {
      return nextWriteAtNanos(leads);
    }
    return isAwaited() ? startedAtNanos + patienceNanos : Long.MAX_VALUE;
  }
}
