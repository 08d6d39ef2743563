package io.election.kubernetes;

import java.time.Duration;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalLong;

/** Notices an API server that is too slow for the ttl. Safe for use by any thread. */
final class SlowAnswers {

  /** The lease duration of Kubernetes' own controllers. */
  private static final long USUAL_TTL_SECONDS = 15;

  /** Taking a Lease and renewing it once takes up to four requests in a row. */
  private static final int ANSWERS_IN_TTL = 5;

  private final Duration ttl;
  private OptionalLong slowSinceNanos = OptionalLong.empty();
  private boolean hasWarned;

  SlowAnswers(Duration ttl) {
    this.ttl = ttl;
  }

  /**
   * Returns a warning the first time that all requests have been slow for a ttl. One that timed out
   * counts too, since a new connection takes several round trips.
   */
  synchronized Optional<String> ended(long sentNanos, long nowNanos) {
    Duration time = Duration.ofNanos(nowNanos - sentNanos);
    if (time.multipliedBy(ANSWERS_IN_TTL).compareTo(ttl) <= 0) {
      slowSinceNanos = OptionalLong.empty();
    } else if (slowSinceNanos.isEmpty()) {
      slowSinceNanos = OptionalLong.of(nowNanos);
    } else if (!hasWarned && sentNanos - slowSinceNanos.getAsLong() >= ttl.toNanos()) {
      hasWarned = true;
      return Optional.of(
          String.format(
              Locale.ROOT,
              "requests to Kubernetes take %d ms, which is too slow for a ttl of %d ms; unless it is down, set election.client.ttl=%ds or more",
              time.toMillis(),
              ttl.toMillis(),
              Math.max(USUAL_TTL_SECONDS, 2 * ttl.toSeconds())));
    }
    return Optional.empty();
  }
}
