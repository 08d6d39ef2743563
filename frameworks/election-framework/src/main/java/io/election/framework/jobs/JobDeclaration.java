package io.election.framework.jobs;

import io.election.api.DurationFormat;
import io.election.api.JobOptions;
import io.election.framework.calls.NameTemplate;
import io.election.member.keys.StartRefusedException;
import io.election.tasks.schedule.JobSchedule;
import io.election.tasks.schedule.JobSpec;
import java.time.Duration;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Reads the {@link JobOptions} of a guarded method. */
public final class JobDeclaration {

  private static final int MOST_RETRIES = 100;
  private static final Duration LONGEST_RETRY_DELAY = Duration.ofDays(365);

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
          options.runOnLeadership());
    } catch (IllegalArgumentException wrong) {
      throw new StartRefusedException(
          wrong, "@JobOptions on %s cannot be used: %s", method, wrong.getMessage());
    }
  }

  /** Returns the delay of options that {@link #of} has accepted; zero if there is none. */
  public static Duration retryDelay(
      @Nullable JobOptions options, Function<String, Optional<String>> keys) {
    String text =
        options == null ? "" : NameTemplate.expandText(options.retryDelay(), keys).strip();
    if (options == null || text.isEmpty()) {
      return Duration.ZERO;
    }
    Duration delay;
    try {
      delay = DurationFormat.parseAnyLength(text);
    } catch (IllegalArgumentException wrong) {
      throw new IllegalArgumentException(
          "retryDelay = '" + text + "' is no duration like 30s, 5m or 1h", wrong);
    }
    return retryDelay(delay, options.retries());
  }

  static Duration retryDelay(Duration delay, int retries) {
    if (delay.compareTo(Duration.ofMillis(1)) < 0 || delay.compareTo(LONGEST_RETRY_DELAY) > 0) {
      throw new IllegalArgumentException("retryDelay = " + delay + " is not from 1 ms to 365 days");
    } else if (retries == 0) {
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
