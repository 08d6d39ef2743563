package io.election.member.internal.loop;

import static org.assertj.core.api.Assertions.assertThat;

import io.election.api.Configuration;
import io.election.api.ElectionStatus;
import io.election.api.ElectionStatus.MemberStatus;
import io.election.engine.Timings;
import io.election.fixtures.ManualClock;
import java.util.List;
import org.junit.jupiter.api.Test;

class LiveElectionTest {

  /** Another thread asks between the publication of a list and the effects of that step. */
  @Test
  void statusShowsMembersAndALeaderWhoseAddressesAreNotLearnedYet() {
    LiveElection election =
        new LiveElection(
            new NodeDescription(
                "test", 1, RunningNode.MEMBERS, Timings.DEFAULT, 1, "memory", RunningNode.NAMED),
            new Addresses(List.of(), Configuration.NONE),
            RunningNode.shownLeader(new ManualClock()),
            null,
            task -> task,
            new WorkLeases(input -> {}, System::nanoTime),
            null);

    ElectionStatus status = election.status();

    assertThat(status.members()).extracting(MemberStatus::id).containsExactly(1, 2, 3);
    assertThat(status.leader().address()).isEqualTo(status.members().get(0).address());
  }
}
