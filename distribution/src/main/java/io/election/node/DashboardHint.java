package io.election.node;

import io.quarkus.runtime.LaunchMode;
import io.quarkus.runtime.StartupEvent;
import jakarta.annotation.Priority;
import jakarta.enterprise.event.Observes;
import jakarta.inject.Singleton;
import jakarta.interceptor.Interceptor;
import java.lang.System.Logger.Level;
import org.eclipse.microprofile.config.Config;

/** Ends a start with the dashboard's URL. In dev mode, it also says how to use the console. */
@Singleton
class DashboardHint {

  private static final System.Logger LOG = System.getLogger(DashboardHint.class.getName());

  void print(
      @Observes @Priority(Interceptor.Priority.PLATFORM_AFTER + 1000) StartupEvent startup,
      Config config) {
    LaunchMode mode = LaunchMode.current();
    // A test chooses its port later.
    if (mode != LaunchMode.TEST) {
      String console =
          mode == LaunchMode.DEVELOPMENT ? " (press Enter after a key; Ctrl-C stops)" : "";
      LOG.log(Level.INFO, "the dashboard is at " + url(config) + console);
    }
  }

  private static String url(Config config) {
    boolean onlyTls =
        config.getOptionalValue("quarkus.http.insecure-requests", String.class).stream()
            .anyMatch("disabled"::equalsIgnoreCase);
    String host = config.getValue("quarkus.http.host", String.class);
    if (host.equals("0.0.0.0")) {
      host = "localhost";
    }
    String portKey = onlyTls ? "quarkus.http.ssl-port" : "quarkus.http.port";
    return (onlyTls ? "https://" : "http://")
        + (host.contains(":") && !host.startsWith("[") ? "[" + host + "]" : host)
        + ":"
        + config.getValue(portKey, String.class)
        + "/";
  }
}
