package io.election.api.store;

import io.election.api.Configuration;
import io.election.api.transport.Incarnation;
import io.election.api.transport.PromiseRequest;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * What a node must not forget, as one value that is replaced as a whole (rule T1): the latest term
 * it has seen and whom it voted for in it (Raft Fig. 2, "persistent state on all servers"), how
 * often it was started, the longest promise that it may have made, and who the members are. Its
 * methods allow only the moves that the rules allow.
 *
 * @param directory a random number that tells this data directory from all others (rule D11)
 * @param starts how often a node was started on it, at least 1
 * @param configuration who the members are
 * @param term the latest term seen, from 0 to {@link Long#MAX_VALUE} − 1 (rule T7)
 * @param vote who got this node's vote in {@code term}; null if nobody did
 * @param promiseCapMillis the longest promise that it made or asked for, in milliseconds, from 0 to
 *     {@link PromiseRequest#LONGEST} (rule D3)
 */
public record PersistentState(
    long directory,
    long starts,
    Configuration configuration,
    long term,
    @Nullable Vote vote,
    long promiseCapMillis) {

  /** Stands for the list that formats 1 and 2 lack. No other list is settled without a birth. */
  static final Configuration NOT_RECORDED = new Configuration(0, 0, 0, true, List.of());

  /** Stands for the number of a data directory, which format 1 lacks. */
  private static final long NO_DIRECTORY = 0;

  /**
   * @throws IllegalArgumentException if a value is out of bounds
   */
  public PersistentState {
    if (starts < 1) {
      throw new IllegalArgumentException("starts must be at least 1: " + starts);
    }
    if (term < 0) {
      throw new IllegalArgumentException("term must not be negative: " + term);
    }
    if (term == Long.MAX_VALUE) {
      throw new IllegalArgumentException("term must be less than " + Long.MAX_VALUE);
    }
    if (promiseCapMillis < 0 || promiseCapMillis > PromiseRequest.LONGEST.toMillis()) {
      throw new IllegalArgumentException(
          "promiseCapMillis must be 0 to "
              + PromiseRequest.LONGEST.toMillis()
              + ": "
              + promiseCapMillis);
    }
  }

  /**
   * The record of a node that starts for the first time.
   *
   * @param directory a random number for its data directory
   * @param configuration who the members are
   */
  public static PersistentState firstStart(long directory, Configuration configuration) {
    return new PersistentState(directory, 1, configuration, 0, null, 0);
  }

  /**
   * What a record of format 1 holds. The vote names no incarnation, so no running process can claim
   * it a second time. A node must {@linkplain #completedBy complete} this state before it uses it.
   *
   * @param votedFor the member that got the vote of this term; null if none did
   */
  public static PersistentState ofTermAndVote(long term, @Nullable Integer votedFor) {
    Vote vote = votedFor == null ? null : new Vote(votedFor, new Incarnation(NO_DIRECTORY, 1, 0));
    return new PersistentState(NO_DIRECTORY, 1, NOT_RECORDED, term, vote, 0);
  }

  /** Whether it was read from an earlier format, which has no list of members. */
  public boolean isIncomplete() {
    return configuration.equals(NOT_RECORDED);
  }

  /**
   * Fills in what an earlier format lacks. A complete state stays as it is.
   *
   * @param first what the node would record if its directory were empty
   */
  public PersistentState completedBy(PersistentState first) {
    if (!isIncomplete()) {
      return this;
    }
    return new PersistentState(
        directory == NO_DIRECTORY ? first.directory : directory,
        starts,
        first.configuration,
        term,
        vote,
        promiseCapMillis);
  }

  /** Whether its starts can't be counted any further, since somebody told it so high a number. */
  public boolean wasLastStart() {
    return starts == Long.MAX_VALUE;
  }

  /**
   * The same node once more started; to be synced before it says a word (rule D11).
   *
   * @throws IllegalStateException if that {@linkplain #wasLastStart cannot be counted}: two
   *     processes would go by one number
   */
  public PersistentState nextStart() {
    if (wasLastStart()) {
      throw new IllegalStateException("no start can be counted after " + starts);
    }
    return startedAtLeast(starts + 1);
  }

  /** The same node when it has learned that its directory, or a copy, was started so often. */
  public PersistentState startedAtLeast(long known) {
    return new PersistentState(
        directory, Math.max(starts, known), configuration, term, vote, promiseCapMillis);
  }

  /** The member that got the vote of this term; null if none did. */
  public @Nullable Integer votedFor() {
    return vote == null ? null : vote.nodeId();
  }

  /**
   * Moves to a later term, in which no vote has been given yet.
   *
   * @throws IllegalStateException if {@code newTerm} is not higher than the present term: going
   *     back, or clearing the vote inside a term, would allow two votes in one (rule T3)
   */
  public PersistentState advanceTo(long newTerm) {
    if (newTerm <= term) {
      throw new IllegalStateException("cannot move from term " + term + " to " + newTerm);
    }
    return new PersistentState(directory, starts, configuration, newTerm, null, promiseCapMillis);
  }

  /**
   * Gives the one vote of this term.
   *
   * @throws IllegalStateException if it has gone to another already (rule T3)
   */
  public PersistentState voteFor(Vote candidate) {
    if (vote != null && !vote.equals(candidate)) {
      throw new IllegalStateException(
          String.format(
              Locale.ROOT,
              "the vote of term %d went to node %d, not %d",
              term,
              vote.nodeId(),
              candidate.nodeId()));
    }
    return new PersistentState(directory, starts, configuration, term, candidate, promiseCapMillis);
  }

  /** The same with another longest promise; whether it may be lowered is rule D8. */
  public PersistentState withPromiseCap(long millis) {
    return new PersistentState(directory, starts, configuration, term, vote, millis);
  }

  /** The same with another list of members; which one counts is rule C1. */
  public PersistentState withConfiguration(Configuration next) {
    return new PersistentState(directory, starts, next, term, vote, promiseCapMillis);
  }

  /** Whether all that votes and promises rest on is alike: everything but the list of members. */
  public boolean bindsAs(PersistentState other) {
    return directory == other.directory
        && starts == other.starts
        && term == other.term
        && Objects.equals(vote, other.vote)
        && promiseCapMillis == other.promiseCapMillis;
  }

  /** Whether nothing about term and vote is different, so that what rests on them may be told. */
  public boolean hasVoteOf(PersistentState other) {
    return term == other.term && vote != null && vote.equals(other.vote);
  }
}
