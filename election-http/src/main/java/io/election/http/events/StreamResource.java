package io.election.http.events;

import io.election.http.access.Demand;
import io.election.http.access.Takes;
import io.smallrye.common.annotation.NonBlocking;
import io.smallrye.mutiny.Uni;
import io.vertx.core.http.HttpMethod;
import io.vertx.ext.web.RoutingContext;
import jakarta.annotation.security.PermitAll;
import jakarta.ws.rs.DELETE;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.Response;
import java.time.Duration;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The endpoints that answer for as long as somebody listens. They write their answers themselves:
 * JAX-RS would write every event anew for every watcher.
 */
@Path("/election")
@PermitAll
@NonBlocking
public class StreamResource {

  private static final String WORK = "/work";

  private final Watchers watchers;
  private final LeaderWork work;

  StreamResource(Watchers watchers, LeaderWork work) {
    this.watchers = watchers;
    this.work = work;
  }

  /** What has led to the present state, and then each change. */
  @GET
  @Path("/events")
  @Takes(Demand.READ)
  public Uni<Response> events(@Context RoutingContext request) {
    return answer(request, watchers::add);
  }

  /** When a program beside this node may work, and when it has to stop. */
  @GET
  @Path(WORK)
  @Takes(value = Demand.WORK, withoutNode = true)
  public Uni<Response> work(@Context RoutingContext request) {
    return answer(request, work::add);
  }

  /** A program says that its work has stopped (rule R1). It may say so more than once. */
  @DELETE
  @Path(WORK + "/{workId}")
  @Takes(value = Demand.WORK, withoutNode = true)
  public Response workHasStopped(
      @PathParam("workId") String workId,
      @QueryParam("failedAfterMs") @Nullable String millis,
      @QueryParam("counted") @Nullable String counted) {
    // The stop counts even if the time is unreadable, or a hand-over would wait for the lease.
    boolean hasFailed = millis != null && millis.matches("[0-9]{1,18}");
    work.acknowledge(
        workId,
        hasFailed ? Duration.ofMillis(Long.parseLong(millis)) : null,
        !"false".equals(counted));
    return Response.noContent().build();
  }

  /** Who asks for the headers alone gets those, and no place. */
  static Uni<Response> answer(
      RoutingContext request, Function<RoutingContext, Uni<Response>> stream) {
    if (!request.request().method().equals(HttpMethod.HEAD)) {
      return stream.apply(request);
    }
    Response.ResponseBuilder head = Response.ok();
    EventStream.HEADERS.forEach(head::header);
    return Uni.createFrom().item(head.build());
  }
}
