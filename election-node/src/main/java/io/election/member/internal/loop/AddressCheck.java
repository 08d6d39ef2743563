package io.election.member.internal.loop;

import io.election.api.Configuration;
import io.election.api.Member;
import io.election.api.MembersChange;
import io.election.api.MembersControl;
import io.election.api.transport.Incarnation;
import io.election.api.transport.PeerTransport;
import io.election.api.transport.Sender;
import io.election.api.transport.VoteRequest;
import io.election.api.transport.VoteResponse;
import io.election.engine.Input;
import io.election.engine.View;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Finds the right address of a member on which the list and the files disagree. A follower calls
 * nobody, and would otherwise publish a wrong one for good.
 *
 * <p>It greets each new process of such a member at both addresses. Like the greeting of a new
 * node, this one carries a list without a birth, which nobody adopts. That list tells the member
 * where it was reached. Only the loop calls this class.
 */
final class AddressCheck {

  private static final long PAUSE_NANOS = TimeUnit.SECONDS.toNanos(1);

  private final Sender self;
  private final Addresses addresses;
  private final PeerTransport transport;
  private final MembersControl control;
  private final Map<Integer, Check> checks = new HashMap<>();

  private record Check(Incarnation process, long atNanos, AtomicBoolean isAnswered) {}

  AddressCheck(Sender self, Addresses addresses, PeerTransport transport, MembersControl control) {
    this.self = self;
    this.addresses = addresses;
    this.transport = transport;
    this.control = control;
  }

  void stepped(Input input, View view, long nowNanos) {
    if (input instanceof Input.RequestArrived arrived) {
      Sender peer = arrived.request().sender();
      if (peer.configuration().birth() == 0 && peer.clusterId().equals(self.clusterId())) {
        peer.configuration().member(self.nodeId()).ifPresent(addresses::reached);
      }
      heard(peer, view, nowNanos);
    } else if (input instanceof Input.ResponseArrived arrived) {
      heard(arrived.response().sender(), view, nowNanos);
    }
  }

  private void heard(Sender peer, View view, long nowNanos) {
    Configuration list = view.configuration();
    Check last = checks.get(peer.nodeId());
    boolean isSame = last != null && last.process().equals(peer.incarnation());
    if (list.birth() == 0
        || list.birth() != peer.configuration().birth()
        || view.impediment() != null
        || peer.nodeId() == self.nodeId()
        || (last != null && isSame && nowNanos - last.atNanos() < PAUSE_NANOS)) {
      return;
    }
    AtomicBoolean isAnswered = last != null && isSame ? last.isAnswered() : new AtomicBoolean();
    checks.put(peer.nodeId(), new Check(peer.incarnation(), nowNanos, isAnswered));
    if (!isAnswered.get()) {
      greet(addresses.inDoubt(peer.nodeId()), list, isAnswered);
    }
    if (view.hasLease()) {
      replaceWildcards(list);
    }
  }

  private void greet(List<Member> candidates, Configuration list, AtomicBoolean isAnswered) {
    if (candidates.isEmpty()) {
      return;
    }
    Member peer = candidates.get(0);
    Configuration called = Configuration.first(list.with(peer).members());
    Sender sender =
        new Sender(
            self.clusterId(), self.protocolVersion(), self.nodeId(), self.incarnation(), called);
    CompletableFuture.completedStage(VoteRequest.greeting(sender, 0))
        .thenCompose(greeting -> transport.send(peer, greeting))
        .whenComplete(
            (response, failure) -> {
              if (response instanceof VoteResponse && response.sender().nodeId() == peer.id()) {
                addresses.reached(peer);
                isAnswered.set(true);
              } else {
                greet(candidates.subList(1, candidates.size()), list, isAnswered);
              }
            });
  }

  /** A member that joins later has only the list. A refused change is tried again. */
  private void replaceWildcards(Configuration list) {
    for (Member listed : list.members()) {
      Member known = addresses.of(listed.id(), list);
      if (listed.hasWildcardAddress() && !known.hasWildcardAddress()) {
        control.change(new MembersChange.Move(known.id(), known.host(), known.port()));
      }
    }
  }
}
