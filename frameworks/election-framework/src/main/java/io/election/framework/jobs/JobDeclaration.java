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

/**
 * One schedule of a guarded method, with its options.
 *
 * @param method {@code class#method}, for the log and the metrics
 * @param election the expanded name; empty for the default election
 * @param id names the job within its election
 */
public record JobDeclaration(
    String method,
    String election,
    String id,
    JobSchedule schedule,
    Duration catchUp,
    int retries,
    boolean mayOverlap) {

  private static final int MOST_RETRIES = 100;

  /**
   * Reads the options of a method.
   *
   * @param qualifier tells several schedules or beans of one method apart. It is empty for the
   *     first, and the same on all replicas
   * @param keys the application's configuration, for expressions
   * @throws StartRefusedException if an option is wrong
   */
  public static JobDeclaration of(
      String method,
      String election,
      String qualifier,
      JobSchedule schedule,
      @Nullable JobOptions options,
      Function<String, Optional<String>> keys) {
    String suffix = qualifier.isEmpty() ? "" : "/" + qualifier;
    if (options == null) {
      return new JobDeclaration(
          method, election, method + suffix, schedule, Duration.ofMinutes(10), 0, false);
    }
    try {
      String id = NameTemplate.expandText(options.id(), keys).strip();
      Duration catchUp = window(NameTemplate.expandText(options.catchUp(), keys).strip());
      if (options.retries() < 0 || options.retries() > MOST_RETRIES) {
        throw new IllegalArgumentException(
            "retries = " + options.retries() + " is not from 0 to " + MOST_RETRIES);
      }
      return new JobDeclaration(
          method,
          election,
          (id.isEmpty() ? method : id) + suffix,
          schedule,
          catchUp,
          options.retries(),
          options.overlap());
    } catch (IllegalArgumentException wrong) {
      throw new StartRefusedException(
          wrong, "@JobOptions on %s cannot be used: %s", method, wrong.getMessage());
    }
  }

  /** Returns the line that refuses options on a method that is no job. */
  public static String misplaced(String method) {
    return "@JobOptions on "
        + method
        + " cannot be used: the method must be scheduled and @LeaderOnly";
  }

  private static Duration window(String text) {
    try {
      return switch (text.toLowerCase(Locale.ROOT)) {
        case "none" -> Duration.ZERO;
        case "always" -> JobSpec.ALWAYS;
        // A monthly job may want more than the single day that the keys allow.
        default ->
            text.matches("[0-9]{1,5}d") ? Duration.parse("P" + text) : DurationFormat.parse(text);
      };
    } catch (IllegalArgumentException wrong) {
      throw new IllegalArgumentException(
          "catchUp = '"
              + text
              + "' is no window; write none, always, a duration up to 24h, or days like 7d",
          wrong);
    }
  }

  /** Returns this declaration for a job whose framework annotation asks for overlapping runs. */
  public JobDeclaration overlapping() {
    return new JobDeclaration(method, election, id, schedule, catchUp, retries, true);
  }

  JobSpec toSpec(String electionName, boolean firesOnDemand) {
    return new JobSpec(
        electionName + "/" + id, schedule, catchUp, retries, mayOverlap, firesOnDemand);
  }
}
