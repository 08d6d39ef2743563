package io.election.spring.internal.actuator;

import java.util.Optional;
import org.springframework.boot.actuate.endpoint.EndpointId;
import org.springframework.boot.actuate.endpoint.web.PathMappedEndpoints;
import org.springframework.context.ApplicationContext;
import org.springframework.core.env.Environment;

/** Finds where Actuator serves the dashboard. */
public record DashboardPlace(ApplicationContext context) {

  /** Returns the path and the port; empty while no web server runs. */
  public Optional<String> find() {
    Environment keys = context.getEnvironment();
    String main = keys.getProperty("local.server.port");
    String port =
        keys.getProperty("local.management.port", keys.getProperty("local.server.port", ""));
    String base =
        port.equals(main)
            ? keys.getProperty("server.servlet.context-path", "")
                + keys.getProperty("spring.mvc.servlet.path", "")
                + keys.getProperty("spring.jersey.application-path", "")
                + keys.getProperty("spring.webflux.base-path", "")
            : keys.getProperty("management.server.base-path", "");
    return Optional.ofNullable(context.getBeanProvider(PathMappedEndpoints.class).getIfUnique())
        .filter(_ -> !port.isEmpty())
        .map(endpoints -> endpoints.getPath(EndpointId.of("election")))
        .map(path -> ("/" + base + path).replaceAll("/+", "/") + "/index.html on port " + port);
  }
}
