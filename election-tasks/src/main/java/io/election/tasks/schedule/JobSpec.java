package io.election.tasks.schedule;

import io.election.api.internal.Digests;
import io.election.api.lease.JobRecord;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.HexFormat;

/**
 * A job as one replica declares it.
 *
 * @param catchUp the greatest age at which a missed firing still runs
 * @param retries how often an abandoned firing is repeated
 * @param mayOverlap whether runs may overlap within one replica
 * @param firesOnDemand whether the framework can begin a run at any time
 */
public record JobSpec(
    String id,
    JobSchedule schedule,
    Duration catchUp,
    int retries,
    boolean mayOverlap,
    boolean firesOnDemand) {

  /** The window of a job whose missed firing runs at any age. */
  public static final Duration ALWAYS = ChronoUnit.FOREVER.getDuration();

  private static final int HASH_BYTES = 8;

  /** Makes the id fit into a record. */
  public JobSpec {
    id = storableKey(id);
  }

  boolean isFrequent() {
    return schedule instanceof JobSchedule.Interval interval && interval.isFrequent();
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

  private static String shorten(String text, int length) {
    return text.substring(0, Math.min(text.length(), length))
        .replaceAll("[\\p{Cc}\\p{Cs}]", " ")
        .strip();
  }
}
