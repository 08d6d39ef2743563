package io.election.tasks.schedule;

import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Says when a job is due. */
public sealed interface JobSchedule {

  /** Describes the schedule and its zone in the record. Another text means another schedule. */
  String text();

  /** Returns by how much the framework may delay a firing on purpose. */
  default Duration maxDelay() {
    return Duration.ZERO;
  }

  /**
   * Times of day, computed by the framework's own classes.
   *
   * @param next returns the first firing after an instant; it must not block
   * @param owedFrom the first firing of a job that is declared only when it fires; a new record
   *     owes it
   */
  record Cron(
      String text, Function<Instant, Optional<Instant>> next, Instant owedFrom, Duration maxDelay)
      implements JobSchedule {

    /** Makes a schedule whose firings are not delayed. */
    public Cron(String text, Function<Instant, Optional<Instant>> next, Instant owedFrom) {
      this(text, next, owedFrom, Duration.ZERO);
    }

    /** Makes the schedule of a job that is declared before it fires. */
    public Cron(String text, Function<Instant, Optional<Instant>> next) {
      this(text, next, Instant.MAX);
    }

    @Nullable Instant after(Instant time) {
      return next.apply(time).map(due -> due.truncatedTo(ChronoUnit.MILLIS)).orElse(null);
    }

    /** Returns the latest firing up to a limit, by bisection: a year may have millions. */
    public Instant latest(Instant first, Instant limit) {
      Instant latest = first;
      Instant upper = limit;
      for (Instant probe = first; latest.isBefore(upper); ) {
        Instant following = after(probe);
        if (following != null && following.isAfter(probe) && !following.isAfter(limit)) {
          latest = following;
        } else {
          upper = probe;
        }
        probe = latest.plusMillis(Duration.between(latest, upper).toMillis() / 2);
      }
      return latest;
    }
  }

  /**
   * A fixed rate, or a fixed delay after the end of each run (rule J8).
   *
   * @param initialDelay counts from the start of the replica
   */
  record Interval(Duration period, boolean countsFromEnd, Duration initialDelay, Duration maxDelay)
      implements JobSchedule {

    /** Makes a schedule whose firings are not delayed. */
    public Interval(Duration period, boolean countsFromEnd, Duration initialDelay) {
      this(period, countsFromEnd, initialDelay, Duration.ZERO);
    }

    @Override
    public String text() {
      return (countsFromEnd ? "fixed delay " : "fixed rate ") + period;
    }

    /** Such a job follows the framework's timer, and holds one claim across its firings. */
    public boolean isFrequent() {
      return period.compareTo(Duration.ofSeconds(1)) < 0;
    }

    Instant after(Instant time) {
      return time.plusMillis(TimeUnit.NANOSECONDS.toMillis(TimeUnit.NANOSECONDS.convert(period)));
    }
  }

  /** Each firing states its due time, on which all replicas agree. */
  record Stated(String text) implements JobSchedule {
    /** The schedule of each job of {@code Elections.runOnce}. */
    public static final Stated RUN_ONCE = new Stated("runOnce");
  }

  /**
   * Each replica has firings of its own, which rules J1 to J3 decide. Only the runs are recorded.
   *
   * @param firesOnce true for a job with only an initial delay, and false for a custom trigger
   */
  record Local(boolean firesOnce) implements JobSchedule {

    @Override
    public String text() {
      return firesOnce ? "once after a start" : "custom trigger";
    }
  }
}
