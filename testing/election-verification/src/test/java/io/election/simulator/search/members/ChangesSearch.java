package io.election.simulator.search.members;

import static io.election.simulator.search.members.Cluster.ALL;
import static io.election.simulator.search.members.Cluster.HIGHEST;
import static io.election.simulator.search.members.Cluster.NODES;
import static io.election.simulator.search.members.Cluster.has;
import static io.election.simulator.search.members.Cluster.isMajority;
import static io.election.simulator.search.members.Cluster.isOlder;
import static io.election.simulator.search.members.Cluster.list;
import static io.election.simulator.search.members.Cluster.termOf;
import static io.election.simulator.search.members.Cluster.versionOf;
import static io.election.simulator.search.members.Cluster.votersOf;

import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * Visits every state of a cluster whose members change, breadth first, by the rules C1 to C7 alone:
 * the real machines have too many states for four terms and four versions. Nodes crash and lose a
 * list that is not written.
 */
final class ChangesSearch {

  private static final long MOST_STATES = 30_000_000;

  private final @Nullable WrongRule wrong;
  private final Cluster now = new Cluster();
  private final Cluster next = new Cluster();
  private final long[] packed = new long[2];
  private long[] visited = new long[1 << 20];
  private long[] queue = new long[1 << 20];
  private int head;
  private int tail;
  private long size;
  private long changes;
  private @Nullable String violation;

  /** A rule that is left out. */
  enum WrongRule {
    /** C7: a lease that was computed under the former list goes on. */
    KEEPS_OLD_LEASE,
    /** C4, C5: a change begins before the list of the last one is committed. */
    NO_CONFIG_CHECK,
    /** C4, C5: who has the list counts, whatever term it is in and whatever it has promised. */
    NO_TERM_CHECK,
    /** C3: the winner leaves the list in the term in which it was made. */
    TERM_NOT_REWRITTEN,
    /** C5: several voters change at once. */
    ANY_CHANGE,
    /** C3: a candidate rewrites its list with its own vote. */
    EAGER,
    /** C4: the leader counts itself before its list is on disk. */
    COUNTS_ITSELF_EARLY,
    /** C2: a voter helps who knows an older list than itself. */
    HELPS_OLDER_LIST,
    /** C2: who is no voter of its own list stands, and counts itself. */
    STRANGER_STANDS
  }

  /**
   * @param wrong the rule that is left out; null for none
   */
  ChangesSearch(@Nullable WrongRule wrong) {
    this.wrong = wrong;
  }

  /**
   * What was looked at.
   *
   * @param isComplete whether that was every state
   * @param violation what two nodes did that only one may; null if nothing
   */
  record Result(long states, long changes, boolean isComplete, @Nullable String violation) {}

  Result run() {
    visit(now);
    while (head != tail && violation == null && size < MOST_STATES) {
      now.unpack(queue[head], queue[head + 1]);
      head = (head + 2) & queue.length - 1;
      expand();
    }
    return new Result(size, changes, head == tail, violation);
  }

  private boolean isWrong(WrongRule rule) {
    return wrong == rule;
  }

  private void expand() {
    for (int node = 0; node < NODES; node++) {
      standInVain(node);
      write(node);
      crash(node);
      formerLeaseEnds(node);
      for (int members = 1; members <= ALL; members++) {
        elect(node, members);
        change(node, members);
      }
      for (int other = 0; other < NODES; other++) {
        if (other != node) {
          adopt(node, other);
          heartbeat(node, other);
          promiseEnds(node, other);
        }
      }
    }
  }

  private Cluster begin() {
    next.become(now);
    return next;
  }

  private boolean mayStand(int node) {
    return now.term[node] < HIGHEST
        && !now.leads[node]
        && !now.isBound(node)
        && (isWrong(WrongRule.STRANGER_STANDS) || has(votersOf(now.known[node]), node));
  }

  /** Only the wrong rule makes something of it: else a vain candidacy is as good as none. */
  private void standInVain(int node) {
    if (isWrong(WrongRule.EAGER) && mayStand(node)) {
      Cluster after = begin();
      after.term[node]++;
      rewriteTerm(after, node);
      after.durable[node] = after.known[node];
      visit(after);
    }
  }

  private static void rewriteTerm(Cluster cluster, int node) {
    int list = cluster.known[node];
    cluster.known[node] = list(cluster.term[node], versionOf(list), votersOf(list));
  }

  /** These members elect a node: itself among them, and none that knows a newer list (C2). */
  private void elect(int candidate, int members) {
    int voters = votersOf(now.known[candidate]);
    int counted =
        isWrong(WrongRule.STRANGER_STANDS)
            ? Integer.bitCount(members)
            : Integer.bitCount(members & voters);
    if (!has(members, candidate)
        || (members & ~voters & ~(1 << candidate)) != 0
        || counted <= Integer.bitCount(voters) / 2
        || !mayStand(candidate)) {
      return;
    }
    int term = now.term[candidate] + 1;
    for (int member = 0; member < NODES; member++) {
      if (member != candidate && has(members, member) && !mayVote(member, candidate, term)) {
        return;
      }
    }
    Cluster after = begin();
    for (int member = 0; member < NODES; member++) {
      if (has(members, member)) {
        after.stepDown(member);
        after.term[member] = term;
      } else if (now.leads[member] && now.term[member] == term) {
        violation = "two nodes lead in term " + term;
      }
    }
    after.leads[candidate] = true;
    if (!isWrong(WrongRule.TERM_NOT_REWRITTEN)) {
      rewriteTerm(after, candidate);
    }
    visit(after);
  }

