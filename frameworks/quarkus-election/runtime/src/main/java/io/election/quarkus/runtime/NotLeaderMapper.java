package io.election.quarkus.runtime;

import io.election.api.Leader;
import io.election.api.NotLeaderException;
import io.election.api.log.QueuedLogger;
import io.election.framework.internal.RefusedRequest;
import io.election.http.ShownStatus;
import io.election.http.json.Problem;
import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.core.Response.ResponseBuilder;
import jakarta.ws.rs.ext.ExceptionMapper;
import java.lang.System.Logger.Level;
import org.eclipse.microprofile.config.ConfigProvider;

/**
 * Answers 503 for a request that the leader alone can serve. It tells no more about hosts and
 * tables than {@link ShownStatus}. A mapper of the application's for the same exception takes its
 * place.
 */
public class NotLeaderMapper implements ExceptionMapper<NotLeaderException> {

  @Override
  public Response toResponse(NotLeaderException refusal) {
    Leader leader = refusal.leader().orElse(null);
    String detail = String.valueOf(refusal.getMessage());
    if (!ControlAccess.readsOnMainPort(ConfigProvider.getConfig())) {
      Leader shown = ShownStatus.withoutName(leader);
      if (shown == null || !shown.equals(leader)) {
        RefusedRequest request = new RefusedRequest(refusal);
        QueuedLogger.create().log(Level.DEBUG, request.forLog());
        detail = request.forVisitor();
      }
      leader = shown;
    }
    ResponseBuilder response =
        Response.fromResponse(new Problem(503, detail).toResponse())
            .header("Retry-After", RefusedRequest.RETRY_AFTER);
    if (leader != null) {
      response.header("X-Election-Leader", leader.id()).header("X-Election-Term", leader.term());
    }
    return response.build();
  }
}
