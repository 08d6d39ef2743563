package io.election.node;

import io.micrometer.core.instrument.config.MeterFilter;
import jakarta.enterprise.inject.Produces;
import jakarta.inject.Singleton;

/** Removes the meters of libraries that are wrong in a node. */
@Singleton
class LibraryMeters {

  /**
   * Quarkus registers this gauge for each of two groups of event loops, without a label that tells
   * them apart. Micrometer would warn at each start, and count only the first group.
   */
  @Produces
  @Singleton
  MeterFilter withoutNettyWorkers() {
    return MeterFilter.deny(id -> id.getName().equals("netty.eventexecutor.workers"));
  }
}
