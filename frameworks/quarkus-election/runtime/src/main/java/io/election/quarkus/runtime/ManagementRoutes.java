package io.election.quarkus.runtime;

import io.election.framework.dashboard.DashboardFile;
import io.election.http.ShownStatus;
import io.election.http.access.Demand;
import io.election.http.access.RouteGuard;
import io.election.http.json.Json;
import io.election.quarkus.KeyValues;
import io.election.quarkus.StartRefused;
import io.election.quarkus.internal.Dashboard;
import io.quarkus.runtime.StartupEvent;
import io.quarkus.vertx.http.ManagementInterface;
import io.vertx.core.buffer.Buffer;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.RoutingContext;
import io.vertx.ext.web.handler.BodyHandler;
import jakarta.annotation.Priority;
import jakarta.enterprise.event.Observes;
import jakarta.enterprise.inject.Produces;
import jakarta.interceptor.Interceptor;
import jakarta.ws.rs.core.Response;
import java.util.Locale;
import java.util.Optional;
import org.eclipse.microprofile.config.Config;

/** Serves the page, the overview and the actions of jobs on the management port, if a key asks. */
public class ManagementRoutes {

  private static final String KEY = "election.control-interface";

  private final Config config;

  ManagementRoutes(Config config) {
    this.config = config;
  }

  static boolean areChosen(Config config) {
    return choice(config).orElse(false);
  }

  private static Optional<Boolean> choice(Config config) {
    return StartRefused.translate(
        () -> KeyValues.unchecked(config).optional(KEY, ManagementRoutes::isManagement));
  }

  private static boolean isManagement(String text) {
    return switch (text.toLowerCase(Locale.ROOT)) {
      case "main" -> false;
      case "management" -> true;
      default -> throw new IllegalArgumentException("write main or management");
    };
  }

  @Produces
  static ShownStatus.Details details(Config config) {
    return () -> ControlAccess.readsOnMainPort(config);
  }

  void check(@Observes @Priority(Interceptor.Priority.PLATFORM_BEFORE) StartupEvent startup) {
    boolean hasPort =
        config.getOptionalValue("quarkus.management.enabled", Boolean.class).orElse(false);
    if (areChosen(config) && !hasPort) {
      throw new StartRefused(
          "%s=management needs an application that is built with quarkus.management.enabled=true",
          KEY);
    }
    if (hasPort && choice(config).isEmpty() && ControlAccess.isAskedFor(config)) {
      throw new StartRefused(
          "election.control would show the errors of jobs on the main HTTP port, although there is a management port; write %s=management, where quarkus.http.auth does not apply, or %s=main",
          KEY, KEY);
    }
  }

  void install(@Observes ManagementInterface management, RouteGuard guard, AdminResource admin) {
    if (!areChosen(config)) {
      return;
    }
    Router router = management.router();
    String base = base(config);
    if (ControlAccess.of(config) != ControlAccess.NONE) {
      Dashboard.install(router, base + "index.html", DashboardFile::ofApplication);
      Dashboard.install(router, base, DashboardFile::ofApplication);
    }
    router
        .get(base + "overview")
        .handler(request -> guard.check(Demand.READ, request))
        .blockingHandler(request -> send(request, admin.read(request)), false);
    router
        .get(base + "login")
        .handler(request -> guard.check(Demand.STEER, request))
        .handler(request -> request.response().putHeader("Cache-Control", "no-store").end());
    router
        .post(base + "actions")
        .handler(BodyHandler.create(false).setBodyLimit(Json.MAX_BYTES))
        .handler(request -> guard.check(Demand.STEER, request))
        .blockingHandler(request -> send(request, admin.change(request, bodyOf(request))), false);
  }

  static String base(Config config) {
    String root = config.getOptionalValue("quarkus.management.root-path", String.class).orElse("q");
    return ("/" + root + "/election/").replaceAll("/+", "/");
  }

  private static byte[] bodyOf(RoutingContext request) {
    return request.body().isEmpty() ? new byte[0] : request.body().buffer().getBytes();
  }

  private static void send(RoutingContext request, Response answer) {
    answer.getStringHeaders().forEach(request.response()::putHeader);
    request
        .response()
        .setStatusCode(answer.getStatus())
        .end(Buffer.buffer((byte[]) answer.getEntity()));
  }
}
