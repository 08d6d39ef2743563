package io.election.api.log;

import io.election.api.thread.internal.LoggedFailures;
import java.text.MessageFormat;
import java.time.Instant;
import java.util.Locale;
import java.util.ResourceBundle;
import org.jspecify.annotations.Nullable;

/** A logger that hands its lines to the {@link LogQueue}. Safe for use by any thread. */
public final class QueuedLogger implements System.Logger {

  static final String NAME = "io.election";

  /** An estimate for an exception with its stack trace. */
  private static final int THROWN_BYTES = 4096;

  private final String name;
  private final LogBackend backend;
  private final LogQueue queue;

  QueuedLogger(String name, LogQueue queue) {
    this.name = name;
    this.backend = new LogBackend(name);
    this.queue = queue;
  }

  /** Returns a logger of the category {@code io.election}. */
  public static System.Logger create() {
    return create(NAME);
  }

  /** Returns a logger of this category. */
  public static System.Logger create(String name) {
    return new QueuedLogger(name, LogQueue.shared());
  }

  @Override
  public String getName() {
    return name;
  }

  @Override
  public boolean isLoggable(Level level) {
    return backend.isLoggable(level);
  }

  @Override
  public void log(
      Level level,
      @Nullable ResourceBundle bundle,
      @Nullable String message,
      @Nullable Throwable thrown) {
    LoggedFailures.note(thrown);
    if (isLoggable(level)) {
      Instant time = Instant.now();
      String text = String.valueOf(message);
      queue.add(
          2L * text.length() + (thrown == null ? 0 : THROWN_BYTES),
          () -> backend.write(time, level, text, thrown));
    }
  }

  @Override
  public void log(
      Level level, @Nullable ResourceBundle bundle, String format, Object @Nullable ... values) {
    if (isLoggable(level)) {
      String message =
          values == null || values.length == 0
              ? format
              : new MessageFormat(format, Locale.ROOT).format(values);
      log(level, bundle, message, (Throwable) null);
    }
  }
}
