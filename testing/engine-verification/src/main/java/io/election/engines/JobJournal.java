package io.election.engines;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/**
 * Judges the firings of a cron job by the runs that the job itself has printed. All times are
 * milliseconds of the epoch.
 */
public final class JobJournal {

  public static final long PERIOD_MILLIS = 2_000;

  /**
   * One run.
   *
   * @param due its own firing; zero for a retry that was not told which firing it repeats
   * @param coversFrom with {@code coversUntil}, bounds the firings that its scheduler merged into
   *     it
   * @param until when it or its process ended; else the largest value
   */
  public record Run(
      long due,
      long coversFrom,
      long coversUntil,
      long began,
      long until,
      boolean isComplete,
      boolean wasFrozen) {

    private boolean isWhole() {
      return isComplete && !wasFrozen;
    }

    private Run asRetryOf(Run earlier) {
      return new Run(earlier.due, earlier.due, coversUntil, began, until, isComplete, wasFrozen);
    }
  }

  /** Each firing has exactly one fate. */
  public enum Fate {
    /** It had a whole run of its own. */
    RAN,
    /** It had no run of its own, but a later one covered it. */
    MERGED,
    LOST,
    /** Its run was killed, interrupted or frozen, and no whole one followed. */
    CUT_SHORT,
    /** Its run was cut short, and a whole one followed. */
    RETRIED
  }

  /**
   * The result of one firing.
   *
   * @param isRepeated whether it ran to its end more than once, even after a freeze
   * @param isOverlapped whether another run began during one of its runs, even during a freeze
   * @param lateMillis the time until its first run began; for a lost firing, until any run began
   */
  public record Verdict(Fate fate, boolean isRepeated, boolean isOverlapped, long lateMillis) {}

  private final List<Run> runs = new ArrayList<>();

  JobJournal(List<Run> printed) {
    for (Run run : printed.stream().sorted(Comparator.comparingLong(Run::began)).toList()) {
      runs.add(run.due == 0 ? run.asRetryOf(runs.get(runs.size() - 1)) : run);
    }
  }

  /** Returns the runs in the order of their beginnings. */
  public List<Run> runs() {
    return List.copyOf(runs);
  }

  /** Returns the runs during which another one began. */
  List<Run> overlapped() {
    return IntStream.range(0, runs.size() - 1)
        .filter(index -> runs.get(index + 1).began < runs.get(index).until)
        .mapToObj(runs::get)
        .toList();
  }

  /** Returns the first due time after this time. */
  public static long firingAfter(long time) {
    return (time / PERIOD_MILLIS + 1) * PERIOD_MILLIS;
  }

  /** Judges the firings after one time and up to another. A later run must have begun. */
  public List<Verdict> judge(long after, long until) {
    List<Verdict> verdicts = new ArrayList<>();
    for (long due = firingAfter(after); due <= until; due += PERIOD_MILLIS) {
      verdicts.add(verdict(due));
    }
    return verdicts;
  }

  private Verdict verdict(long due) {
    List<Run> own = runs.stream().filter(run -> run.due == due).toList();
    if (own.isEmpty()) {
      Optional<Run> covering =
          first(run -> run.isWhole() && run.coversFrom <= due && due <= run.coversUntil);
      Run next = covering.or(() -> first(run -> run.began > due)).orElseThrow();
      return new Verdict(
          covering.isPresent() ? Fate.MERGED : Fate.LOST, false, false, next.began - due);
    }
    Fate afterCut = own.stream().anyMatch(Run::isWhole) ? Fate.RETRIED : Fate.CUT_SHORT;
    return new Verdict(
        own.get(0).isWhole() ? Fate.RAN : afterCut,
        own.stream().filter(Run::isComplete).count() > 1,
        overlapped().stream().anyMatch(own::contains),
        own.get(0).began - due);
  }

  private Optional<Run> first(Predicate<Run> condition) {
    return runs.stream().filter(condition).findFirst();
  }
}
