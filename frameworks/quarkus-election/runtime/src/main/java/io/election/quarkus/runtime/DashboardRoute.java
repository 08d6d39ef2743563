package io.election.quarkus.runtime;

import io.election.framework.dashboard.DashboardFile;
import io.election.http.access.Endpoints;
import io.election.http.access.NodePresence;
import io.election.quarkus.internal.Dashboard;
import io.election.quarkus.internal.ElectionBeans;
import io.quarkus.runtime.LaunchMode;
import io.quarkus.runtime.StartupEvent;
import io.vertx.ext.web.Router;
import jakarta.annotation.Priority;
import jakarta.enterprise.event.Observes;
import java.util.Optional;
import org.eclipse.microprofile.config.Config;

/** Serves the dashboard in dev mode, and wherever {@code election.dashboard} asks for it. */
public class DashboardRoute {

  /** Beside the endpoints that the page asks. */
  public static final String PAGE = "election.html";

  private static final String PAGE_OF_JOBS = "election/index.html";

  private final Config config;

  DashboardRoute(Config config) {
    this.config = config;
  }

  private static boolean isWanted(Config config) {
    return LaunchMode.current() == LaunchMode.DEVELOPMENT
        || config.getOptionalValue("election.dashboard", Boolean.class).orElse(false);
  }

  void install(@Observes Router router, NodePresence node) {
    String base = belowRoot(Endpoints.prefix()) + "/";
    boolean showsJobs = ControlAccess.readsOnMainPort(config);
    if (showsJobs) {
      Dashboard.install(router, base + PAGE_OF_JOBS, DashboardFile::ofApplication);
    }
    if (isWanted(config) && showsJobs && !node.isHere()) {
      router
          .get(base + PAGE)
          .handler(
              request ->
                  request.response().setStatusCode(302).putHeader("Location", PAGE_OF_JOBS).end());
    } else if (isWanted(config)) {
      Dashboard.install(router, base + PAGE);
    }
  }

  /** After the application's observers have scheduled their jobs, and after their checks. */
  void logStart(@Observes @Priority(Integer.MAX_VALUE) StartupEvent startup, ElectionBeans beans) {
    beans.logStart(place());
  }

  private Optional<String> place() {
    if (ControlAccess.readsOnMainPort(config)) {
      return Optional.of(Endpoints.prefix() + "/" + PAGE_OF_JOBS);
    } else if (ControlAccess.of(config) != ControlAccess.NONE) {
      return Optional.of(ManagementRoutes.base(config) + "index.html on the management port");
    }
    return isWanted(config) ? Optional.of(Endpoints.prefix() + "/" + PAGE) : Optional.empty();
  }

  /** The router stands below {@code quarkus.http.root-path} already. */
  private String belowRoot(String prefix) {
    String root = config.getOptionalValue("quarkus.http.root-path", String.class).orElse("/");
    return prefix.substring(Math.min(prefix.length(), root.replaceAll("/+$", "").length()));
  }
}
