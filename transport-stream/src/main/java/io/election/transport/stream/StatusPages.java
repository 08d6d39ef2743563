package io.election.transport.stream;

import io.election.api.ElectionMonitor;
import io.election.api.ElectionStatus;
import io.election.api.Leader;
import io.election.api.internal.StatusDocument;
import java.util.Set;

/** The status, the members and the role, as {@code node.jar} answers them. */
final class StatusPages {

  static final Set<String> PATHS = Set.of("/election", "/election/members", "/leader", "/follower");

  private StatusPages() {}

  static HttpReply answer(String path, ElectionMonitor monitor) {
    ElectionStatus status = monitor.status();
    return switch (path) {
      case "/election/members" -> HttpReply.of(200, StatusDocument.members(status));
      case "/leader" -> role(status, status.isLeader());
      case "/follower" -> role(status, status.followsLiveLeader());
      default ->
          HttpReply.json(200, StatusDocument.of(status, monitor).toString())
              .with("X-Election-Uptime-Nanos", status.uptime().toNanos());
    };
  }

  private static HttpReply role(ElectionStatus status, boolean hasRole) {
    Leader leader = status.leader();
    HttpReply reply =
        HttpReply.json(hasRole ? 200 : 503, StatusDocument.role(status).toString())
            .with("X-Election-Term", status.term());
    return leader == null ? reply : reply.with("X-Election-Leader", leader.id());
  }
}
