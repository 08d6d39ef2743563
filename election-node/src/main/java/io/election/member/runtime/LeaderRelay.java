package io.election.member.runtime;

import io.election.api.Election;
import io.election.api.Leader;
import io.election.api.LeaderChanged;
import io.election.api.Member;
import io.election.api.named.NamedRequest;
import io.election.api.named.NamedRequestHandler;
import io.election.api.named.NamedResponse;
import io.election.api.transport.PeerTransport;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Carries this member's requests about named elections to the leader, over the transport. Safe for
 * use by any thread.
 */
public final class LeaderRelay {

  /** Members have proven themselves to the transport, and need no login. */
  private static final String PRINCIPAL = "";

  private final Election election;
  private final String self;
  private final NamedRequestHandler node;
  private final PeerTransport transport;
  private final Duration patience;
  private final Set<Runnable> waiting = ConcurrentHashMap.newKeySet();

  /**
   * @param patience the longest wait for an answer that the leader does not hold back on request
   */
  LeaderRelay(
      Election election,
      int self,
      NamedRequestHandler node,
      PeerTransport transport,
      Duration patience) {
    this.election = election;
    this.self = String.valueOf(self);
    this.node = node;
    this.transport = transport;
    this.patience = patience;
    // A frozen leader keeps its connection. The session has to reach the next one before it
    // expires.
    election.subscribe(
        event -> {
          if (event instanceof LeaderChanged) {
            waiting.forEach(Runnable::run);
          }
        });
  }

  /** Returns the leader's answer, or this node's refusal if no leader is known. Never blocks. */
  public CompletionStage<NamedResponse> ask(NamedRequest request) {
    return node.handle(PRINCIPAL, request)
        .thenCompose(
            own ->
                own instanceof NamedResponse.Refused refused
                        && refused.reason() == NamedResponse.Refused.Reason.NOT_LEADING
                    ? askLeader(request, own)
                    : CompletableFuture.completedStage(own));
  }

  private CompletionStage<NamedResponse> askLeader(NamedRequest request, NamedResponse notLeading) {
    Optional<Member> leader = otherLeader();
    if (leader.isEmpty()) {
      return CompletableFuture.completedStage(notLeading);
    }
    CompletableFuture<NamedResponse> answer = new CompletableFuture<>();
    Runnable endIfReplaced =
        () -> {
          if (!otherLeader().equals(leader)) {
            answer.complete(notLeading);
          }
        };
    waiting.add(endIfReplaced);
    endIfReplaced.run();
    long heldMillis = request instanceof NamedRequest.KeepAlive poll ? poll.waitMillis() : 0;
    transport
        .sendNamed(leader.get(), PRINCIPAL, request, patience.plusMillis(heldMillis))
        .whenComplete(
            (response, failure) -> {
              if (failure == null) {
                answer.complete(response);
              } else if (request instanceof NamedRequest.Show) {
                // Election.leader() reports an unknown leader, and does not throw.
                answer.complete(notLeading);
              } else {
                answer.completeExceptionally(failure);
              }
            });
    return answer.whenComplete((response, failure) -> waiting.remove(endIfReplaced));
  }

  private Optional<Member> otherLeader() {
    return election.leader().filter(leader -> !leader.id().equals(self)).map(LeaderRelay::member);
  }

  private static Member member(Leader leader) {
    return Member.of(Integer.parseInt(leader.id()), leader.address());
  }
}
