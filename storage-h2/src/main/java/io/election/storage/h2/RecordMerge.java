package io.election.storage.h2;

import io.election.api.Configuration;
import io.election.api.store.PersistentState;
import java.util.Objects;

/**
 * Makes one record of the two in a directory (rule T10). An interrupted move leaves two equal ones.
 * Versions up to 0.2.0 started afresh in the other store, so theirs can be of different clusters.
 */
final class RecordMerge {

  private RecordMerge() {}

  /** Returns a record that keeps the votes and promises of both; {@code last} was written last. */
  static PersistentState of(PersistentState last, PersistentState earlier) {
    return knowsMore(earlier.configuration(), last.configuration())
        ? above(earlier, last)
        : above(last, earlier);
  }

  private static boolean knowsMore(Configuration one, Configuration other) {
    return one.hasSettledBirth() == other.hasSettledBirth()
        ? !one.isStrangerTo(other) && other.isOlderThan(one)
        : one.hasSettledBirth();
  }

  private static PersistentState above(PersistentState kept, PersistentState dropped) {
    boolean isOneMember = kept.directory() == dropped.directory();
    boolean isCovered =
        dropped.term() == 0
            || dropped.term() < kept.term()
            || (isOneMember
                && dropped.term() == kept.term()
                && Objects.equals(dropped.vote(), kept.vote()));
    // Neither record has a vote in the next term, and its tokens are above those of both.
    return (isCovered ? kept : kept.advanceTo(dropped.term() + 1))
        .startedAtLeast(isOneMember ? dropped.starts() : 1)
        .withPromiseCap(Math.max(kept.promiseCapMillis(), dropped.promiseCapMillis()));
  }
}
