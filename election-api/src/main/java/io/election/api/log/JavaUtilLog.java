package io.election.api.log;

import java.lang.System.Logger.Level;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.logging.Filter;
import java.util.logging.Handler;
import java.util.logging.LogRecord;
import java.util.logging.Logger;
import org.jspecify.annotations.Nullable;

/**
 * Writes to {@code java.util.logging}, a module that a runtime may lack.
 *
 * <p>The JDK removes all handlers in a shutdown hook, while the application's hook still drains.
 * The lines of that drain go to the handlers that were there before. The console and the bridge to
 * SLF4J still write them; a handler that has closed its file drops them.
 */
final class JavaUtilLog {

  /** The last output that each category had. */
  private static final Map<String, Output> OUTPUTS = new ConcurrentHashMap<>();

  private record Output(List<Handler> handlers, int threshold, @Nullable Filter filter) {

    static Output of(Logger logger) {
      List<Handler> handlers = new ArrayList<>();
      for (Logger each = logger; each != null; each = each.getParent()) {
        handlers.addAll(List.of(each.getHandlers()));
        if (!each.getUseParentHandlers()) {
          break;
        }
      }
      return new Output(handlers, threshold(logger), logger.getFilter());
    }

    private static int threshold(@Nullable Logger logger) {
      if (logger == null) {
        return Level.INFO.getSeverity();
      }
      java.util.logging.Level level = logger.getLevel();
      return level == null ? threshold(logger.getParent()) : level.intValue();
    }

    void publish(LogRecord line) {
      if (line.getLevel().intValue() >= threshold && (filter == null || filter.isLoggable(line))) {
        handlers.forEach(handler -> handler.publish(line));
      }
    }
  }

  private JavaUtilLog() {}

  /** Notes the handlers of a category, unless the JDK may be removing them. */
  static void rememberOutput(String name) {
    Output output = Output.of(Logger.getLogger(name));
    if (!isShuttingDown()) {
      OUTPUTS.put(name, output);
    }
  }

  static void write(
      String name, Instant time, Level level, String message, @Nullable Throwable thrown) {
    LogRecord line = new LogRecord(levelOf(level), message);
    line.setInstant(time);
    line.setLoggerName(name);
    line.setSourceClassName(name);
    line.setThrown(thrown);
    Output before = OUTPUTS.get(name);
    if (before != null && isShuttingDown()) {
      before.publish(line);
    } else {
      Logger.getLogger(name).log(line);
    }
  }

  private static boolean isShuttingDown() {
    try {
      // Before the shutdown no running thread is a hook, so nothing changes.
      Runtime.getRuntime().removeShutdownHook(Thread.currentThread());
      return false;
    } catch (IllegalStateException shuttingDown) {
      return true;
    }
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
