package io.election.node;

import io.quarkus.runtime.StartupEvent;
import jakarta.annotation.Priority;
import jakarta.enterprise.event.Observes;
import jakarta.inject.Singleton;
import jakarta.interceptor.Interceptor;
import java.util.LinkedHashSet;
import java.util.Set;
import java.util.logging.Filter;
import java.util.logging.LogRecord;
import java.util.logging.Logger;

/**
 * Quarkus logs a stack trace for each handshake with a certificate that is not valid now. This
 * filter leaves one line for each cause (rule E2).
 */
@Singleton
class ExpiryLogFilter implements Filter {

  /** The field keeps the logger, and thus its filter, from being collected. */
  private static final Logger QUARKUS =
      Logger.getLogger("io.quarkus.tls.runtime.keystores.ExpiryTrustOptions");

  /** A cause has a date, which the other side chooses. */
  private static final int MOST_CAUSES = 100;

  /** Oldest first. */
  private final Set<String> logged = new LinkedHashSet<>();

  void install(@Observes @Priority(Interceptor.Priority.PLATFORM_BEFORE) StartupEvent startup) {
    QUARKUS.setFilter(this);
  }

  @Override
  public synchronized boolean isLoggable(LogRecord entry) {
    Throwable cause = entry.getThrown();
    if (cause == null) {
      return true;
    }
    String line = entry.getMessage() + " (" + cause.getMessage() + ")";
    if (!logged.add(line)) {
      return false;
    }
    if (logged.size() > MOST_CAUSES) {
      logged.remove(logged.iterator().next());
    }
    entry.setMessage(line + "; the other side of a TLS connection has shown it");
    entry.setThrown(null);
    return true;
  }
}
