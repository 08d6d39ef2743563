package io.election.simulator.search.members;

import java.util.Arrays;

/**
 * Three nodes and what each knows of the members, as C1 to C8 see it. An election is one step, and
 * so is a heartbeat with its answer. Time is only an order: a promise holds while its leader counts
 * on it, and both end together, since a leader's belief ends before the promise does (rules D4,
 * D5).
 */
final class Cluster {

  static final int NODES = 3;
  static final int ALL = 7;

  /** The highest term and the highest version. */
  static final int HIGHEST = 4;

  private static final int BITS = 28;

  /** All orders of the nodes, in which a cluster is the same. */
  private static final int[][] ORDERS = {
    {0, 1, 2}, {0, 2, 1}, {1, 0, 2}, {1, 2, 0}, {2, 0, 1}, {2, 1, 0}
  };

  final int[] term = new int[NODES];

  /** The newest list that each knows, as {@link #list} packs it. */
  final int[] known = new int[NODES];

  /** The list on its disk. */
  final int[] durable = new int[NODES];

  final boolean[] leads = new boolean[NODES];

  /** Whose promises a leader counts on. */
  final int[] promised = new int[NODES];

  /** The voters before some change, where a wrong rule counts on them still; else none. */
  final int[] former = new int[NODES];

  /** A cluster that has yet to elect its first leader. */
  Cluster() {
    Arrays.fill(known, list(0, 0, ALL));
    Arrays.fill(durable, list(0, 0, ALL));
  }

  /** A list by its term, version and voters. */
  static int list(int term, int version, int voters) {
    return term << 6 | version << 3 | voters;
  }

  static int termOf(int list) {
    return list >> 6;
  }

  static int versionOf(int list) {
    return list >> 3 & 7;
  }

  static int votersOf(int list) {
    return list & 7;
  }

  static boolean isOlder(int list, int other) {
    return list >> 3 < other >> 3;
  }

  static boolean has(int members, int node) {
    return (members >> node & 1) == 1;
  }

  static boolean isMajority(int members, int voters) {
    return Integer.bitCount(members & voters) > Integer.bitCount(voters) / 2;
  }

  /** Whether some leader counts on this node. */
  boolean isBound(int node) {
    for (int leader = 0; leader < NODES; leader++) {
      if (has(promised[leader], node)) {
        return true;
      }
    }
    return false;
  }

  void stepDown(int node) {
    leads[node] = false;
    promised[node] = 0;
    former[node] = 0;
  }

  void become(Cluster other) {
    System.arraycopy(other.term, 0, term, 0, NODES);
    System.arraycopy(other.known, 0, known, 0, NODES);
    System.arraycopy(other.durable, 0, durable, 0, NODES);
    System.arraycopy(other.leads, 0, leads, 0, NODES);
    System.arraycopy(other.promised, 0, promised, 0, NODES);
    System.arraycopy(other.former, 0, former, 0, NODES);
  }

  /** Reads what {@link #pack} has written. */
  void unpack(long first, long second) {
    unpack(2, first >>> BITS);
    unpack(1, first);
    unpack(0, second);
  }

  private void unpack(int node, long bits) {
    promised[node] = (int) bits & 7;
    leads[node] = (bits >> 3 & 1) == 1;
    durable[node] = (int) (bits >> 4) & 511;
    known[node] = (int) (bits >> 13) & 511;
    term[node] = (int) (bits >> 22) & 7;
    former[node] = (int) (bits >> 25) & 7;
  }

  private long pack(int node, int[] order) {
    return (long) permuted(former[node], order) << 25
        | (long) term[node] << 22
        | (long) inOrder(known[node], order) << 13
        | (long) inOrder(durable[node], order) << 4
        | (leads[node] ? 8 : 0)
        | permuted(promised[node], order);
  }

  private static int inOrder(int list, int[] order) {
    return list & ~7 | permuted(list & 7, order);
  }

  private static int permuted(int members, int[] order) {
    return (members & 1) << order[0]
        | (members >> 1 & 1) << order[1]
        | (members >> 2 & 1) << order[2];
  }

  /** L1, C7: whether a majority of the voters of a leader's newest list is bound to it. */
  boolean hasLease(int leader) {
    int bound = promised[leader] | 1 << leader;
    return leads[leader]
        && (isMajority(bound, votersOf(known[leader]))
            || former[leader] != 0 && isMajority(bound, former[leader]));
  }

  /** Few orders are left when those that differ in more than names are sorted. */
  private boolean isInOrder(int[] order) {
    for (int node = 0; node < NODES; node++) {
      for (int other = 0; other < NODES; other++) {
        if (order[node] < order[other] && rank(node) < rank(other)) {
          return false;
        }
      }
    }
    return true;
  }

  private int rank(int node) {
    return (term[node] << 13 | known[node] >> 3 << 7 | durable[node] >> 3 << 1)
        + (leads[node] ? 1 : 0);
  }

  /** Packs it into two numbers, the same for clusters that differ in the names of nodes alone. */
  void pack(long[] packed) {
    packed[0] = Long.MAX_VALUE;
    for (int[] order : ORDERS) {
      if (!isInOrder(order)) {
        continue;
      }
      long a = pack(0, order);
      long b = pack(1, order);
      long c = pack(2, order);
      long first = (order[0] == 2 ? a : order[1] == 2 ? b : c) << BITS;
      first |= order[0] == 1 ? a : order[1] == 1 ? b : c;
      long second = order[0] == 0 ? a : order[1] == 0 ? b : c;
      if (first < packed[0] || first == packed[0] && second < packed[1]) {
        packed[0] = first;
        packed[1] = second;
      }
    }
  }
}
