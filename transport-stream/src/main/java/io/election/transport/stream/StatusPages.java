package io.election.transport.stream;

import io.election.api.ElectionMonitor;
import io.election.api.ElectionStatus;
import io.election.api.Leader;
import io.election.api.Member;
import io.election.api.internal.StatusDocument;
import io.election.api.transport.Loopback;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The status, the members and the role, as {@code node.jar} answers them. */
final class StatusPages {

  static final Set<String> PATHS = Set.of("/election", "/election/members", "/leader", "/follower");

  private StatusPages() {}

  /**
   * @param host the header {@code Host}
   */
  static HttpReply answer(String path, @Nullable String host, ElectionMonitor monitor) {
    ElectionStatus status = monitor.status();
    // A web page can point its own name at the loopback interface (DNS rebinding).
    if (host != null
        && !Loopback.isCalled(host.replaceFirst(":[0-9]*$", ""))
        && !status.configuration().members().isEmpty()
        && status.configuration().members().stream()
            .map(Member::host)
            .allMatch(Loopback::isCalled)) {
      return HttpReply.problem(
          403,
          "all members of this cluster are on the loopback interface, so only requests to"
              + " localhost or 127.0.0.1 may read its status");
    }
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
