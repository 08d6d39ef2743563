package io.election.engine;

import io.election.api.LossReason;
import io.election.api.transport.HeartbeatRequest;
import io.election.api.transport.HeartbeatResponse;
import io.election.api.transport.Sender;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * {@code election.timings=auto}: as short as the network and the machines allow (rules A1 to A3).
 */
final class TunedPace implements Pace {

  private static final long DOUBLED_NANOS = Duration.ofMinutes(10).toNanos();
  private static final long SHORTEST_INTERVAL_NANOS = 5_000_000;
  private static final long SHORTEST_SPREAD_NANOS = 10_000_000;
  private static final int FEWEST_ROUNDS = 3;
  private static final int MOST_ROUNDS = 10;

  private final Timings timings;
  private final long floorNanos;
  private final RoundStatistics rounds;
  private final Delays delays = new Delays();
  private final Map<Integer, Need> needs = new HashMap<>();
  private PromiseLength length;
  private boolean mayShorten = true;
  private boolean leaseRanOut;
  private long confirmedNanos;

  /** The latest heartbeat of another leader; null if this node has led since. */
  private @Nullable HeartbeatRequest heard;

  /**
   * The last heartbeat of the leader whose silence made this node lead, until it turns out to live.
   */
  private @Nullable HeartbeatRequest deposed;

  /** What a follower has said; it counts for as long as it is long. */
  private record Need(long nanos, long saidAtNanos) {}

  TunedPace(int self, Timings timings, long floorNanos) {
    this.timings = timings;
    this.floorNanos = floorNanos;
    this.rounds = new RoundStatistics(self);
    this.length = new PromiseLength(floorNanos, timings.timeoutCeiling().toNanos());
    this.confirmedNanos = timings.askedNanos();
  }

  @Override
  public long lengthNanos(int member, long nowNanos) {
    Need need = needs.get(member);
    return need == null || nowNanos - need.saidAtNanos() > need.nanos()
        ? length.nanos()
        : Math.max(length.nanos(), need.nanos());
  }

  /** Ten times the one-way delay, or the configured spread if that is more. */
  @Override
  public long spreadNanos() {
    long measured = Math.max(SHORTEST_SPREAD_NANOS, 10 * rounds.percentileNanos() / 2);
    return Math.max(measured, timings.spreadNanos());
  }

  /** So often that the rounds which may be lost in a row take half of the length. */
  @Override
  public long intervalNanos() {
    int count =
        Math.max(FEWEST_ROUNDS, Math.min(MOST_ROUNDS, (int) Math.ceil(2 * rounds.lostInARow())));
    return Math.min(
        timings.heartbeatNanos(), Math.max(SHORTEST_INTERVAL_NANOS, length.nanos() / count));
  }

  @Override
  public long leaseNanos() {
    return Math.min(timings.leaseNanos(), (long) (confirmedNanos * (1 - timings.maxClockDrift())));
  }

  @Override
  public void elected(boolean byTimeout, long nowNanos) {
    if (heard == null && leaseRanOut) {
      doubleFrom(length.nanos(), nowNanos);
    } else if (mayShorten) {
      length = new PromiseLength(floorNanos, timings.timeoutCeiling().toNanos());
    }
    deposed = byTimeout ? heard : null;
    heard = null;
    leaseRanOut = false;
    delays.leaderChanged(nowNanos);
    slowDown(nowNanos);
    confirmedNanos = length.nanos();
  }

  @Override
  public void steppedDown(LossReason reason) {
    leaseRanOut = reason == LossReason.LOST_MAJORITY || reason == LossReason.SUSPENDED;
  }

  /** This was too short for a leader that lived. What never gets shorter is doubled only once. */
  private void doubleFrom(long tooShortNanos, long nowNanos) {
    length.raiseTo(
        2 * (mayShorten ? tooShortNanos : Math.min(tooShortNanos, timings.askedNanos())), nowNanos);
    length.keepUntil(nowNanos + DOUBLED_NANOS);
  }

  @Override
  public void sent(long round, long nowNanos) {
    if (delays.isWarmAt(nowNanos)) {
      rounds.sent(round, length.nanos(), nowNanos);
    }
  }

  @Override
  public void answered(
      long round, long roundTripNanos, HeartbeatResponse answer, Quorum quorum, long nowNanos) {
    Sender follower = answer.sender();
    if (deposed != null
        && deposed.sender().nodeId() == follower.nodeId()
        && deposed.sender().incarnation().equals(follower.incarnation())) {
      doubleFrom(deposed.promise().lengthNanos(), nowNanos);
      deposed = null;
    }
    if (mayShorten) {
      // Also the promise of who is far away must run until the next one has come back.
      long toBeHeard = (long) ((intervalNanos() + 2 * roundTripNanos) / usablePart());
      long needed = length.bounded(Math.max(answer.neededNanos(), toBeHeard));
      needs.put(follower.nodeId(), new Need(needed, nowNanos));
    }
    RoundStatistics.Round confirmed = rounds.answered(round, follower.nodeId(), quorum, nowNanos);
    if (confirmed != null) {
      confirmedNanos = confirmed.askedNanos();
      length.follow(neededToLead(nowNanos), nowNanos);
    }
  }

  /** The usable part of a lease has room for an interval, a slow round trip and a stall. */
  private long neededToLead(long nowNanos) {
    double spare = usablePart() - 1.0 / FEWEST_ROUNDS;
    return (long) ((1.3 * rounds.longestNanos(nowNanos) + delays.stallNanos(nowNanos)) / spare);
  }

  private double usablePart() {
    return (1 - 1.0 / Timings.PART_TO_END_IN) * (1 - timings.maxClockDrift());
  }

  @Override
  public long heard(HeartbeatRequest heartbeat, long nowNanos) {
    long neededNanos = delays.heard(heard, heartbeat, nowNanos);
    heard = heartbeat;
    return neededNanos;
  }

  @Override
  public void stalled(long lateNanos, long nowNanos) {
    delays.stalled(
        lateNanos, heard == null ? length.nanos() : heard.promise().lengthNanos(), nowNanos);
  }

  @Override
  public boolean slowDown(long nowNanos) {
    long before = length.nanos();
    length.raiseTo(timings.askedNanos(), nowNanos);
    return length.nanos() > before;
  }

  @Override
  public void neverShorten(long nowNanos) {
    mayShorten = false;
    needs.keySet().forEach(member -> length.raiseTo(lengthNanos(member, nowNanos), nowNanos));
    needs.clear();
    length.keepUntil(Long.MAX_VALUE);
  }
}
