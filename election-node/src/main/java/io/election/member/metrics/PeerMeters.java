package io.election.member.metrics;

import io.election.api.ElectionMonitor;
import io.election.api.Member;
import io.election.api.transport.PeerRequest;
import io.election.member.peer.CallOutcome;
import io.election.member.peer.ObservedTransport;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tags;
import io.micrometer.core.instrument.Timer;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The meters with the tag {@code peer}. They exist for the present members, and for no others. */
final class PeerMeters implements ObservedTransport.Observer, AutoCloseable {

  private final MeterRegistry registry;
  private final int nodeId;
  private final Executor recording;
  private final Map<Integer, Peer> peers = new ConcurrentHashMap<>();
  private @Nullable ElectionMonitor monitor;
  private volatile boolean isClosed;

  private record Call(Rpc rpc, CallOutcome.Kind outcome) {}

  private record Peer(NodeMeters meters, Map<Call, Timer> timers) {}

  /**
   * @param recording one thread
   */
  PeerMeters(MeterRegistry registry, int nodeId, List<Member> members, Executor recording) {
    this.registry = registry;
    this.nodeId = nodeId;
    this.recording = recording;
    keepOnly(peersAmong(members));
  }

  /** Adds the gauges that read the node's status. */
  synchronized void show(ElectionMonitor monitor) {
    this.monitor = monitor;
    peers.forEach((id, peer) -> StateMeters.register(peer.meters(), id, monitor));
  }

  void follow(List<Member> members) {
    Set<Integer> ids = peersAmong(members);
    if (!ids.equals(peers.keySet())) {
      recording.execute(() -> keepOnly(ids));
    }
  }

  private Set<Integer> peersAmong(List<Member> members) {
    return members.stream().map(Member::id).filter(id -> id != nodeId).collect(Collectors.toSet());
  }

  private synchronized void keepOnly(Set<Integer> ids) {
    for (int id : List.copyOf(peers.keySet())) {
      if (!ids.contains(id)) {
        Objects.requireNonNull(peers.remove(id)).meters().close();
      }
    }
    if (!isClosed) {
      ids.forEach(id -> peers.computeIfAbsent(id, this::register));
    }
  }

  private Peer register(int id) {
    NodeMeters meters = new NodeMeters(registry, nodeId);
    Map<Call, Timer> timers = new HashMap<>();
    for (Rpc rpc : Rpc.values()) {
      for (CallOutcome.Kind outcome : CallOutcome.Kind.values()) {
        Tags tags =
            Tags.of(
                "peer", String.valueOf(id),
                "rpc", NodeMeters.tagValue(rpc),
                "outcome", NodeMeters.tagValue(outcome));
        timers.put(
            new Call(rpc, outcome),
            meters.timer(
                "election.peer.rpc", "Calls of this node to a peer, by request and outcome", tags));
      }
    }
    if (monitor != null) {
      StateMeters.register(meters, id, monitor);
    }
    return new Peer(meters, timers);
  }

  @Override
  public void called(Member member, PeerRequest request, CallOutcome outcome, Duration duration) {
    Peer peer = peers.get(member.id());
    if (peer != null) {
      Timer timer =
          Objects.requireNonNull(peer.timers().get(new Call(Rpc.of(request), outcome.kind())));
      recording.execute(() -> timer.record(duration));
    }
  }

  @Override
  public void close() {
    isClosed = true;
    keepOnly(Set.of());
  }
}
