package io.election.engine;

import static io.election.engine.Peer.NODE_2;
import static org.assertj.core.api.Assertions.assertThat;

import io.election.api.Configuration;
import org.junit.jupiter.api.Test;

/** N4: how long a lease a leader may give to clients. */
class LeaseCapTest {

  private static final Configuration EARLIER = Node.THREE.withLeaseCap(5_000).whenSettled();

  /** It has a lease by node 2, whose disk still has the list of the earlier term. */
  private static Node newLeader() {
    Node node = Node.among(3).started();
    node.receives(EARLIER, NODE_2.asksForPreVote(1));
    node.turnedPreCandidate().turnedCandidate().turnedElectedLeader();
    node.isAnswered(EARLIER, NODE_2.accepts(1));
    return node;
  }

  /**
   * The last leader may have a newer list with a lower cap, and can still be elected with it (Raft,
   * figure 8).
   */
  @Test
  void listThatWasCommittedInAnEarlierTermAllowsNone() {
    Node node = newLeader();

    assertThat(node.mandate().inheritedLeaseCapMillis()).isEqualTo(5_000);
    assertThat(node.mandate().leaseCapMillis()).isZero();

    node.leadingUntil(700);
    assertThat(node.mandate().leaseCapMillis()).isEqualTo(5_000);
  }

  @Test
  void clientDoesNotWaitForTheNextHeartbeat() {
    assertThat(newLeader().isToGiveLeasesOf(5_000)).hasAtLeastOneElementOfType(Effect.Send.class);
  }

  @Test
  void clientThatWaitsForAShorterOneDoesNotLowerTheCap() {
    Node node = newLeader();

    node.isToGiveLeasesOf(1_000);
    node.leadingUntil(700);

    assertThat(node.mandate().leaseCapMillis()).isEqualTo(5_000);
  }
}
