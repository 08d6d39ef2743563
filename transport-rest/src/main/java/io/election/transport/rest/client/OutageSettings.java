package io.election.transport.rest.client;

import io.election.api.DurationFormat;
import java.time.Duration;
import java.util.Optional;
import org.eclipse.microprofile.config.Config;

/**
 * The keys {@code election.circuit-breaker.*}.
 *
 * @param threshold how long a peer must refuse every connection before the breaker opens
 * @param delay how long the breaker stays open; zero holds back every second heartbeat
 */
record OutageSettings(Duration threshold, Duration delay) {

  static final OutageSettings DEFAULT = new OutageSettings(Duration.ofSeconds(5), Duration.ZERO);

  /**
   * Reads the keys. An empty value stands for the default.
   *
   * @throws IllegalArgumentException if a value is no duration
   */
  static OutageSettings read(Config config) {
    return new OutageSettings(
        duration(config, "election.circuit-breaker.threshold").orElse(DEFAULT.threshold()),
        duration(config, "election.circuit-breaker.delay").orElse(DEFAULT.delay()));
  }

  private static Optional<Duration> duration(Config config, String key) {
    String written = config.getOptionalValue(key, String.class).orElse("");
    try {
      return written.isBlank()
          ? Optional.empty()
          : Optional.of(DurationFormat.parse(written.strip()));
    } catch (IllegalArgumentException unusable) {
      throw new IllegalArgumentException(
          key + "='" + written + "' cannot be used: " + unusable.getMessage(), unusable);
    }
  }
}
