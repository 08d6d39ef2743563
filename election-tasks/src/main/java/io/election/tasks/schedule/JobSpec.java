package io.election.tasks.schedule;

import io.election.api.internal.Digests;
import io.election.api.lease.JobRecord;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.HexFormat;
import java.util.Locale;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * One schedule of a guarded method with its options, as one replica declares it.
 *
 * @param method {@code class#method}, for the log and the metrics
 * @param election the expanded name; empty for the default election until the runtime names it, and
 *     for {@code runOnce}
 * @param name names the method within its election
 * @param qualifier tells several schedules or beans of the method apart; it may be empty
 * @param catchUp the greatest age at which a missed firing still runs
 * @param retries how often an abandoned firing is repeated
 * @param mayOverlap whether runs may overlap within one replica
 * @param firesOnDemand whether the framework can begin a run at any time
 * @param runsOnLeadership whether each leadership owes one run
 * @param timeout the time limit of each run (rule J29); zero if it has none
 */
public record JobSpec(
    String method,
    String election,
    String name,
    String qualifier,
    JobSchedule schedule,
    Duration catchUp,
    int retries,
    boolean mayOverlap,
    boolean firesOnDemand,
    boolean runsOnLeadership,
    Duration timeout) {

  /** The window of a job without options. */
  public static final Duration USUAL_CATCH_UP = Duration.ofMinutes(10);

  /** The window of a job whose missed firing runs at any age. */
  public static final Duration ALWAYS = ChronoUnit.FOREVER.getDuration();

  private static final int HASH_BYTES = 8;
  private static final Pattern UNSTORABLE = Pattern.compile("[\\p{Cc}\\p{Cs}]");

  /** Makes a job that only follows its schedule. */
  public JobSpec(
      String method,
      String election,
      String name,
      String qualifier,
      JobSchedule schedule,
      Duration catchUp,
      int retries,
      boolean mayOverlap,
      boolean firesOnDemand) {
    this(
        method,
        election,
        name,
        qualifier,
        schedule,
        catchUp,
        retries,
        mayOverlap,
        firesOnDemand,
        false,
        Duration.ZERO);
  }

  /** Returns the id of the record. */
  public String id() {
    return storableKey(election.isEmpty() ? qualifiedName() : election + "/" + qualifiedName());
  }

  /** Returns the id within the election. */
  public String qualifiedName() {
    return qualifier.isEmpty() ? name : name + "/" + qualifier;
  }

  String baseId() {
    return election.isEmpty() ? name : election + "/" + name;
  }

  String scheduleText() {
    return storableKey(schedule.text());
  }

  /** Returns this job with the name of the default election, if it has no other. */
  public JobSpec in(String defaultElection) {
    return election.isEmpty()
        ? new JobSpec(
            method,
            defaultElection,
            name,
            qualifier,
            schedule,
            catchUp,
            retries,
            mayOverlap,
            firesOnDemand,
            runsOnLeadership,
            timeout)
        : this;
  }

  /** Returns the id that the job would have in another election. */
  public String idIn(String other) {
    return storableKey(other + "/" + qualifiedName());
  }

  /** Returns this job for a timer that overlaps, or that cannot fire on demand. */
  public JobSpec withTimer(boolean overlaps, boolean onDemand) {
    return new JobSpec(
        method,
        election,
        name,
        qualifier,
        schedule,
        catchUp,
        retries,
        mayOverlap || overlaps,
        onDemand,
        runsOnLeadership,
        timeout);
  }

  /** Returns this job with other due times. */
  public JobSpec withSchedule(JobSchedule other) {
    return new JobSpec(
        method,
        election,
        name,
        qualifier,
        other,
        catchUp,
        retries,
        mayOverlap,
        firesOnDemand,
        runsOnLeadership,
        timeout);
  }

  /** Returns this job with another time limit. */
  public JobSpec withTimeout(Duration limit) {
    return new JobSpec(
        method,
        election,
        name,
        qualifier,
        schedule,
        catchUp,
        retries,
        mayOverlap,
        firesOnDemand,
        runsOnLeadership,
        limit);
  }

  /** Returns whether its runs have a time limit. */
  public boolean hasTimeout() {
    return !timeout.isZero();
  }

  /** J29: only its duration shows that a run has timed out, since 2.0 reads the error's text. */
  public boolean hasTimedOut(JobRecord.@Nullable Result result) {
    return hasTimeout()
        && result != null
        && Retries.isAbandoned(result)
        && result.duration().compareTo(timeout) >= 0;
  }

  /** Returns the cause that people read about a run that has timed out. */
  public String timeoutCause() {
    return "the run reached its time limit" + (hasTimeout() ? " of " + words(timeout) : "");
  }

  /** Returns a duration as in {@code 1h30m}. */
  public static String words(Duration time) {
    return time.toString().substring("PT".length()).toLowerCase(Locale.ROOT);
  }

  /** Appends a hash to a text that had to change, so that different texts stay different. */
  public static String storableKey(String text) {
    if (storable(text).equals(text)) {
      return text;
    }
    String hash =
        "~"
            + HexFormat.of()
                .formatHex(
                    Digests.sha256().digest(text.getBytes(StandardCharsets.UTF_8)), 0, HASH_BYTES);
    return shorten(text, JobRecord.LONGEST_TEXT - hash.length()) + hash;
  }

  static String storable(String text) {
    return shorten(text, JobRecord.LONGEST_TEXT);
  }

  static String shorten(String text, int length) {
    return UNSTORABLE
        .matcher(text.substring(0, Math.min(text.length(), length)))
        .replaceAll(" ")
        .strip();
  }
}
