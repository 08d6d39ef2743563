package io.election.storage.tck.crash;

import io.election.api.store.PersistentState;
import java.util.Optional;
import java.util.Set;

/**
 * What a store may show after a crash from now on: the last state that was acknowledged or shown,
 * and one whose save is under way.
 *
 * @param states empty stands for a node that has never saved anything
 */
public record PossibleStates(Set<Optional<PersistentState>> states) implements DiskEntry {

  static final PossibleStates NOTHING_SAVED = new PossibleStates(Set.of(Optional.empty()));

  static PossibleStates only(Optional<PersistentState> state) {
    return new PossibleStates(Set.of(state));
  }

  /** A save has begun over this one state. */
  static PossibleStates either(Optional<PersistentState> before, PersistentState after) {
    return new PossibleStates(Set.of(before, Optional.of(after)));
  }

  /** Whether something was acknowledged, so that a node must not take itself for new. */
  boolean somethingSaved() {
    return !states.contains(Optional.<PersistentState>empty());
  }
}
