package io.election.tasks.internal.calls;

import io.election.api.Election;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Finds the nearest call of an election, a lock or a job among one call and the calls around it,
 * without a walk through them. It is immutable, and shares its tree with that of the outer call.
 *
 * @param outermost the call at which it ends. That call may get an outer one later
 * @param depth the number of its calls
 */
record CallIndex(@Nullable Node tree, GuardedCall outermost, int depth) {

  /** The key of each call that is a job's run or a part of it. */
  static final Object JOB = new Object();

  /** Each bit of a key's hash chooses a branch. */
  record Node(Object key, GuardedCall call, int depth, @Nullable Node zero, @Nullable Node one) {}

  /** Returns the index of a call, which is built at the first use. */
  static CallIndex of(GuardedCall call) {
    Deque<GuardedCall> missing = new ArrayDeque<>();
    GuardedCall next = call;
    CallIndex index = next.index;
    while (index == null) {
      missing.push(next);
      GuardedCall outer = next.outer;
      if (outer == null) {
        index = new CallIndex(null, next, 0);
      } else {
        next = outer;
        index = outer.index;
      }
    }
    for (GuardedCall inner : missing) {
      index = index.with(inner);
      inner.index = index;
    }
    return index;
  }

  /** Returns the keys of the calls of an election. */
  static List<Object> keysOf(Election election) {
    NameLock lock = NameLock.of(election);
    return lock == null ? List.of(election) : List.of(election, lock);
  }

  private CallIndex with(GuardedCall call) {
    Node grown = tree;
    if (call.election != null) {
      for (Object key : keysOf(call.election)) {
        grown = put(grown, key, key.hashCode(), call);
      }
    }
    if (call.due().isPresent()) {
      grown = put(grown, JOB, JOB.hashCode(), call);
    }
    return new CallIndex(grown, outermost, depth + 1);
  }

  private Node put(@Nullable Node node, Object key, int bits, GuardedCall call) {
    if (node == null) {
      return new Node(key, call, depth, null, null);
    } else if (key.equals(node.key())) {
      return new Node(key, call, depth, node.zero(), node.one());
    }
    boolean isZero = (bits & 1) == 0;
    Node branch = put(isZero ? node.zero() : node.one(), key, bits >>> 1, call);
    return new Node(
        node.key(),
        node.call(),
        node.depth(),
        isZero ? branch : node.zero(),
        isZero ? node.one() : branch);
  }

  /** Returns the nearest call that has one of these keys, or else the first one beyond it. */
  @Nullable GuardedCall nearest(List<Object> keys) {
    Node nearest = null;
    for (Object key : keys) {
      Node node = tree;
      for (int bits = key.hashCode(); node != null && !key.equals(node.key()); bits >>>= 1) {
        node = (bits & 1) == 0 ? node.zero() : node.one();
      }
      if (node != null && (nearest == null || node.depth() > nearest.depth())) {
        nearest = node;
      }
    }
    return nearest == null ? outermost.outer : nearest.call();
  }
}
