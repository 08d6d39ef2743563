package io.election.cli.status;

import io.election.client.NodeStatus;
import io.election.engine.Quorum;
import java.util.stream.Collectors;

/** Reads the quorum out of a node's status, so that commands count as the election does. */
public final class Voters {

  private Voters() {}

  /** The members that vote; a member of unknown kind does. */
  public static Quorum of(NodeStatus status) {
    return new Quorum(
        status.members().stream()
            .filter(member -> !"LEARNER".equals(member.kind()))
            .map(NodeStatus.Member::id)
            .collect(Collectors.toSet()));
  }
}
