package io.election.api.thread.internal;

import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Shows the owner of the process each failure that a thread logs and survives (rule S6). A log
 * handler would not do, because the log itself may be unable to load its classes.
 */
public final class LoggedFailures {

  private static volatile @Nullable Consumer<Throwable> observer;

  private LoggedFailures() {}

  /**
   * Replaces the observer.
   *
   * @param next is called on the thread that logs, and must not block; null for none
   */
  public static void observe(@Nullable Consumer<Throwable> next) {
    observer = next;
  }

  /** Takes the failure of a log line, or null if it has none. */
  public static void note(@Nullable Throwable failure) {
    Consumer<Throwable> present = observer;
    if (present != null && failure != null) {
      present.accept(failure);
    }
  }
}
