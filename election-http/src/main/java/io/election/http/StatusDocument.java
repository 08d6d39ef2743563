package io.election.http;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.election.api.Configuration;
import io.election.api.ElectionMonitor;
import io.election.api.ElectionStatus;
import io.election.api.ElectionStatus.MemberStatus;
import io.election.api.Engine;
import io.election.api.Impediment;
import io.election.api.Leader;
import io.election.api.Member;
import io.election.api.Version;
import io.election.http.json.Json;
import java.time.Duration;
import java.util.List;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** The body of {@code GET /election}. Its names and their order are promised to scripts. */
final class StatusDocument {

  private static final Pattern NUMBER = Pattern.compile("\\d{1,9}");

  private StatusDocument() {}

  static ObjectNode of(ElectionStatus status, ElectionMonitor monitor) {
    ObjectNode json = of(status, monitor.engine());
    if (monitor.isDraining() && !status.isLeader()) {
      json.put("draining", true);
    }
    List<String> warnings = monitor.warnings();
    if (!warnings.isEmpty()) {
      warnings.forEach(json.putArray("warnings")::add);
    }
    return json;
  }

  static ObjectNode of(ElectionStatus status, Engine engine) {
    ObjectNode json =
        Json.object()
            .put("clusterId", status.clusterId())
            .put("nodeId", status.nodeId())
            .put("role", status.role().name())
            .put("term", status.term())
            .put("votedFor", status.votedFor());
    putLeader(json, status.leader())
        .put("isLeader", status.isLeader())
        .put("leaseRemainingMs", status.leaseRemaining().toMillis())
        .put("paused", status.paused())
        .put("storage", status.storage())
        .put("version", Version.built())
        .put("engine", engine.name());
    if (!engine.equals(Engine.RAFT)) {
      json.put("engineDescription", engine.description());
    }
    json.set("configuration", configuration(status.configuration()));
    Impediment impediment = status.impediment();
    if (impediment == null) {
      json.putNull("impediment");
    } else {
      json.putObject("impediment")
          .put("kind", impediment.kind().name())
          .put("detail", impediment.detail());
    }
    json.set("members", members(status));
    return json;
  }

  /**
   * Who leads, as far as the node knows; both fields are null if it knows nobody. Members have
   * numbers. Where another engine decides, a leader may have a name instead.
   */
  static ObjectNode putLeader(ObjectNode json, @Nullable Leader leader) {
    if (leader == null) {
      return json.putNull("leaderId").putNull("leaderAddress");
    }
    if (NUMBER.matcher(leader.id()).matches()) {
      json.put("leaderId", Integer.parseInt(leader.id()));
    } else {
      json.putNull("leaderId").put("leaderName", leader.id());
    }
    return json.put("leaderAddress", leader.address().isEmpty() ? null : leader.address());
  }

  /** Which list of members it is. */
  static ObjectNode configuration(Configuration configuration) {
    return Json.object()
        .put("term", configuration.term())
        .put("version", configuration.version())
        .put("committed", configuration.settled());
  }

  static ArrayNode members(ElectionStatus status) {
    ArrayNode members = Json.array();
    for (MemberStatus member : status.members()) {
      Member listed = status.configuration().member(member.id()).orElseThrow();
      members
          .addObject()
          .put("id", member.id())
          .put("address", member.address())
          .put("kind", listed.kind().name())
          .put("becomes", listed.becomes() == null ? null : listed.becomes().name())
          .put("self", member.self())
          .put("reachable", member.reachable())
          .put("lastContactMs", milliseconds(member.lastContact()));
    }
    return members;
  }

  private static @Nullable Long milliseconds(@Nullable Duration duration) {
    return duration == null ? null : (Long) duration.toMillis();
  }
}
