package io.election.member.metrics;

import io.election.api.Election;
import io.election.api.ElectionMonitor;
import io.election.api.ElectionStatus;
import io.election.api.Impediment;
import io.election.api.internal.QuietElection;
import io.election.api.log.LogQueue;
import io.election.engine.driver.NamedTally;
import io.election.tasks.internal.calls.NameLock;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tags;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.LongSupplier;
import java.util.stream.Stream;

/** What a node is at the instant at which somebody looks. */
final class StateMeters {

  private StateMeters() {}

  static void registerNames(MeterRegistry registry, Map<String, Election> names) {
    String metric = "election.name.has.leader";
    Map<String, Election> added = new HashMap<>(names);
    for (Gauge shown : registry.find(metric).gauges()) {
      if (added.remove(shown.getId().getTag("name")) == null) {
        registry.remove(shown);
      }
    }
    // A follower learns of the leader only after it has asked, so it asks before the first scrape.
    added.values().forEach(QuietElection::lastSeenLeader);
    added.forEach(
        (name, election) ->
            Gauge.builder(
                    metric,
                    () ->
                        number(
                            NameLock.onDemand(election) != null
                                || QuietElection.lastSeenLeader(election).isPresent()))
                .description(
                    "1 while this replica knows a leader of the name or holds it on demand, else 0")
                .tag("name", name)
                .register(registry));
  }

  static void followUse(MeterRegistry registry, ElectionMonitor monitor) {
    int id = monitor.status().nodeId();
    List<Gauge> shown =
        Stream.of("election.leader", "election.has.leader")
            .flatMap(name -> registry.find(name).tag("node", String.valueOf(id)).gauges().stream())
            .toList();
    if (!monitor.isInUse()) {
      shown.forEach(registry::remove);
    } else if (shown.isEmpty()) {
      registerLeader(new NodeMeters(registry, id), monitor);
    }
  }

  private static void registerLeader(NodeMeters meters, ElectionMonitor monitor) {
    meters.gauge(
        "election.leader",
        "1 while this node leads with a valid lease, else 0",
        Tags.empty(),
        () -> number(monitor.status().isLeader()));
    meters.gauge(
        "election.has.leader",
        "1 while this node leads, or follows a leader that it hears, else 0",
        Tags.empty(),
        () -> number(hasLeader(monitor.status())));
  }

  /** Registers what every engine can say. The other impediments are those of Raft's members. */
  static void registerReplica(NodeMeters meters, ElectionMonitor monitor) {
    register(meters, monitor, List.of(Impediment.Kind.STORE, Impediment.Kind.ENGINE));
  }

  private static void register(
      NodeMeters meters, ElectionMonitor monitor, List<Impediment.Kind> kinds) {
    if (monitor.isInUse()) {
      registerLeader(meters, monitor);
    }
    meters.gauge(
        "election.term",
        "The term of this node, as it is on disk",
        Tags.empty(),
        () -> monitor.status().term());
    meters.durationGauge(
        "election.lease.remaining",
        "The rest of this node's lease; 0 while it does not lead",
        () -> monitor.status().leaseRemaining());
    meters.count(
        "election.log.dropped",
        "Log lines that were dropped because the output was blocked or too slow",
        LogQueue.shared()::dropped);
    for (Impediment.Kind kind : kinds) {
      meters.gauge(
          "election.impediment",
          "1 while this keeps the node from taking part in elections, else 0",
          Tags.of("kind", NodeMeters.tagValue(kind)),
          () -> number(isImpededBy(kind, monitor.status())));
    }
  }

  static void register(
      NodeMeters meters,
      ElectionMonitor monitor,
      LongSupplier listenerFailures,
      LongSupplier missingTasks) {
    register(meters, monitor, List.of(Impediment.Kind.values()));
    meters.gauge(
        "election.members.unjoined",
        "Voters that have never joined; above 0, one lost data directory could cause two leaders",
        Tags.empty(),
        () -> monitor.status().configuration().neverJoined().size());
    meters.gauge(
        "election.warnings",
        "Warnings in this node's status, of things that work now and may fail later",
        Tags.empty(),
        () -> monitor.warnings().size());
    meters.count(
        "election.listener.failures",
        "How often a listener or a task of the leader threw, or hung",
        listenerFailures);
    meters.gauge(
        "election.tasks.missing",
        "Leader tasks that do not run although this node leads, because they fail or ignore an interrupt",
        Tags.empty(),
        missingTasks::getAsLong);
  }

  static void register(NodeMeters meters, NamedTally named) {
    meters.gauge(
        "election.named.sessions",
        "Clients that take part in named elections; 0 while this node does not lead",
        Tags.empty(),
        named::sessions);
    meters.gauge(
        "election.named.names",
        "Names that a client leads or wants to lead; 0 while this node does not lead",
        Tags.empty(),
        named::names);
    meters.gauge(
        "election.named.memory.usage",
        "The used share of the memory for names and sessions; from 1 on, new ones are refused",
        Tags.empty(),
        named::memoryUsage);
    meters.count(
        "election.named.grants", "How often this node gave a name to a client", named::grants);
    meters.count(
        "election.named.keepalives",
        "Keep-alive requests that renewed a client's session",
        named::keepAlives);
    meters.count(
        "election.named.conflicts",
        "How often two clients said that they lead the same name",
        named::conflicts);
    meters.durationGauge(
        "election.named.inheriting",
        "How long this new leader still waits for clients that led names before, and grants nothing",
        named::inheriting);
  }

  /** Registers what is seen of one member. */
  static void register(NodeMeters meters, int peer, ElectionMonitor monitor) {
    meters.gauge(
        "election.peer.reachable",
        "1 if this node, or the leader that it follows, has lately heard the peer, else 0",
        Tags.of("peer", String.valueOf(peer)),
        () -> number(isReachable(monitor.status(), peer)));
  }

  private static boolean hasLeader(ElectionStatus status) {
    return status.isLeader() || status.followsLiveLeader();
  }

  private static boolean isImpededBy(Impediment.Kind kind, ElectionStatus status) {
    Impediment impediment = status.impediment();
    return impediment != null && impediment.kind() == kind;
  }

  private static boolean isReachable(ElectionStatus status, int peer) {
    return status.members().stream().anyMatch(member -> member.id() == peer && member.reachable());
  }

  private static int number(boolean isTrue) {
    return isTrue ? 1 : 0;
  }
}
