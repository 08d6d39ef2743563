package io.election.simulator;

import io.election.api.transport.PeerRequest;
import io.election.api.transport.PeerResponse;
import io.election.engine.Effect;
import io.election.engine.Heirs;
import io.election.engine.Input;
import io.election.engine.View;
import io.election.engine.named.NamedEffect;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Sees what nodes do, as they do it. */
public interface Watcher {

  /** A process of this node begins. */
  default void started(SimulatedNode node) {}

  /** The process of this node is gone. */
  default void crashed(SimulatedNode node) {}

  /** The node has taken an input in and shows its new view; the effects are not carried out yet. */
  default void stepped(SimulatedNode node, View before, Input input, List<Effect> effects) {}

  /** A request is about to leave. */
  default void requestLeaves(SimulatedNode node, int recipient, PeerRequest request) {}

  /** An answer is about to leave. */
  default void responseLeaves(SimulatedNode node, PeerRequest request, PeerResponse response) {}

  /** An effect has been carried out. The node may be crashed from here. */
  default void carriedOut(SimulatedNode node, Effect effect) {}

  /**
   * Outside of this node's process somebody keeps who may lead at once if it dies (rule H5).
   *
   * @param heirs null if nobody may
   */
  default void leavesTo(SimulatedNode node, @Nullable Heirs heirs) {}

  /** Named elections at this node want this done; it is about to be. */
  default void carriedOut(SimulatedNode node, NamedEffect effect) {}
}
