package io.election.quarkus.runtime;

import io.election.http.Dashboard;
import io.election.http.access.Endpoints;
import io.quarkus.runtime.LaunchMode;
import io.vertx.ext.web.Router;
import jakarta.enterprise.event.Observes;
import org.eclipse.microprofile.config.Config;

/** Serves the dashboard in dev mode, and wherever {@code election.dashboard} asks for it. */
public class DashboardRoute {

  /** Beside the endpoints that the page asks. */
  public static final String PAGE = "election.html";

  private final Config config;

  DashboardRoute(Config config) {
    this.config = config;
  }

  void install(@Observes Router router) {
    if (LaunchMode.current() == LaunchMode.DEVELOPMENT
        || config.getOptionalValue("election.dashboard", Boolean.class).orElse(false)) {
      Dashboard.install(router, belowRoot(Endpoints.prefix()) + "/" + PAGE);
    }
  }

  /** The router stands below {@code quarkus.http.root-path} already. */
  private String belowRoot(String prefix) {
    String root = config.getOptionalValue("quarkus.http.root-path", String.class).orElse("/");
    return prefix.substring(Math.min(prefix.length(), root.replaceAll("/+$", "").length()));
  }
}
