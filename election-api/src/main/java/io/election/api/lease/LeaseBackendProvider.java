package io.election.api.lease;

import java.time.Duration;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.LongSupplier;

/**
 * Opens a {@link LeaseBackend} with the keys and resources of an application, in any framework. An
 * engine lists it for {@link java.util.ServiceLoader} or brings it as a bean, and is chosen by its
 * name in {@code election.engine}.
 */
public interface LeaseBackendProvider {

  /** Returns the name of the engine, like {@code jdbc}. */
  String name();

  /**
   * Opens it. The server need not answer yet.
   *
   * @param keys looks up a key such as {@code election.jdbc.table}
   * @param clock nanoseconds of the clock by which leases are counted
   * @param ttl that will be asked for
   * @throws IllegalArgumentException if a setting is missing or cannot be used; the message is one
   *     line that names it and says what to write
   */
  LeaseBackend open(
      Function<String, Optional<String>> keys,
      ApplicationResources resources,
      LongSupplier clock,
      Duration ttl);

  /**
   * Makes all checks of {@link #open}, and opens nothing. A new engine need not implement it: the
   * frameworks apply its result at once.
   *
   * @return a function that takes the clock and the ttl, refuses only a server that can never work,
   *     and returns a backend that accepts a floor for tokens; empty, by default, if only {@link
   *     #open} can check
   * @throws IllegalArgumentException as {@link #open} does
   */
  default Optional<BiFunction<LongSupplier, Duration, LeaseBackend>> prepare(
      Function<String, Optional<String>> keys, ApplicationResources resources) {
    return Optional.empty();
  }
}
