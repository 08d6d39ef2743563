package io.election.member.metrics;

import io.election.api.Member;
import io.election.api.transport.PeerRequest;
import io.election.member.peer.CallOutcome;
import io.election.member.peer.ObservedTransport;
import io.micrometer.core.instrument.Tags;
import io.micrometer.core.instrument.Timer;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Executor;
import java.util.function.IntConsumer;

/** Times calls, by whom they went to, what they asked and what came of them. */
final class PeerCallMeter implements ObservedTransport.Observer {

  private final NodeMeters meters;
  private final Executor recording;
  private final IntConsumer newPeer;
  private final Map<Call, Timer> timers = new HashMap<>();

  private record Call(int peer, Rpc rpc, CallOutcome.Kind outcome) {}

  /**
   * @param recording one thread
   * @param newPeer is told there of a member that was not among these peers
   */
  PeerCallMeter(NodeMeters meters, List<Member> peers, Executor recording, IntConsumer newPeer) {
    this.meters = meters;
    this.recording = recording;
    this.newPeer = newPeer;
    peers.forEach(peer -> register(peer.id()));
  }

  private void register(int peer) {
    for (Rpc rpc : Rpc.values()) {
      for (CallOutcome.Kind outcome : CallOutcome.Kind.values()) {
        Tags tags =
            Tags.of(
                "peer", String.valueOf(peer),
                "rpc", NodeMeters.tagValue(rpc),
                "outcome", NodeMeters.tagValue(outcome));
        timers.put(
            new Call(peer, rpc, outcome),
            meters.timer(
                "election.peer.rpc", "Calls of this node to a peer, by request and outcome", tags));
      }
    }
  }

  @Override
  public void called(Member member, PeerRequest request, CallOutcome outcome, Duration duration) {
    int peer = member.id();
    Call call = new Call(peer, Rpc.of(request), outcome.kind());
    recording.execute(
        () -> {
          Timer timer = timers.get(call);
          if (timer == null) {
            register(peer);
            newPeer.accept(peer);
            timer = Objects.requireNonNull(timers.get(call));
          }
          timer.record(duration);
        });
  }
}
