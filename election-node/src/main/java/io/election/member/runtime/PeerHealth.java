package io.election.member.runtime;

import io.election.api.Member;
import io.election.api.transport.PeerRequest;
import io.election.api.transport.VoteRequest;
import io.election.member.peer.CallOutcome;
import io.election.member.peer.ObservedTransport;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Remembers the outcome of the latest call to each peer, and logs each warning once (rule E2). Safe
 * for use by any thread.
 */
final class PeerHealth implements ObservedTransport.Observer {

  private final int self;
  private final Map<Integer, CallOutcome> latest = new ConcurrentHashMap<>();

  /** By address, since a silent peer is called at two in turn. */
  private final Map<String, String> logged = new ConcurrentHashMap<>();

  private volatile Totals totals = new Totals(0, 0, 0);
  private long lastPreVoteRound;

  /**
   * Counts since the start. A campaign is a round of pre-votes, which a hand-over does not need.
   */
  record Totals(long campaigns, long calls, long timeouts) {}

  PeerHealth(int self) {
    this.self = self;
  }

  /** Returns nothing if the peer's latest answer was a good one, or it was never called. */
  Optional<String> troubleWith(int peer) {
    return Optional.ofNullable(latest.get(peer)).map(CallOutcome::trouble);
  }

  /** Returns whether the latest call to the peer got an answer, even a refusal. */
  boolean answers(int peer) {
    CallOutcome outcome = latest.get(peer);
    return outcome != null && isAnswer(outcome);
  }

  private static boolean isAnswer(CallOutcome outcome) {
    return outcome.kind() == CallOutcome.Kind.SUCCESS || outcome.kind() == CallOutcome.Kind.REFUSED;
  }

  @Override
  public void called(Member peer, PeerRequest request, CallOutcome outcome, Duration duration) {
    if (outcome.kind() != CallOutcome.Kind.CIRCUIT_OPEN) {
      latest.put(peer.id(), outcome);
      count(request, outcome);
    }
    String warning = outcome.warning();
    if (isAnswer(outcome)) {
      logged.remove(peer.address());
    } else if (warning != null && !warning.equals(logged.put(peer.address(), warning))) {
      NodeLog.warn("node %d: %s", self, warning);
    }
  }

  private synchronized void count(PeerRequest request, CallOutcome outcome) {
    long campaigns = totals.campaigns();
    if (request instanceof VoteRequest vote && vote.preVote() && vote.round() > lastPreVoteRound) {
      lastPreVoteRound = vote.round();
      campaigns++;
    }
    long timeouts = totals.timeouts() + (outcome.kind() == CallOutcome.Kind.TIMEOUT ? 1 : 0);
    totals = new Totals(campaigns, totals.calls() + 1, timeouts);
  }

  Totals totals() {
    return totals;
  }
}
