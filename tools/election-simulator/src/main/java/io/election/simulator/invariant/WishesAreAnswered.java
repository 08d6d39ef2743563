package io.election.simulator.invariant;

import io.election.api.HandOverResult;
import io.election.api.HandOverResult.HandedOver;
import io.election.api.HandOverResult.NotLeading;
import io.election.api.transport.HeartbeatRequest;
import io.election.api.transport.PeerRequest;
import io.election.api.transport.PeerResponse;
import io.election.api.transport.TableRequest;
import io.election.api.transport.TimeoutNowRequest;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;

/**
 * Each wish that a node hand its leadership over is answered once, truly, and when the longest
 * timeout has passed after the drain (rules H3, R3). A timer may be late and a process or its loop
 * may stand still, which nobody can tell from outside: so a node is late when it is heard again, a
 * longest timeout of true time after it was heard with the answer due by its own clock.
 */
public final class WishesAreAnswered implements Invariant {

  private static final long NOT_YET = Long.MAX_VALUE;

  private final long longestNanos;
  private final long longestDrainNanos;

  /** The term that the node drains, until its first request after the drain; else 0. */
  private long drainedTerm;

  private long drainUntilNanos;

  /** The latest end of a promise that the node has asked for; no lease of its lasts longer. */
  private long askedUntilNanos = Long.MIN_VALUE;

  private final Map<Integer, Map<Long, Wish>> openByNode = new HashMap<>();

  private static final class Wish {
    private final long atNanos;
    private long heardWhenDueAtNanos = NOT_YET;

    private Wish(long atNanos) {
      this.atNanos = atNanos;
    }
  }

  /** An empty memory. */
  public WishesAreAnswered(WatchedCluster cluster) {
    longestNanos = cluster.longestHandOver().toNanos();
    longestDrainNanos = Math.max(longestNanos, cluster.drainTimeout().toNanos());
  }

  @Override
  public void leadershipEnded(Moment node, long term) {
    drainedTerm = term;
    // R3: a drain lasts as long as the lease that was shown, which work may have lengthened (A4).
    drainUntilNanos = Math.max(node.clockNanos() + longestDrainNanos, askedUntilNanos);
  }

  @Override
  public void workStopped(int node, long term) {
    if (term == drainedTerm) {
      drainUntilNanos = Long.MIN_VALUE;
    }
  }

  @Override
  public void handOverWished(Moment node, long wish) {
    open(node).put(wish, new Wish(node.clockNanos()));
  }

  @Override
  public void handOverAnswered(Moment node, long wish, HandOverResult result) {
    if (open(node).remove(wish) == null) {
      throw new Violation("H3: node %d answers a wish that is not open: %s", node.node(), result);
    }
    if (!isTrue(node.status(), result)) {
      throw new Violation("H3: node %d answers %s, and is %s", node.node(), result, node.status());
    }
  }

  private Map<Long, Wish> open(Moment node) {
    return openByNode.computeIfAbsent(node.node(), id -> new HashMap<>());
  }

  private static boolean isTrue(Answer status, HandOverResult result) {
    if (result instanceof HandedOver to) {
      return to.leaderId() != status.node()
          && Objects.equals(status.leaderId(), to.leaderId())
          && status.term() == to.term();
    }
    return !(result instanceof NotLeading && status.isLeader());
  }

  @Override
  public void requestLeft(Moment sender, int recipient, PeerRequest request) {
    if (request instanceof HeartbeatRequest heartbeat) {
      askedUntilNanos =
          Math.max(askedUntilNanos, sender.clockNanos() + heartbeat.promise().lengthNanos());
    }
    boolean drains = drainedTerm != 0 && request.term() == drainedTerm;
    if (request instanceof TimeoutNowRequest || sender.clockNanos() >= drainUntilNanos) {
      drainedTerm = 0;
    }
    if (drains || (request instanceof TableRequest && sender.status().isLeader())) {
      // N17, R2: its heir learns, or its work stops; the time counts from then.
      open(sender).replaceAll((number, wish) -> new Wish(sender.clockNanos()));
    }
    requireInTime(sender);
  }

  @Override
  public void responseLeft(Moment sender, PeerRequest request, PeerResponse response) {
    if (drainedTerm != 0 && sender.clockNanos() < drainUntilNanos) {
      // The only member of a cluster drains without sending a request.
      open(sender).replaceAll((number, wish) -> new Wish(sender.clockNanos()));
    }
    requireInTime(sender);
  }

  private void requireInTime(Moment node) {
    for (Wish wish : open(node).values()) {
      if (node.clockNanos() >= wish.atNanos + longestNanos) {
        long now = node.status().returnedAtNanos();
        wish.heardWhenDueAtNanos = Math.min(wish.heardWhenDueAtNanos, now);
        if (now - wish.heardWhenDueAtNanos >= longestNanos) {
          throw new Violation(
              "H3: node %d has not answered a wish for %d ns, and %d should be enough",
              node.node(), node.clockNanos() - wish.atNanos, longestNanos);
        }
      }
    }
  }
}