  private boolean mayVote(int voter, int candidate, int term) {
    return now.term[voter] < term
        && (!isOlder(now.known[candidate], now.known[voter]) || isWrong(WrongRule.HELPS_OLDER_LIST))
        && !now.hasLease(voter)
        && !now.isBound(voter);
  }

  /** C1. */
  private void adopt(int node, int from) {
    if (!now.leads[node] && isOlder(now.known[node], now.known[from])) {
      Cluster after = begin();
      after.known[node] = now.known[from];
      visit(after);
    }
  }

  private void write(int node) {
    if (now.durable[node] != now.known[node]) {
      Cluster after = begin();
      after.durable[node] = now.known[node];
      visit(after);
    }
  }

  private void crash(int node) {
    if (now.leads[node] || now.durable[node] != now.known[node]) {
      Cluster after = begin();
      after.stepDown(node);
      after.known[node] = now.durable[node];
      visit(after);
    }
  }

  /** A member, or who learns, hears the leader and promises. */
  private void heartbeat(int leader, int follower) {
    if (now.leads[leader]
        && (now.term[follower] < now.term[leader]
            || now.term[follower] == now.term[leader] && !now.leads[follower])) {
      Cluster after = begin();
      after.stepDown(follower);
      after.term[follower] = now.term[leader];
      after.promised[leader] |= 1 << follower;
      visit(after);
    }
  }

  private void promiseEnds(int leader, int follower) {
    if (has(now.promised[leader], follower)) {
      Cluster after = begin();
      after.promised[leader] &= ~(1 << follower);
      visit(after);
    }
  }

  private void formerLeaseEnds(int leader) {
    if (now.former[leader] != 0) {
      Cluster after = begin();
      after.former[leader] = 0;
      visit(after);
    }
  }

  /** C4: whose disk has the leader's list, in its term. */
  private int confirmed(int leader) {
    int list = now.known[leader];
    int confirmed = isWrong(WrongRule.COUNTS_ITSELF_EARLY) ? 1 << leader : 0;
    for (int node = 0; node < NODES; node++) {
      boolean isInTerm = now.term[node] == now.term[leader] || isWrong(WrongRule.NO_TERM_CHECK);
      if (now.durable[node] == list && isInTerm) {
        confirmed |= 1 << node;
      }
    }
    return confirmed;
  }

  /** C5, C6. */
  private void change(int leader, int voters) {
    int list = now.known[leader];
    int changed = votersOf(list) ^ voters;
    int added = voters & changed;
    int promised = now.promised[leader];
    if (!now.leads[leader]
        || changed == 0
        || versionOf(list) == HIGHEST
        || !has(voters, leader)
        || !now.hasLease(leader) && !isWrong(WrongRule.NO_TERM_CHECK)
        || Integer.bitCount(changed) > 1 && !isWrong(WrongRule.ANY_CHANGE)) {
      return;
    }
    int confirmed = confirmed(leader);
    if (!isMajority(confirmed, votersOf(list)) && !isWrong(WrongRule.NO_CONFIG_CHECK)
        || (confirmed & promised & added) != added
        || !isMajority(promised | 1 << leader, voters) && !isWrong(WrongRule.NO_TERM_CHECK)) {
      return;
    }
    changes++;
    Cluster after = begin();
    int term = isWrong(WrongRule.TERM_NOT_REWRITTEN) ? termOf(list) : now.term[leader];
    after.known[leader] = list(term, versionOf(list) + 1, voters);
    visit(after);
    if (isWrong(WrongRule.KEEPS_OLD_LEASE)) {
      // Whichever list it was computed under, the longest lease goes on.
      after.former[leader] = votersOf(list);
      visit(after);
    }
  }

  private void visit(Cluster state) {
    state.pack(packed);
    if (!isNew(fingerprint(packed[0], packed[1]))) {
      return;
    }
    int leases = 0;
    for (int node = 0; node < NODES; node++) {
      leases += state.hasLease(node) ? 1 : 0;
    }
    if (leases > 1 && violation == null) {
      violation = "two nodes hold a lease";
    }
    queue[tail] = packed[0];
    queue[tail + 1] = packed[1];
    tail = (tail + 2) & queue.length - 1;
    if (tail == head) {
      long[] longer = new long[2 * queue.length];
      System.arraycopy(queue, head, longer, 0, queue.length - head);
      System.arraycopy(queue, 0, longer, queue.length - head, head);
      head = 0;
      tail = queue.length;
      queue = longer;
    }
  }

  /** Of ten million states two share one with a probability of three in a million. */
  private static long fingerprint(long first, long second) {
    long mixed = (first ^ first >>> 32) * 0x9E3779B97F4A7C15L;
    mixed = (mixed ^ mixed >>> 29 ^ second) * 0xBF58476D1CE4E5B9L;
    mixed = (mixed ^ mixed >>> 32) * 0x94D049BB133111EBL;
    return (mixed ^ mixed >>> 31) | 1;
  }

  private boolean isNew(long fingerprint) {
    if (size * 2 > visited.length) {
      long[] before = visited;
      visited = new long[2 * before.length];
      Arrays.stream(before).filter(each -> each != 0).forEach(each -> visited[slot(each)] = each);
    }
    int slot = slot(fingerprint);
    if (visited[slot] == fingerprint) {
      return false;
    }
    visited[slot] = fingerprint;
    size++;
    return true;
  }

  private int slot(long fingerprint) {
    int slot = (int) (fingerprint >>> 20) & visited.length - 1;
    while (visited[slot] != 0 && visited[slot] != fingerprint) {
      slot = slot + 1 & visited.length - 1;
    }
    return slot;
  }
}
