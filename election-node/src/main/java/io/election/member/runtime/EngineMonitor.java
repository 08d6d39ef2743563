package io.election.member.runtime;

import io.election.api.Configuration;
import io.election.api.Election;
import io.election.api.ElectionEvent;
import io.election.api.ElectionMonitor;
import io.election.api.ElectionStatus;
import io.election.api.Engine;
import io.election.api.Impediment;
import io.election.api.Leader;
import io.election.api.Leadership;
import io.election.api.Role;
import io.election.api.internal.QuietElection;
import io.election.api.work.ShownLease;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/**
 * Shows an election that is decided by an engine of others. There are no members to be seen, no
 * votes and no disk.
 */
public final class EngineMonitor implements ElectionMonitor {

  private static final int MOST_EVENTS = 100;

  private final Supplier<Engine> engine;
  private final Supplier<Optional<String>> trouble;
  private final BooleanSupplier isPermanent;
  private final String clusterId;
  private final int nodeId;
  private final Election election;
  private final LeaseRecorder leases = new LeaseRecorder();
  private final long beganNanos = System.nanoTime();

  /**
   * Stays while nobody leads: a program that is told to stop takes another term to mean that it is
   * too late.
   */
  private final AtomicLong lastToken = new AtomicLong();

  /** The latest. Guarded by itself. */
  private final Deque<ElectionEvent> events = new ArrayDeque<>();

  /**
   * @param engine its description may change once the server has answered
   * @param trouble why its server fails
   * @param nodeId what {@code node.id} says, or 0
   */
  public EngineMonitor(
      Supplier<Engine> engine,
      Supplier<Optional<String>> trouble,
      String clusterId,
      int nodeId,
      Election election) {
    this(engine, trouble, () -> false, clusterId, nodeId, election);
  }

  /** Also takes whether the trouble is permanent, which turns health down. */
  public EngineMonitor(
      Supplier<Engine> engine,
      Supplier<Optional<String>> trouble,
      BooleanSupplier isPermanent,
      String clusterId,
      int nodeId,
      Election election) {
    this.isPermanent = isPermanent;
    this.engine = engine;
    this.trouble = trouble;
    this.clusterId = clusterId;
    this.nodeId = nodeId;
    this.election = election;
    QuietElection.overhear(election, this::add);
  }

  private void add(ElectionEvent event) {
    synchronized (events) {
      if (events.size() == MOST_EVENTS) {
        events.removeFirst();
      }
      events.addLast(event);
    }
  }

  @Override
  public ElectionStatus status() {
    return leases.show(this::look);
  }

  private ElectionStatus look() {
    Optional<Leadership> leadership = election.leadership();
    Optional<Leader> leader = QuietElection.lastSeenLeader(election);
    Optional<Long> token = leadership.map(Leadership::term).or(() -> leader.map(Leader::term));
    boolean leads = leadership.isPresent();
    return new ElectionStatus(
        clusterId,
        nodeId,
        leads ? Role.LEADER : Role.FOLLOWER,
        lastToken.updateAndGet(token::orElse),
        null,
        leader.orElse(null),
        leads,
        leadership.map(Leadership::remaining).orElse(Duration.ZERO),
        !leads && leader.isPresent(),
        false,
        engine.get().name(),
        trouble.get().map(this::impediment).orElse(null),
        Configuration.NONE,
        List.of(),
        Duration.ofNanos(System.nanoTime() - beganNanos));
  }

  /** Health checks show the detail of a failed store to everybody, so it quotes no driver. */
  private Impediment impediment(String cause) {
    return isPermanent.getAsBoolean()
        ? new Impediment(
            Impediment.Kind.STORE,
            "the election engine cannot work with its server; the log says why")
        : new Impediment(Impediment.Kind.ENGINE, cause);
  }

  @Override
  public ShownLease shownLease() {
    return leases.shown();
  }

  @Override
  public List<ElectionEvent> history() {
    synchronized (events) {
      return List.copyOf(events);
    }
  }

  @Override
  public Engine engine() {
    return engine.get();
  }
}
