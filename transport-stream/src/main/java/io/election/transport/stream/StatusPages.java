package io.election.transport.stream;

import io.election.api.Configuration;
import io.election.api.ElectionMonitor;
import io.election.api.ElectionStatus;
import io.election.api.Impediment;
import io.election.api.Leader;
import io.election.api.Member;
import io.election.api.Version;
import io.election.api.json.JsonValue;
import io.election.api.transport.Loopback;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** {@code /election}, {@code /leader} and {@code /follower}, as {@code node.jar} answers them. */
final class StatusPages {

  static final Set<String> PATHS = Set.of("/election", "/leader", "/follower");

  /** The names and values of a JSON object, in order. A constant stands as its name. */
  private static final class Fields {
    private final List<@Nullable Object> namesAndValues = new ArrayList<>();

    Fields put(String name, @Nullable Object value) {
      namesAndValues.add(name);
      namesAndValues.add(value instanceof Enum<?> constant ? constant.name() : value);
      return this;
    }

    JsonValue toJson() {
      return JsonValue.object(namesAndValues.toArray());
    }
  }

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
      case "/leader" -> role(status, status.isLeader());
      case "/follower" -> role(status, status.followsLiveLeader());
      default ->
          HttpReply.json(200, document(status, monitor).toString())
              .with("X-Election-Uptime-Nanos", status.uptime().toNanos());
    };
  }

  private static HttpReply role(ElectionStatus status, boolean hasRole) {
    Leader leader = status.leader();
    Fields json = putLeader(new Fields(), leader).put("term", status.term());
    HttpReply reply =
        HttpReply.json(hasRole ? 200 : 503, json.toJson().toString())
            .with("X-Election-Term", status.term());
    return leader == null ? reply : reply.with("X-Election-Leader", leader.id());
  }

  private static JsonValue document(ElectionStatus status, ElectionMonitor monitor) {
    Configuration members = status.configuration();
    Impediment impediment = status.impediment();
    Fields json =
        new Fields()
            .put("clusterId", status.clusterId())
            .put("nodeId", status.nodeId())
            .put("role", status.role())
            .put("term", status.term())
            .put("votedFor", status.votedFor());
    putLeader(json, status.leader())
        .put("isLeader", status.isLeader())
        .put("leaseRemainingMs", status.leaseRemaining().toMillis())
        .put("paused", status.paused())
        .put("storage", status.storage())
        .put("version", Version.built())
        .put("engine", monitor.engine().name())
        .put(
            "configuration",
            new Fields()
                .put("term", members.term())
                .put("version", members.version())
                .put("committed", members.settled())
                .toJson())
        .put(
            "impediment",
            impediment == null
                ? null
                : new Fields()
                    .put("kind", impediment.kind())
                    .put("detail", impediment.detail())
                    .toJson())
        .put("members", status.members().stream().map(each -> member(each, members)).toList());
    if (monitor.isDraining() && !status.isLeader()) {
      json.put("draining", true);
    }
    List<String> warnings = monitor.warnings();
    return warnings.isEmpty() ? json.toJson() : json.put("warnings", warnings).toJson();
  }

  private static Fields putLeader(Fields json, @Nullable Leader leader) {
    return json.put("leaderId", leader == null ? null : Integer.valueOf(leader.id()))
        .put(
            "leaderAddress",
            leader == null || leader.address().isEmpty() ? null : leader.address());
  }

  private static JsonValue member(ElectionStatus.MemberStatus member, Configuration members) {
    Member listed = members.member(member.id()).orElseThrow();
    Duration lastContact = member.lastContact();
    return new Fields()
        .put("id", member.id())
        .put("address", member.address())
        .put("kind", listed.kind())
        .put("becomes", listed.becomes())
        .put("self", member.self())
        .put("reachable", member.reachable())
        .put("lastContactMs", lastContact == null ? null : Long.valueOf(lastContact.toMillis()))
        .toJson();
  }
}
