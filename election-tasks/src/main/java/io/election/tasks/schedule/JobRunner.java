package io.election.tasks.schedule;

import java.time.Duration;
import java.util.function.Supplier;

/**
 * A replica, as far as its jobs depend on it.
 *
 * @param ttl the shortest ttl of a run
 * @param runIds returns a text that no replica has used before
 */
public record JobRunner(String name, Duration ttl, double maxClockDrift, Supplier<String> runIds) {

  /** The longest ttl of a run, unless the replica's own is longer (rule J9). */
  public static final Duration LONGEST_TTL = Duration.ofMinutes(1);

  /** Makes the name fit into a record. */
  public JobRunner {
    name = JobSpec.storable(name);
  }

  /** Returns how often a record is read while its job runs or is due. */
  public Duration pollInterval() {
    return Duration.ofMillis(Math.min(ttl.toMillis() / 5, 1000));
  }

  /** A run survives one failed renewal. */
  Duration renewalInterval() {
    return Duration.ofMillis(ttl.toMillis() / 3);
  }
}
