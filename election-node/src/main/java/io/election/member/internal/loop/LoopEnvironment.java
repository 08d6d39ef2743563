package io.election.member.internal.loop;

import io.election.api.log.QueuedLogger;
import java.util.function.LongSupplier;

/**
 * The parts of an {@link ElectionLoop} that a test replaces.
 *
 * @param name ends the names of its threads
 * @param clock monotonic, in nanoseconds
 */
public record LoopEnvironment(String name, LongSupplier clock, System.Logger log) {

  public static LoopEnvironment of(int nodeId, LongSupplier clock) {
    return new LoopEnvironment(String.valueOf(nodeId), clock, QueuedLogger.create());
  }
}
