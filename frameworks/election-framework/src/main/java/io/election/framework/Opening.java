package io.election.framework;

import java.util.function.Supplier;

/**
 * Opens the node or client of one start.
 *
 * @param isChecked whether nothing is left to refuse, so that the start need not wait for it
 */
record Opening(Supplier<Participant> participant, boolean isChecked) {

  /** Returns the first step of a start whose checks are all a part of the opening. */
  static Supplier<Opening> unchecked(Supplier<Participant> participant) {
    return () -> new Opening(participant, false);
  }
}
