package io.election.quarkus.runtime;

import io.election.api.NotLeaderException;
import io.election.http.json.Problem;
import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.core.Response.ResponseBuilder;
import jakarta.ws.rs.ext.ExceptionMapper;

/**
 * Answers 503 for a request that the leader alone can serve, and says who leads. A mapper of the
 * application's for the same exception takes its place.
 */
public class NotLeaderMapper implements ExceptionMapper<NotLeaderException> {

  @Override
  public Response toResponse(NotLeaderException refusal) {
    ResponseBuilder response =
        Response.fromResponse(new Problem(503, String.valueOf(refusal.getMessage())).toResponse());
    refusal
        .leader()
        .ifPresent(
            leader ->
                response
                    .header("X-Election-Leader", leader.id())
                    .header("X-Election-Term", leader.term()));
    return response.build();
  }
}
