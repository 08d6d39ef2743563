package io.election.simulator.search;

import java.util.EnumSet;
import java.util.List;
import java.util.Set;

/**
 * Where the search ends. A bound cuts states off; it hides no violation within.
 *
 * <p>Beside these, always: a cluster of three that starts with empty disks; clocks of one rate
 * (what drift does is for the simulator); no store that fails, and none whose write is still under
 * way when half a timeout has passed (rule T5 is for the simulator); all processes of a node sign
 * alike, so no restarted node is taken for a twin; nobody is told to hand over or to stop. A
 * heartbeat that would only wait for the disk comes when the write has ended, for that is when it
 * is taken in.
 *
 * <p>A node that loses its record has no vote in the terms that it forgot only if somebody tells it
 * of them, and a member that lags behind does not. So a record is lost only while no other node
 * could use its vote once more: each of them is in a later term, or gave its vote to the same
 * candidate; and only while it has made a promise, for without one it is as good as a node that was
 * away. Nobody tells it anything here; and all listen to it at once, though it comes with another
 * directory.
 *
 * @param terms no node goes to a higher term than this, nor asks for one
 * @param crashes how many processes end, all nodes together
 * @param recordsAreLost whether each crash takes the record with it; else none does
 * @param states how many states are looked at before the search gives up, incomplete
 */
record Bounds(long terms, int crashes, boolean recordsAreLost, long states) {

  /** Complete in some seconds: what a build searches. */
  static final Bounds NO_CRASH = new Bounds(2, 0, false, 5_000_000);

  /** Complete in less than a minute. */
  static final Bounds DEFAULT = new Bounds(2, 1, false, 5_000_000);

  /** One node loses its directory and starts again at once. */
  static final Bounds LOST_DIRECTORY = new Bounds(2, 1, true, 5_000_000);

  String inWords() {
    return ("3 nodes, terms up to %d, %s, pre-vote on, equal clocks in steps of half a"
            + " timeout, every message lost, delayed, doubled and reordered, no store failing or slower"
            + " than half a timeout, no one told to hand over or to stop")
        .formatted(terms, crashesInWords());
  }

  private String crashesInWords() {
    return crashes == 0
        ? "no crash"
        : "%d crash with restart%s".formatted(crashes, recordsAreLost ? " on an empty disk" : "");
  }

  /** How a process ends. */
  List<Event> crashes(int left) {
    if (left == 0) {
      return List.of();
    }
    return recordsAreLost
        ? List.of(new Event.StartsWithoutItsRecord())
        : List.of(new Event.Restarts(false), new Event.Restarts(true));
  }

  /** What a search within these bounds must have come by. */
  Set<Witness> witnesses() {
    Set<Witness> lost = EnumSet.of(Witness.LOSS_OF_A_PROMISE, Witness.LOSS_UNDER_A_LEASE);
    Set<Witness> all = EnumSet.complementOf(EnumSet.copyOf(lost));
    if (recordsAreLost || crashes == 0) {
      all.removeIf(witness -> witness.name().startsWith("CRASH"));
    }
    if (recordsAreLost) {
      all.addAll(lost);
    }
    return all;
  }

  /** Whether this leads out of the bounds. */
  boolean cutOff(Transition transition) {
    if (transition.next().term > terms) {
      return true;
    }
    for (Departure departure : transition.departures()) {
      if (departure instanceof Departure.Asks asks && asks.term() > terms) {
        return true;
      }
    }
    return false;
  }
}
