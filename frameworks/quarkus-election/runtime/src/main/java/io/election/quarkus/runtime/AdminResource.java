package io.election.quarkus.runtime;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.election.api.admin.ElectionAdmin;
import io.election.api.json.JsonValue;
import io.election.framework.admin.AdminRoutes;
import io.election.http.access.Caller;
import io.election.http.access.Demand;
import io.election.http.access.Takes;
import io.election.http.json.Json;
import io.election.http.json.Problem;
import io.smallrye.common.annotation.Blocking;
import io.vertx.ext.auth.User;
import io.vertx.ext.web.RoutingContext;
import jakarta.annotation.security.PermitAll;
import jakarta.inject.Singleton;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.NotSupportedException;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.HttpHeaders;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import org.eclipse.microprofile.config.Config;
import org.jspecify.annotations.Nullable;

/** Shows and controls the application's jobs and elections, on every engine. */
@Path("/election")
@PermitAll
@Blocking
@Singleton
public class AdminResource {

  private static final Problem MOVED =
      new Problem(404, "jobs are on the management port (election.control-interface)");

  private final boolean isMoved;
  private final ControlAccess access;
  private final AdminRoutes routes;

  AdminResource(Config config, ElectionAdmin admin) {
    this.isMoved = ManagementRoutes.areChosen(config);
    this.access = ControlAccess.of(config);
    this.routes =
        new AdminRoutes(
            admin,
            access == ControlAccess.WRITE
                ? null
                : "changes are off; allow them with election.control=write");
  }

  /** It is off by default, since everybody may read, and a job's error may hold private data. */
  @GET
  @Path("/overview")
  @Takes(value = Demand.READ, inEveryMode = true)
  public Response overview(@Context RoutingContext request) {
    return isMoved ? MOVED.toResponse() : read(request);
  }

  Response read(RoutingContext request) {
    String job = request.queryParams().get("history");
    return access == ControlAccess.NONE
        ? new Problem(403, "jobs are not shown; allow that with election.control=read").toResponse()
        : response(job == null ? routes.overview() : routes.history(job));
  }

  /** Refuses other sites even if the application's CORS settings admit them. */
  @POST
  @Path("/actions")
  @Consumes(MediaType.WILDCARD)
  @Takes(value = Demand.STEER, inEveryMode = true)
  public Response act(@Context RoutingContext request, byte @Nullable [] body) {
    return isMoved ? MOVED.toResponse() : change(request, body);
  }

  Response change(RoutingContext request, byte @Nullable [] body) {
    if (new Caller(request.request()).isOtherSite()) {
      return new Problem(403, "only this application's own page may send actions").toResponse();
    } else if (body != null && body.length > Json.MAX_BYTES) {
      return Problem.ofStatus(413).toResponse();
    }
    JsonValue action;
    try {
      Json.requireType(request.request().getHeader(HttpHeaders.CONTENT_TYPE));
      action = JsonValue.parse(body == null ? new byte[0] : body);
    } catch (NotSupportedException otherType) {
      return Problem.ofStatus(415).toResponse();
    } catch (IllegalArgumentException malformed) {
      return new Problem(400, String.valueOf(malformed.getMessage())).toResponse();
    }
    User caller = request.user();
    return response(
        routes.act(action, caller == null ? null : caller.principal().getString("username")));
  }

  private static Response response(AdminRoutes.Answer answer) {
    return Response.status(answer.status())
        .type(answer.mediaType())
        .header(HttpHeaders.CACHE_CONTROL, "no-store")
        .entity(answer.body().getBytes(UTF_8))
        .build();
  }
}
