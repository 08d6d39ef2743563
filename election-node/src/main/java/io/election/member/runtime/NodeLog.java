package io.election.member.runtime;

import io.election.api.log.QueuedLogger;
import java.lang.System.Logger.Level;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/** Logs in the category {@code io.election}, with formats as of {@link String#format}. */
final class NodeLog {

  private static final System.Logger LOG = QueuedLogger.create();

  private NodeLog() {}

  static void debug(String format, @Nullable Object... values) {
    log(Level.DEBUG, null, format, values);
  }

  static void debug(Throwable thrown, String format, @Nullable Object... values) {
    log(Level.DEBUG, thrown, format, values);
  }

  static void info(String format, @Nullable Object... values) {
    log(Level.INFO, null, format, values);
  }

  static void warn(String format, @Nullable Object... values) {
    log(Level.WARNING, null, format, values);
  }

  static void error(String format, @Nullable Object... values) {
    log(Level.ERROR, null, format, values);
  }

  private static void log(
      Level level, @Nullable Throwable thrown, String format, @Nullable Object... values) {
    LOG.log(level, () -> String.format(Locale.ROOT, format, values), thrown);
  }
}
