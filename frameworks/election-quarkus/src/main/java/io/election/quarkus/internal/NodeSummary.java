package io.election.quarkus.internal;

import io.election.api.DurationFormat;
import io.election.api.ElectionMonitor;
import io.election.engine.Timings;
import io.election.member.runtime.NodeConfiguration;
import jakarta.enterprise.inject.spi.CDI;
import java.util.Locale;
import java.util.stream.Collectors;

/** Describes in one line what the node of this process runs with. */
public final class NodeSummary {

  private NodeSummary() {}

  /** Takes the members from the monitor, because those on record replace the configured ones. */
  public static String of(ElectionMonitor monitor) {
    NodeConfiguration node = CDI.current().select(NodeConfiguration.class).get();
    Timings timings = node.timings();
    String members =
        monitor.status().members().stream()
            .map(member -> member.id() + "=" + member.address())
            .collect(Collectors.joining(", "));
    return String.format(
        Locale.ROOT,
        "node %d runs with %s; heartbeat %s, election timeout %s to %s%s; transport %s",
        node.nodeId(),
        members.isEmpty() ? "no members yet" : "members " + members,
        DurationFormat.milliseconds(timings.heartbeatInterval()),
        DurationFormat.milliseconds(timings.timeoutMin()),
        DurationFormat.milliseconds(timings.timeoutMax()),
        timings.timeoutFloor() == null ? "" : " until the leader tunes them",
        node.transport());
  }
}
