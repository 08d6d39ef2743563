package io.election.quarkus.runtime;

import io.election.quarkus.KeyValues;
import io.election.quarkus.StartRefused;
import java.util.Locale;
import org.eclipse.microprofile.config.Config;

/** The values of {@code election.await-scheduled-methods} (rule O10). */
enum AwaitedMethods {
  /** A stop waits before its observers, for the methods that have ever asked for a lock. */
  LOCKING,

  /** A stop waits after its observers, for all methods, and grants them locks until then. */
  ALL;

  /** Reads the key, and refuses any other value. */
  static AwaitedMethods of(Config config) {
    return StartRefused.translate(
        () ->
            KeyValues.unchecked(config)
                .value("election.await-scheduled-methods", AwaitedMethods::parse));
  }

  private static AwaitedMethods parse(String text) {
    return switch (text.toLowerCase(Locale.ROOT)) {
      case "locking" -> LOCKING;
      case "all" -> ALL;
      default -> throw new IllegalArgumentException("write locking or all");
    };
  }
}
