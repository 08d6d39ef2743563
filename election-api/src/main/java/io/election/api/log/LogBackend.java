package io.election.api.log;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/** The application's log, to which a line is written with the time at which it was logged. */
final class LogBackend {

  private static final Duration NOTABLE_DELAY = Duration.ofSeconds(1);

  private final Logger logger;
  private final boolean isOfJdk;
  private final boolean takesRecords;

  LogBackend(String name) {
    logger = System.getLogger(name);
    String type = logger.getClass().getName();
    // A program with node.jar on its class path reaches the JDK's log through that jar's finder.
    isOfJdk =
        type.startsWith("sun.util.logging.")
            || type.startsWith("io.election.node.NodeLoggerFinder$");
    takesRecords = isOfJdk || type.startsWith("org.jboss.logmanager.");
    rememberOutput();
  }

  private void rememberOutput() {
    if (isOfJdk) {
      JavaUtilLog.rememberOutput(logger.getName());
    }
  }

  boolean isLoggable(Level level) {
    return logger.isLoggable(level);
  }

  /** May block. */
  void write(Instant time, Level level, String message, @Nullable Throwable thrown) {
    if (takesRecords) {
      rememberOutput();
      JavaUtilLog.write(logger.getName(), time, level, message, thrown);
    } else {
      // System.Logger takes no time, so a late line carries it in its text.
      boolean isLate = time.plus(NOTABLE_DELAY).isBefore(Instant.now());
      logger.log(level, isLate ? message + " (logged at " + time + ")" : message, thrown);
    }
  }
}
