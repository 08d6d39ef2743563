package io.election.member.runtime;

import io.election.api.Member;
import io.election.api.transport.PeerRequest;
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

  PeerHealth(int self) {
    this.self = self;
  }

  /** Returns nothing if the peer's latest answer was a good one, or it was never called. */
  Optional<String> troubleWith(int peer) {
    return Optional.ofNullable(latest.get(peer)).map(CallOutcome::trouble);
  }

  @Override
  public void called(Member peer, PeerRequest request, CallOutcome outcome, Duration duration) {
    if (outcome.kind() != CallOutcome.Kind.CIRCUIT_OPEN) {
      latest.put(peer.id(), outcome);
    }
    String warning = outcome.warning();
    if (outcome.kind() == CallOutcome.Kind.SUCCESS || outcome.kind() == CallOutcome.Kind.REFUSED) {
      logged.remove(peer.address());
    } else if (warning != null && !warning.equals(logged.put(peer.address(), warning))) {
      NodeLog.warn("node %d: %s", self, warning);
    }
  }
}
