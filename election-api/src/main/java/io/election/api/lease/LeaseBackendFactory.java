package io.election.api.lease;

import java.time.Duration;
import java.util.function.LongSupplier;

/**
 * Opens a {@link LeaseBackend} that finds its settings by itself, in any framework. An engine
 * brings it as a bean or lists it for {@link java.util.ServiceLoader}, and is chosen by its name in
 * {@code election.engine}.
 */
public interface LeaseBackendFactory {

  /** The name of the engine, like {@code jdbc}. */
  String name();

  /**
   * Opens it. The server need not answer yet.
   *
   * @param clock nanoseconds of the clock by which leases are counted
   * @param ttl that will be asked for
   * @throws IllegalArgumentException if a setting is missing or cannot be used; the message is one
   *     line that names it and says what to write
   */
  LeaseBackend open(LongSupplier clock, Duration ttl);
}
