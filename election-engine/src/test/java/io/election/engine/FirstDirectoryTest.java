package io.election.engine;

import static io.election.engine.Peer.NODE_2;
import static io.election.engine.Peer.SELF;
import static org.assertj.core.api.Assertions.assertThat;

import io.election.api.Configuration;
import io.election.api.Member;
import io.election.api.store.PersistentState;
import io.election.api.transport.PeerRequest;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Rule B8. The list names no directory. */
class FirstDirectoryTest {
  private static final long BIRTH = 7;
  private static final Configuration LIST =
      new Configuration(
          BIRTH,
          1,
          0,
          true,
          Stream.of(1, 2, 3).map(id -> new Member(id, "node-" + id, 7100 + id)).toList());
  private static final PersistentState VOTED = Node.record(1, 2).withConfiguration(LIST);
  private static final FirstDirectory LOST = new FirstDirectory(BIRTH, VOTED.directory() + 1);

  @Test
  void onlyTheFirstDirectoryThatVotesInAClusterIsRemembered() {
    FirstDirectory own = new FirstDirectory(BIRTH, VOTED.directory());
    Configuration naming = LIST.with(LIST.members().getFirst().on(VOTED.directory()));

    assertThat(FirstDirectory.toRemember(VOTED, 1, null)).isEqualTo(own);
    assertThat(FirstDirectory.toRemember(VOTED, 1, new FirstDirectory(9, 1))).isEqualTo(own);
    assertThat(FirstDirectory.toRemember(VOTED, 1, LOST)).isNull();
    assertThat(FirstDirectory.toRemember(VOTED.advanceTo(2), 1, null)).isNull();
    assertThat(FirstDirectory.toRemember(VOTED.withConfiguration(naming), 1, null)).isNull();
  }

  /** The longest timeout is 1,000 ms. */
  @ParameterizedTest
  @CsvSource({"999, true, false", "1000, false, false", "1000, true, true"})
  void aLaterDirectoryFollowsOnlyALeaderWithALeaseAndOnlyAfterATimeout(
      long millis, boolean hasLease, boolean follows) {
    RestoredState restored = new RestoredState(VOTED, 0).with(LOST);
    ElectionStateMachine machine =
        new ElectionStateMachine(
            SELF.sender(), Timings.DEFAULT, 1, restored, new ScriptedTimeouts(), 0);
    machine.start();
    PeerRequest heartbeat =
        hasLease ? NODE_2.heartbeat(1) : NODE_2.heartbeatWithoutLease(1, 1, Set.of());

    machine.step(
        Node.nanos(millis),
        new Input.RequestArrived(Node.EXCHANGE, Signatures.of(LIST, heartbeat)));

    assertThat(machine.view().leaderId() != null).isEqualTo(follows);
  }
}
