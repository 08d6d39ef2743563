package io.election.engine;

import java.util.Collection;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Which peers know this very process (rule D11), and with which there is no agreement on who the
 * members are.
 */
final class Acquaintances {

  private final Set<Integer> strangers;
  private final Map<Integer, String> disagreeing = new TreeMap<>();

  /**
   * @param peers none of them has heard this process yet
   */
  Acquaintances(Collection<Integer> peers) {
    strangers = new TreeSet<>(peers);
  }

  /** The peer has answered this process, or names it as the one that it knows. */
  void know(int peer) {
    strangers.remove(peer);
  }

  /** The peer counts others as members, and no rule says who is right. */
  void disagree(int peer, String detail) {
    disagreeing.put(peer, detail);
  }

  void agree(int peer) {
    disagreeing.remove(peer);
  }

  /** Those that have not answered yet. */
  Set<Integer> strangers() {
    return strangers;
  }

  /** With whom, in one line; null if all agree. */
  @Nullable String disagreement() {
    return disagreeing.isEmpty() ? null : disagreeing.values().iterator().next();
  }
}
