package io.election.api.lease;

import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Objects;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * A run, a miss or an operator's action in the history of a job. The constructor cuts times to
 * milliseconds and texts to {@link JobRecord#LONGEST_TEXT} characters, and turns control characters
 * into blanks.
 *
 * @param time when the latest run began, the miss was noticed, or the action was done
 * @param firstDue the first due time that it stands for; null for an action
 * @param due the last such time
 * @param count the number of missed firings or of successes that are summed up; otherwise 1
 * @param replica the one that ran the job, noticed the miss, or received the action
 * @param attempt 1 or more for a run; otherwise 0
 * @param duration the mean of its runs; null if no run was seen to end
 * @param detail the exception with its root cause, the application's first frames and the trace id,
 *     or the cause of a miss or an abandonment; otherwise empty. It begins like {@code skipped 9
 *     firings} if those fell due during the run
 * @param login the operator of an action; empty if unknown
 */
public record JobHistoryEvent(
    Kind kind,
    Instant time,
    @Nullable Instant firstDue,
    @Nullable Instant due,
    int count,
    String replica,
    int attempt,
    @Nullable Duration duration,
    String detail,
    String login) {

  private static final Pattern UNSTORABLE = Pattern.compile("[\\p{Cc}\\p{Cs}]");

  /** The kinds of event. A later version may add more. */
  public enum Kind {
    /** A run returned. */
    SUCCEEDED,
    /** A run threw. */
    FAILED,
    /** A run lost its lease, or an operator ended it. */
    ABANDONED,
    /** Firings will never run. */
    MISSED,
    /** An operator paused the job. */
    PAUSED,
    /** An operator resumed the job. */
    RESUMED,
    /** An operator asked for a run. */
    RUN_REQUESTED,
    /** An operator abandoned the present run. */
    ABANDON_REQUESTED,
    /** An operator marked the job as removed. */
    FORGOTTEN;

    /** Returns whether it is a failure, an abandoned run or a miss. */
    public boolean isTrouble() {
      return this == FAILED || this == ABANDONED || this == MISSED;
    }

    /** Returns whether an operator caused it. */
    public boolean isAction() {
      return this != SUCCEEDED && !isTrouble();
    }
  }

  /** Makes the values fit into every store. */
  public JobHistoryEvent {
    time = time.truncatedTo(ChronoUnit.MILLIS);
    firstDue = firstDue == null ? null : firstDue.truncatedTo(ChronoUnit.MILLIS);
    due = due == null ? null : due.truncatedTo(ChronoUnit.MILLIS);
    duration = duration == null ? null : duration.truncatedTo(ChronoUnit.MILLIS);
    replica = storable(replica);
    detail = storable(detail);
    login = storable(login);
  }

  private static String storable(String text) {
    return text.isEmpty()
        ? text
        : UNSTORABLE
            .matcher(text.substring(0, Math.min(text.length(), JobRecord.LONGEST_TEXT)))
            .replaceAll(" ");
  }

  /** Returns an operator's action. */
  public static JobHistoryEvent ofAction(Kind kind, Instant time, String replica, String login) {
    return new JobHistoryEvent(kind, time, null, null, 1, replica, 0, null, "", login);
  }

  /** Returns this event with another replica. */
  public JobHistoryEvent withReplica(String name) {
    return new JobHistoryEvent(
        kind, time, firstDue, due, count, name, attempt, duration, detail, login);
  }

  /**
   * Returns whether both report the same thing: a write may be repeated, two replicas may report
   * one loss, and a sum of successes grows.
   */
  public boolean replaces(JobHistoryEvent earlier) {
    return kind.isAction()
        ? equals(earlier)
        : kind == earlier.kind
            && attempt == earlier.attempt
            && Objects.equals(firstDue, earlier.firstDue)
            && (kind == Kind.MISSED || replica.equals(earlier.replica));
  }
}
