package io.election.http;

import io.election.api.named.NamedRequest;
import io.election.api.named.NamedResponse;
import io.election.api.named.Numbered;
import io.election.http.access.Applicant;
import io.election.http.access.Demand;
import io.election.http.access.NameGuard;
import io.election.http.access.ShownKeys;
import io.election.http.access.Takes;
import io.election.http.events.ElectionLists;
import io.election.http.json.Json;
import io.election.http.json.JsonFields;
import io.election.http.json.Problem;
import io.election.http.json.UnreadableMessageException;
import io.election.http.named.AnswerWriter;
import io.election.http.named.Inquiry;
import io.election.http.named.RequestReader;
import io.election.http.named.Target;
import io.smallrye.common.annotation.NonBlocking;
import io.smallrye.mutiny.Uni;
import io.vertx.ext.web.RoutingContext;
import jakarta.annotation.security.PermitAll;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.DELETE;
import jakarta.ws.rs.DefaultValue;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.HeaderParam;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.PUT;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.HttpHeaders;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import java.util.Optional;
import org.jboss.resteasy.reactive.server.ServerExceptionMapper;
import org.jspecify.annotations.Nullable;

/**
 * Named elections for people and scripts: who leads a name, and a candidacy that is one request,
 * said again and again. Programs with a session of many names use {@link SessionResource}.
 */
@Path("/elections")
@Takes(value = Demand.READ, showsKeys = true)
@PermitAll
@Consumes(MediaType.WILDCARD)
@NonBlocking
public class NamedElectionsResource {

  private final Inquiry inquiry;
  private final NameGuard names;
  private final ElectionLists lists;

  NamedElectionsResource(Inquiry inquiry, NameGuard names, ElectionLists lists) {
    this.lists = lists;
    this.inquiry = inquiry;
    this.names = names;
  }

  /** Some of the names that somebody leads or wants, in the order of their characters. */
  @GET
  public Uni<Response> elections(
      @QueryParam("limit") @DefaultValue("1000") String limit, @Context RoutingContext request) {
    Target target = Target.of(request).withoutName();
    String prefix = target.text("prefix");
    String after = target.text("after");
    int most = limit.matches("[0-9]{1,9}") ? Integer.parseInt(limit) : -1;
    return lists.answer(
        request, RequestReader.checked(() -> new NamedRequest.Browse(prefix, after, most)));
  }

  /** Who leads a name. */
  @GET
  @Path("/{name}")
  public Uni<Response> election(@Context RoutingContext request) {
    String name = RequestReader.name(Target.of(request).name());
    if (!ShownKeys.of(request).shows(name)) {
      return Uni.createFrom().item(ShownKeys.HIDDEN.toResponse());
    }
    return inquiry.answer(
        "", new NamedRequest.Show(name), NamedResponse.Election.class, AnswerWriter::election);
  }

  /** Takes a name from its holder; with a token, only from the holder of that grant. */
  @POST
  @Path("/{name}/release")
  @Takes(Demand.STEER)
  public Uni<Response> release(
      @Context RoutingContext request,
      @HeaderParam(HttpHeaders.CONTENT_TYPE) @Nullable String contentType,
      byte @Nullable [] body) {
    JsonFields fields = SteeringResource.read(contentType, body);
    fields.allowOnly("token");
    long token = fields.has("token") ? fields.wholeInQuotes("token") : Numbered.NONE;
    return inquiry
        .ask("", new NamedRequest.Revoke(RequestReader.name(Target.of(request).name()), token))
        .map(
            answer ->
                answer instanceof NamedResponse.Refused refused
                    ? inquiry.refuse(refused)
                    : released((NamedResponse.Election) answer, token));
  }

  /** The holder keeps the name until it has stopped, so the answer shows whom the node has told. */
  private static Response released(NamedResponse.Election election, long token) {
    NamedResponse.Election.State state = election.state();
    if (token == Numbered.NONE
        || (state == NamedResponse.Election.State.HELD && election.token() == token)) {
      return Inquiry.done(AnswerWriter.election(election));
    }
    String cause =
        state == NamedResponse.Election.State.UNKNOWN
            ? "its holder has not reached the new leader yet; try again"
            : "the hold with the token " + token + " has ended; look at the name again";
    Problem problem = new Problem(409, cause);
    return problem.toResponse(problem.toJson().put("reason", "NOT_THAT_HOLD"));
  }

  /** A script wants to lead a name, or leads it on. */
  @PUT
  @Path("/{name}/candidates/{id}")
  @Takes(Demand.ELECT)
  public Uni<Response> stand(
      @HeaderParam(HttpHeaders.CONTENT_TYPE) @Nullable String contentType,
      byte @Nullable [] body,
      @Context RoutingContext request) {
    Target target = Target.of(request);
    String name = target.name();
    Applicant applicant = Applicant.of(request);
    Optional<Problem> refused = names.refuse(applicant, name);
    if (refused.isPresent()) {
      return Uni.createFrom().item(refused.get().toResponse());
    }
    return inquiry.answer(
        applicant.principal(),
        RequestReader.candidacy(
            name,
            target.candidate(),
            SteeringResource.read(contentType, body),
            request.request().remoteAddress().hostAddress()),
        NamedResponse.Candidature.class,
        standing -> AnswerWriter.candidature(name, standing));
  }

  /** A script gives up, and has stopped before it says so. */
  @DELETE
  @Path("/{name}/candidates/{id}")
  @Takes(Demand.ELECT)
  public Uni<Response> giveUp(
      @HeaderParam(HttpHeaders.CONTENT_TYPE) @Nullable String contentType,
      byte @Nullable [] body,
      @Context RoutingContext request) {
    JsonFields fields = SteeringResource.read(contentType, body);
    fields.allowOnly("instance");
    Target target = Target.of(request);
    String instance = target.parameter("instance");
    return inquiry.answer(
        Applicant.of(request).principal(),
        new NamedRequest.Resignation(
            RequestReader.name(target.name()),
            target.candidate(),
            instance == null ? fields.text("instance") : instance,
            target.number("seq")),
        NamedResponse.Ended.class,
        ended -> Json.object());
  }

  /** Declared here and not in a provider: it must not see a host application's exceptions. */
  @ServerExceptionMapper
  public Response refuse(UnreadableMessageException unreadable) {
    return unreadable.problem().toResponse();
  }
}
