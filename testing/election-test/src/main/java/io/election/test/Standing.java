package io.election.test;

import io.election.api.Configuration;
import io.election.api.ElectionEvent;
import io.election.api.ElectionStatus;
import io.election.api.ElectionStatus.MemberStatus;
import io.election.api.Leader;
import io.election.api.LeaderChanged;
import io.election.api.Leadership;
import io.election.api.LeadershipAcquired;
import io.election.api.LeadershipLost;
import io.election.api.LossReason;
import io.election.api.Member;
import io.election.api.Role;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Where a node stands: its term, who leads, what is left of its lease. A change returns the events
 * that tell of it, in their order. Any thread may ask.
 */
final class Standing {

  private static final int PORT_BEFORE_THE_FIRST = 7100;

  private final int nodeId;
  private final int nodes;

  // Guarded by this.
  private long term;
  private @Nullable Integer leaderId;
  private String leaderAddress = "";
  private Instant leaderSince = Instant.now();
  private Duration lease = Duration.ZERO;
  private Leadership lastLeadership = new FakeLeadership(0);
  private long lastSequence;
  private boolean paused;
  private boolean stopped;

  Standing(int nodeId, int nodes) {
    this.nodeId = nodeId;
    this.nodes = nodes;
  }

  synchronized ElectionEvent start() {
    return leaderChanged("the node started");
  }

  synchronized List<ElectionEvent> lead(long newTerm) {
    refuseIf(stopped, "this node has stopped");
    refuseIf(leads(), "this node leads in term " + term + " already; revoke that first");
    advanceTo(newTerm);
    know(nodeId, FakeElection.LEASE);
    leaderAddress = address(nodeId);
    lastLeadership = new FakeLeadership(newTerm);
    notifyAll();
    return List.of(
        leaderChanged("elected by a majority"),
        new LeadershipAcquired(++lastSequence, lastLeadership, Instant.now()));
  }

  synchronized List<ElectionEvent> stepDown(LossReason reason) {
    refuseIf(!leads(), "this node does not lead");
    know(null, Duration.ZERO);
    return List.of(
        new LeadershipLost(++lastSequence, term, Role.FOLLOWER, reason, Instant.now()),
        leaderChanged("this node stepped down, " + reason));
  }

  synchronized ElectionEvent follow(int otherNodeId, String address) {
    refuseIf(stopped, "this node has stopped");
    advanceTo(term + 1);
    know(otherNodeId, Duration.ZERO);
    leaderAddress = address;
    return leaderChanged("its heartbeat was heard");
  }

  /** Nothing is told if no leader was known. */
  synchronized Optional<ElectionEvent> missLeader() {
    if (leaderId == null) {
      return Optional.empty();
    }
    String reason = "node " + leaderId + " was not heard";
    know(null, Duration.ZERO);
    return Optional.of(leaderChanged(reason));
  }

  synchronized void setLease(Duration remaining) {
    refuseIf(!leads(), "this node does not lead");
    if (remaining.isNegative()) {
      throw new IllegalArgumentException("a lease is never less than zero: " + remaining);
    }
    lease = remaining;
  }

  synchronized void setPaused(boolean paused) {
    this.paused = paused;
  }

  synchronized void stop() {
    stopped = true;
    notifyAll();
  }

  synchronized boolean hasStopped() {
    return stopped;
  }

  /** Whether it was granted leadership, be the lease over or not. */
  synchronized boolean leads() {
    return leaderId != null && leaderId == nodeId;
  }

  synchronized Optional<Leadership> leadership() {
    return leads() && !lease.isZero() ? Optional.of(lastLeadership) : Optional.empty();
  }

  synchronized Optional<Leadership> awaitLeadership(Duration timeout) throws InterruptedException {
    long timeoutNanos = Math.max(0, TimeUnit.NANOSECONDS.convert(timeout));
    long beganNanos = System.nanoTime();
    while (true) {
      Optional<Leadership> leadership = leadership();
      long leftNanos = timeoutNanos - (System.nanoTime() - beganNanos);
      if (leadership.isPresent() || stopped || leftNanos <= 0) {
        return leadership;
      }
      TimeUnit.NANOSECONDS.timedWait(this, leftNanos);
    }
  }

  synchronized Optional<Leader> leader() {
    return leads() && lease.isZero() ? Optional.empty() : knownLeader();
  }

  synchronized ElectionStatus status() {
    return new ElectionStatus(
        "test",
        nodeId,
        role(),
        term,
        leaderId,
        leader().orElse(null),
        leadership().isPresent(),
        lease,
        leaderId != null && !leads(),
        paused,
        "none",
        null,
        Configuration.first(
            IntStream.rangeClosed(1, nodes).mapToObj(id -> Member.of(id, address(id))).toList()),
        IntStream.rangeClosed(1, nodes).mapToObj(this::member).toList(),
        Duration.ZERO);
  }

  private MemberStatus member(int id) {
    return new MemberStatus(id, address(id), id == nodeId, true, Duration.ZERO);
  }

  private Role role() {
    return leads() ? Role.LEADER : Role.FOLLOWER;
  }

  private void advanceTo(long next) {
    if (next <= term) {
      throw new IllegalArgumentException(
          String.format(
              Locale.ROOT, "a leadership after term %d has a higher term, not %d", term, next));
    }
    term = next;
  }

  private void know(@Nullable Integer leader, Duration leaseOfThisNode) {
    leaderId = leader;
    leaderSince = Instant.now();
    lease = leaseOfThisNode;
  }

  private Optional<Leader> knownLeader() {
    return Optional.ofNullable(leaderId)
        .map(id -> new Leader(String.valueOf(id), leaderAddress, term, leaderSince));
  }

  static String address(int id) {
    return "127.0.0.1:" + (PORT_BEFORE_THE_FIRST + id);
  }

  private LeaderChanged leaderChanged(String reason) {
    return new LeaderChanged(++lastSequence, knownLeader(), term, role(), reason, Instant.now());
  }

  private static void refuseIf(boolean impossible, String reason) {
    if (impossible) {
      throw new IllegalStateException(reason);
    }
  }

  private final class FakeLeadership implements Leadership {

    private final long itsTerm;

    private FakeLeadership(long itsTerm) {
      this.itsTerm = itsTerm;
    }

    @Override
    public long term() {
      return itsTerm;
    }

    @Override
    public Duration remaining() {
      synchronized (Standing.this) {
        return leads() && term == itsTerm ? lease : Duration.ZERO;
      }
    }

    @Override
    public String toString() {
      return "Leadership[term=" + itsTerm + ", remaining=" + remaining() + "]";
    }
  }
}
