package io.election.framework.jobs;

import io.election.api.DurationFormat;
import io.election.api.JobOptions;
import io.election.framework.calls.NameTemplate;
import io.election.member.keys.StartRefusedException;
import io.election.tasks.schedule.JobSchedule;
import io.election.tasks.schedule.JobSpec;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Reads the {@link JobOptions} of a guarded method. */
public final class JobDeclaration {

  static final String NO_TIMEOUT_WITH_OVERLAP =
      "runs that overlap share one lease, so they cannot have a timeout; remove one of the two";

  private static final int MOST_RETRIES = 100;
  private static final Duration LONGEST_TIME = Duration.ofDays(365);

  private JobDeclaration() {}

  /**
   * Describes one schedule, for a timer that can fire on demand.
   *
   * @param qualifier tells several schedules or beans of one method apart. It is empty for the
   *     first, and the same on all replicas
   * @param keys the application's configuration, for expressions
   * @throws StartRefusedException if an option is wrong
   */
  public static JobSpec of(
      String method,
      String election,
      String qualifier,
      JobSchedule schedule,
      @Nullable JobOptions options,
      Function<String, Optional<String>> keys) {

    if (options == null) {
      return new JobSpec(
          method, election, method, qualifier, schedule, JobSpec.USUAL_CATCH_UP, 0, false, true);
    }
    try {
      String id = NameTemplate.expandText(options.id(), keys).strip();
      retryDelay(options, keys);
      Duration catchUp = window(NameTemplate.expandText(options.catchUp(), keys).strip());
      return new JobSpec(
          method,
          election,
          id.isEmpty() ? method : id,
          qualifier,
          schedule,
          catchUp,
          retries(options.retries()),
          options.overlap(),
          true,
          options.runOnLeadership(),
          time("timeout", options.timeout(), keys)
              .map(limit -> timeout(limit, options.overlap()))
              .orElse(Duration.ZERO));
    } catch (IllegalArgumentException wrong) {
      throw new StartRefusedException(
          wrong, "@JobOptions on %s cannot be used: %s", method, wrong.getMessage());
    }
  }

  /** Returns the delay of options that {@link #of} has accepted; zero if there is none. */
  public static Duration retryDelay(
      @Nullable JobOptions options, Function<String, Optional<String>> keys) {
    return options == null
        ? Duration.ZERO
        : time("retryDelay", options.retryDelay(), keys)
            .map(delay -> retryDelay(delay, options.retries()))
            .orElse(Duration.ZERO);
  }

  private static Optional<Duration> time(
      String option, String written, Function<String, Optional<String>> keys) {
    String text = NameTemplate.expandText(written, keys).strip();
    try {
      return text.isEmpty() ? Optional.empty() : Optional.of(DurationFormat.parseAnyLength(text));
    } catch (IllegalArgumentException wrong) {
      throw new IllegalArgumentException(
          option + " = '" + text + "' is no duration like 30s, 5m or 1h", wrong);
    }
  }

  private static void checkRange(String option, Duration time) {
    if (time.compareTo(Duration.ofMillis(1)) < 0 || time.compareTo(LONGEST_TIME) > 0) {
      throw new IllegalArgumentException(option + " = " + time + " is not from 1 ms to 365 days");
    }
  }

  /** Returns the limit in the precision of a record. */
  static Duration timeout(Duration limit, boolean overlap) {
    checkRange("timeout", limit);
    if (overlap) {
      throw new IllegalArgumentException(NO_TIMEOUT_WITH_OVERLAP);
    }
    return limit.truncatedTo(ChronoUnit.MILLIS);
  }

  static Duration retryDelay(Duration delay, int retries) {
    checkRange("retryDelay", delay);
    if (retries == 0) {
      throw new IllegalArgumentException("retryDelay repeats nothing, since retries is 0");
    }
    return delay;
  }

  /** Returns the line that refuses options on a method that is no job. */
  public static String misplaced(String method) {
    return "@JobOptions on "
        + method
        + " cannot be used: the method must be scheduled and @LeaderOnly";
  }

  static int retries(int retries) {
    if (retries < 0 || retries > MOST_RETRIES) {
      throw new IllegalArgumentException(
          "retries = " + retries + " is not from 0 to " + MOST_RETRIES);
    }
    return retries;
  }

  private static Duration window(String text) {
    try {
      return switch (text.toLowerCase(Locale.ROOT)) {
        case "none" -> Duration.ZERO;
        case "always" -> JobSpec.ALWAYS;
        default -> DurationFormat.parseAnyLength(text);
      };
    } catch (IllegalArgumentException wrong) {
      throw new IllegalArgumentException(
          "catchUp = '"
              + text
              + "' is no window; write none, always, or a duration like 90m, 48h or 7d",
          wrong);
    }
  }
}
