package io.election.client;

import io.election.api.Configuration;
import io.election.api.ElectionEvent;
import io.election.api.ElectionMonitor;
import io.election.api.ElectionStatus;
import io.election.api.Role;
import io.election.client.internal.elections.LeasedElection;
import java.time.Duration;
import java.util.List;

/** As much as a contract asks of a monitor, for an election that has none. */
record ClientMonitor(LeasedElection election) implements ElectionMonitor {

  @Override
  public ElectionStatus status() {
    return new ElectionStatus(
        "test",
        1,
        Role.FOLLOWER,
        0,
        null,
        null,
        election.isLeader(),
        Duration.ZERO,
        false,
        false,
        "none",
        null,
        Configuration.NONE,
        List.of(),
        Duration.ZERO);
  }

  @Override
  public List<ElectionEvent> history() {
    return election.history();
  }
}
