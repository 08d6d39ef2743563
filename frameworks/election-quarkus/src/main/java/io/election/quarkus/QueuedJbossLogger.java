package io.election.quarkus;

import io.election.api.log.QueuedLogger;
import java.text.MessageFormat;
import java.util.Locale;
import org.jboss.logging.Logger;
import org.jspecify.annotations.Nullable;

/** The {@link QueuedLogger} with the methods of JBoss Logging. Applications do not need it. */
public final class QueuedJbossLogger extends Logger {

  private static final long serialVersionUID = 1;

  private static final System.Logger QUEUED = QueuedLogger.create();

  /** Creates a logger of the category {@code io.election}. */
  public QueuedJbossLogger() {
    super(QUEUED.getName());
  }

  @Override
  public boolean isEnabled(Level level) {
    return QUEUED.isLoggable(levelOf(level));
  }

  @Override
  protected void doLog(
      Level level,
      String loggerClass,
      @Nullable Object message,
      Object @Nullable [] values,
      @Nullable Throwable thrown) {
    String text = String.valueOf(message);
    QUEUED.log(
        levelOf(level),
        () -> values == null ? text : new MessageFormat(text, Locale.ROOT).format(values),
        thrown);
  }

  @Override
  protected void doLogf(
      Level level,
      String loggerClass,
      String format,
      Object @Nullable [] values,
      @Nullable Throwable thrown) {
    QUEUED.log(
        levelOf(level),
        () -> String.format(Locale.ROOT, format, values == null ? new Object[0] : values),
        thrown);
  }

  private static System.Logger.Level levelOf(Level level) {
    return switch (level) {
      case FATAL, ERROR -> System.Logger.Level.ERROR;
      case WARN -> System.Logger.Level.WARNING;
      case INFO -> System.Logger.Level.INFO;
      case DEBUG -> System.Logger.Level.DEBUG;
      case TRACE -> System.Logger.Level.TRACE;
    };
  }
}
