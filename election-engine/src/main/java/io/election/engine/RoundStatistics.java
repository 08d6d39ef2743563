package io.election.engine;

import java.util.HashSet;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** How long a leader waits until a majority has answered a round, and how often none does. */
final class RoundStatistics {

  /** The longest of so many round trips stands for their 99th percentile. */
  private static final int BATCH = 100;

  /** So much does one round count in the share of those that were lost. */
  private static final double WEIGHT = 0.001;

  private final int self;
  private final NavigableMap<Long, Round> open = new TreeMap<>();
  private final RecentMaximum longest = new RecentMaximum();
  private double loss;
  private int inBatch;
  private long longestOfBatchNanos;
  private long percentileNanos;

  /**
   * @param askedNanos the shortest promise that it asked for
   */
  record Round(long sentAtNanos, long askedNanos, Set<Integer> answered) {}

  RoundStatistics(int self) {
    this.self = self;
  }

  void sent(long round, long askedNanos, long nowNanos) {
    open.values().removeIf(old -> nowNanos - old.sentAtNanos() > askedNanos);
    open.put(round, new Round(nowNanos, askedNanos, new HashSet<>(Set.of(self))));
  }

  /** The round, if this answer completes its majority and no later round has had one. */
  @Nullable Round answered(long number, int follower, Quorum quorum, long nowNanos) {
    Round round = open.get(number);
    if (round == null) {
      return null;
    }
    round.answered().add(follower);
    if (!quorum.isMet(round.answered())) {
      return null;
    }
    loss = Math.min(0.5, loss * (1 - WEIGHT) + WEIGHT * open.headMap(number).size());
    open.headMap(number, true).clear();
    took(nowNanos - round.sentAtNanos(), nowNanos);
    return round;
  }

  private void took(long nanos, long nowNanos) {
    longest.add(nanos, nowNanos);
    longestOfBatchNanos = Math.max(longestOfBatchNanos, nanos);
    if (++inBatch == BATCH) {
      percentileNanos = longestOfBatchNanos;
      longestOfBatchNanos = 0;
      inBatch = 0;
    }
  }

  long longestNanos(long nowNanos) {
    return longest.at(nowNanos);
  }

  /** The 99th percentile of the round trips; 0 until there are enough. */
  long percentileNanos() {
    return percentileNanos;
  }

  /** So many rounds are lost in a row once in ten million. */
  double lostInARow() {
    return -7 / StrictMath.log10(loss);
  }
}
