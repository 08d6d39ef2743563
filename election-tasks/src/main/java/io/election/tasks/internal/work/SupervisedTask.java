package io.election.tasks.internal.work;

import io.election.api.LeaderTask;
import io.election.api.LeaderTask.OnFailure;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * One task of the leader: at most one run of it at a time, and none again in a leadership in which
 * it returned. One that fails is run again, each time after twice the pause. Used by the watch's
 * thread alone, but for {@link #withdraw}, {@link #isMissing}, {@link #hasReturned} and {@link
 * #runUpTo}.
 */
final class SupervisedTask {

  static final Duration FIRST_PAUSE = Duration.ofSeconds(1);
  static final Duration LONGEST_PAUSE = Duration.ofMinutes(1);

  /** A run may hold up the next one for so long before that is reported. */
  static final Duration PATIENCE = Duration.ofSeconds(1);

  private static final long NEVER = Watch.ON_NEWS;

  private final LeaderTask task;
  private final OnFailure onFailure;
  private final TaskRun.Starter starter;
  private final Runnable resign;
  private volatile @Nullable TaskRun run;
  private long startedAtNanos;
  private long reportAtNanos;

  // When the next run may begin in the term of the last one.
  private long lastTerm = -1;
  private long againAtNanos;
  private long pauseNanos = FIRST_PAUSE.toNanos();

  /** A task that resigns begins a new term by each failure, so its pause lasts across terms. */
  private boolean pausesInEveryTerm;

  private boolean wasInterrupted;

  /** The last term in which a restart after an interrupt was logged. */
  private long reportedTerm = -1;

  private volatile boolean hasReturned;
  private volatile boolean missing;
  private volatile boolean withdrawn;

  /**
   * @param resign gives this node's leadership up
   */
  SupervisedTask(LeaderTask task, OnFailure onFailure, TaskRun.Starter starter, Runnable resign) {
    this.task = task;
    this.onFailure = onFailure;
    this.starter = starter;
    this.resign = resign;
  }

  /** It is not wanted any more. */
  void withdraw() {
    withdrawn = true;
  }

  /**
   * Starts or interrupts it, as is due.
   *
   * @param term the term of the leadership that there is
   * @param mayRun whether its lease lasts long enough
   * @return when it needs the next look, if nothing happens before
   */
  long supervise(long term, boolean mayRun, long nowNanos) {
    boolean wanted = mayRun && !withdrawn;
    TaskRun present = run;
    if (present != null && !present.hasEnded()) {
      return superviseRun(present, term, wanted, nowNanos);
    }
    if (present != null) {
      run = null;
      ended(present, nowNanos);
    }
    boolean beginsAnew = term != lastTerm && !pausesInEveryTerm;
    if (wanted && (beginsAnew || nowNanos >= againAtNanos)) {
      if (beginsAnew) {
        pauseNanos = FIRST_PAUSE.toNanos();
      }
      missing = false;
      startedAtNanos = nowNanos;
      reportAtNanos = NEVER;
      hasReturned = false;
      TaskRun next = start(term, nowNanos);
      run = next;
      if (wasInterrupted && term == lastTerm && term != reportedTerm) {
        reportedTerm = term;
        next.reportRestart();
      }
      return NEVER;
    }
    missing = wanted && againAtNanos != NEVER;
    return wanted ? againAtNanos : NEVER;
  }

  private TaskRun start(long term, long nowNanos) {
    try {
      return starter.start(task, term);
    } catch (LinkageError unloadable) {
      lastTerm = term;
      failed(true, nowNanos);
      throw unloadable;
    }
  }

  private long superviseRun(TaskRun present, long term, boolean wanted, long nowNanos) {
    if (!wanted || present.term() != term) {
      present.interrupt();
    }
    boolean holdsUpTheNext = wanted && present.wasInterrupted();
    if (!holdsUpTheNext) {
      missing = false;
      reportAtNanos = NEVER;
    } else if (!missing && reportAtNanos == NEVER) {
      reportAtNanos = nowNanos + PATIENCE.toNanos();
    } else if (nowNanos >= reportAtNanos) {
      missing = true;
      reportAtNanos = NEVER;
      present.reportThatItGoesOn();
    }
    return reportAtNanos;
  }

  private void ended(TaskRun last, long nowNanos) {
    lastTerm = last.term();
    pausesInEveryTerm = false;
    wasInterrupted = last.wasInterrupted();
    if (wasInterrupted) {
      againAtNanos = nowNanos;
    } else if (last.hasFailed()) {
      failed(onFailure == OnFailure.RESIGN, nowNanos);
    } else {
      againAtNanos = NEVER;
      hasReturned = true;
    }
  }

  private void failed(boolean resigns, long nowNanos) {
    if (nowNanos - startedAtNanos >= LONGEST_PAUSE.toNanos()) {
      pauseNanos = FIRST_PAUSE.toNanos();
    }
    againAtNanos = nowNanos + pauseNanos;
    pauseNanos = Math.min(2 * pauseNanos, LONGEST_PAUSE.toNanos());
    if (resigns) {
      pausesInEveryTerm = true;
      resign.run();
    }
  }

  /** Whether this node leads without it, since it failed or an earlier run does not end. */
  boolean isMissing() {
    return missing;
  }

  boolean hasReturned() {
    return hasReturned;
  }

  /** Its run of this term or an earlier one; null if none goes on. */
  @Nullable TaskRun runUpTo(long term) {
    TaskRun present = run;
    return present != null && present.term() <= term && !present.hasEnded() ? present : null;
  }

  /** Whether it is withdrawn and no run is left. */
  boolean isGone() {
    return withdrawn && run == null;
  }
}
