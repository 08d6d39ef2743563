package io.election.member.metrics;

import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/** Shows the meters of scheduled jobs. The job is the value of the tag {@code method}. */
public interface JobMetrics {

  /** Shows how many firings of a job will never run. */
  void showMissedFirings(String job, LongSupplier missed);

  /** Shows how many of the jobs with this tag are overdue or cannot run. */
  default void showOverdueJobs(String job, LongSupplier overdue) {}

  /** Shows the results of a job's runs. */
  default void showRuns(String job, Runs runs) {}

  /** Returns the timer for the time from a firing's due time to the beginning of its run. */
  default Consumer<Duration> showLateness(String job) {
    return time -> {};
  }

  /** Returns the timer for the length of a job's runs. */
  default Consumer<Duration> showDuration(String job) {
    return time -> {};
  }

  /** Removes the meters of a job that was cancelled. */
  default void hideJob(String job) {}

  /** The figures of one job, from memory. */
  interface Runs {
    /** Returns how many runs have thrown on this replica. */
    long failed();

    /** Returns how many runs this replica has abandoned, or has lost to an operator. */
    long abandoned();

    /**
     * Returns how many firings were skipped, because they fell due during a run.
     *
     * @since 3.0
     */
    default long skipped() {
      return 0;
    }

    /**
     * Returns how long the oldest present run on this replica has lasted; zero if there is none.
     *
     * @since 3.0
     */
    default Duration oldestRun() {
      return Duration.ZERO;
    }

    /** Returns when the latest successful run ended, on any replica. */
    Optional<Instant> lastSuccess();

    /** Returns whether an operator has paused the job. */
    boolean isPaused();

    /** Returns how many jobs are paused, if these figures stand for many. */
    default long pausedJobs() {
      return isPaused() ? 1 : 0;
    }
  }
}
