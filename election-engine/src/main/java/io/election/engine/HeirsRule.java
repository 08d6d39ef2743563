package io.election.engine;

import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Who should lead when the leader dies: a leader names them (rule H5), and the first stands soonest
 * (rule H6).
 */
final class HeirsRule {

  private final NodeState node;
  private @Nullable Heirs named;

  HeirsRule(NodeState node) {
    this.node = node;
  }

  /** Names others when another member could lead, or this node leads no more. */
  void goOn() {
    Heirs present = present();
    if (!Objects.equals(present, named)) {
      named = present;
      node.outbox.add(new Effect.HeirsNamed(present));
    }
  }

  private @Nullable Heirs present() {
    LeaderState leader = node.leading();
    if (leader == null || !leader.isAnnounced()) {
      return null;
    }
    List<Integer> able = leader.successors().all(node.now());
    return able.isEmpty() ? null : new Heirs(leader.token(), able);
  }
}
