package io.election.api.log;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.time.Instant;
import java.util.logging.LogRecord;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The application's log, to which a line is written with the time at which it was logged. */
final class LogBackend {

  private static final Duration NOTABLE_DELAY = Duration.ofSeconds(1);

  private final Logger logger;
  private final boolean takesRecords;

  LogBackend(String name) {
    logger = System.getLogger(name);
    takesRecords =
        Stream.of("sun.util.logging.", "org.jboss.logmanager.")
            .anyMatch(logger.getClass().getName()::startsWith);
  }

  boolean isLoggable(Level level) {
    return logger.isLoggable(level);
  }

  /** May block. */
  void write(Instant time, Level level, String message, @Nullable Throwable thrown) {
    if (takesRecords) {
      Records.write(logger.getName(), time, level, message, thrown);
    } else {
      // System.Logger takes no time, so a late line carries it in its text.
      boolean isLate = time.plus(NOTABLE_DELAY).isBefore(Instant.now());
      logger.log(level, isLate ? message + " (logged at " + time + ")" : message, thrown);
    }
  }

  /** A class of its own, since a runtime may lack the module {@code java.logging}. */
  private static final class Records {

    private Records() {}

    static void write(
        String name, Instant time, Level level, String message, @Nullable Throwable thrown) {
      LogRecord line = new LogRecord(levelOf(level), message);
      line.setInstant(time);
      line.setLoggerName(name);
      line.setSourceClassName(name);
      line.setThrown(thrown);
      java.util.logging.Logger.getLogger(name).log(line);
    }

    /** JBoss LogManager registers its own levels under the names of {@link Level}. */
    private static java.util.logging.Level levelOf(Level level) {
      try {
        return java.util.logging.Level.parse(level == Level.WARNING ? "WARN" : level.name());
      } catch (IllegalArgumentException unknownName) {
        return java.util.logging.Level.parse(String.valueOf(level.getSeverity()));
      }
    }
  }
}
