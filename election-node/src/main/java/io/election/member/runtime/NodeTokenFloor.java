package io.election.member.runtime;

import io.election.api.lease.TokenFloor;
import io.election.api.store.ElectionStore;
import io.election.api.store.PersistentState;
import io.election.api.store.StoreException;
import io.election.engine.RestoredState;
import io.election.engine.TermFloor;
import io.election.member.keys.Settings;
import io.election.member.keys.StartRefusedException;

/** Applies {@code election.token-floor} and {@code election.named.token-floor} to a node. */
record NodeTokenFloor(TermFloor floor) {

  /**
   * @throws StartRefusedException if a value is no floor, or no term reaches it
   */
  static TermFloor read(Settings keys) {
    TermFloor all =
        keys.value("election.token-floor", text -> TermFloor.ofAllTokens(TokenFloor.parse(text)));
    TermFloor named =
        keys.value(
            "election.named.token-floor", text -> TermFloor.ofNamedTokens(TokenFloor.parse(text)));
    return all.term() >= named.term() ? all : named;
  }

  /**
   * Raises the term on record, durably, if it is below the floor (rule F1).
   *
   * @throws StartRefusedException if the term cannot be raised now
   */
  RestoredState raise(RestoredState restored, ElectionStore store, int nodeId)
      throws StoreException {
    PersistentState raised;
    try {
      raised = floor.raise(restored.state(), nodeId);
    } catch (IllegalArgumentException refused) {
      throw new StartRefusedException(
          refused, "node %s cannot raise its floor for tokens: %s", nodeId, refused.getMessage());
    }
    if (raised.term() == restored.state().term()) {
      return restored;
    }
    store.save(raised);
    NodeLog.info(
        "node %s raised its term from %s to %s, because of the floor for tokens",
        nodeId, restored.state().term(), raised.term());
    return new RestoredState(raised, restored.quietNanos())
        .with(restored.founding(), restored.supersession());
  }
}
