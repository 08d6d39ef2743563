package io.election.test;

import io.election.api.Election;
import io.election.api.ElectionControl;
import io.election.api.ElectionEvent;
import io.election.api.ElectionMonitor;
import io.election.api.ElectionStatus;
import io.election.api.HandOverResult;
import io.election.api.Leader;
import io.election.api.LeaderTask;
import io.election.api.LeaderTask.OnFailure;
import io.election.api.Leadership;
import io.election.api.LeadershipAcquired;
import io.election.api.LossReason;
import io.election.api.Registration;
import io.election.api.internal.TestKit;
import io.election.api.internal.wait.LeaderWait;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;

/**
 * An election that a test decides: {@link #grant} makes this node the leader, {@link #revoke} ends
 * that. There is no cluster, no clock and no disk; nothing happens by itself, and what a test asks
 * for has happened when the call returns.
 *
 * <pre>{@code
 * FakeElection election = new FakeElection();
 * Sweeper sweeper = new Sweeper(election);
 *
 * sweeper.sweep();
 * assertThat(sweeper.swept()).isZero();
 *
 * election.grant();
 * sweeper.sweep();
 * assertThat(sweeper.swept()).isEqualTo(1);
 * }</pre>
 *
 * <p>In a {@code @QuarkusTest} it takes the place of the node, which then does not start, and its
 * events are fired as CDI events too:
 *
 * <pre>{@code
 * @Mock
 * @Singleton
 * public class TestElection extends FakeElection {}
 * }</pre>
 *
 * <p>It keeps the promises of {@link Election}, with these differences, so that tests need not
 * wait. Listeners are told on the thread that calls {@link #grant}, {@link #revoke} and the like,
 * before it returns; what they throw goes no further and is kept in {@link #failures}. A lease does
 * not run down by itself: {@link #setLeaseRemaining} says what is left. Tasks run on threads of
 * their own, as always, and whoever interrupts them by ending leadership waits until they have
 * ended. A task that fails is not run again before the next leadership.
 *
 * <p>To be driven by one thread at a time; the code under test may ask it from any.
 */
// What a subclass could see unfinished is asked for by nobody before the first grant.
@SuppressWarnings("this-escape")
public class FakeElection implements Election, ElectionControl, ElectionMonitor, TestKit {

  /** The whole lease of a leader: what {@link #grant} gives. */
  public static final Duration LEASE = Duration.ofMillis(475);

  /** A task that takes longer to end after its interrupt is a mistake of the application. */
  private static final Duration TIME_TO_END = Duration.ofSeconds(10);

  private static final Duration LEAST_LEASE_FOR_TASKS = LEASE.dividedBy(4);

  private final int nodeId;
  private final int nodes;

  private final List<Throwable> failures = new CopyOnWriteArrayList<>();
  private volatile Standing standing;
  private volatile Listeners listeners;
  private volatile Tasks tasks;
  private final Set<CompletableFuture<Leadership>> stages = ConcurrentHashMap.newKeySet();

  /** Node 1 of three. Nobody leads yet, in term 0. */
  public FakeElection() {
    this(1, 3);
  }

  /**
   * One node of a cluster. Nobody leads yet, in term 0.
   *
   * @param nodeId this node
   * @param nodes how many nodes there are; their ids are 1, 2, 3, …
   * @throws IllegalArgumentException if this node is not one of them
   */
  public FakeElection(int nodeId, int nodes) {
    if (nodeId < 1 || nodeId > nodes) {
      throw new IllegalArgumentException(
          String.format(Locale.ROOT, "node %d is not among %d nodes", nodeId, nodes));
    }
    this.nodeId = nodeId;
    this.nodes = nodes;
    begin();
  }

  /** Forgets all terms, tasks, listeners and failures of an election that has stopped. */
  void reset() {
    failures.clear();
    begin();
  }

  private void begin() {
    listeners = new Listeners(failures::add);
    tasks = new Tasks(this::mandate, failures::add, TIME_TO_END);
    standing = new Standing(nodeId, nodes);
    listeners.tell(standing.start());
  }

  // What a test does.

  /**
   * This node leads from now on, in the next term. If it leads already, perhaps since an earlier
   * test, that leadership is {@linkplain #revoke revoked} first.
   *
   * @return the leadership, with a whole lease
   * @throws IllegalStateException if it has stopped
   */
  public Leadership grant() {
    if (standing.leads()) {
      revoke();
    }
    return grant(status().term() + 1);
  }

  /**
   * This node leads from now on.
   *
   * @param term the fencing token
   * @return the leadership, with a whole lease
   * @throws IllegalStateException if it leads already or has stopped
   * @throws IllegalArgumentException if the term is not higher than every one before
   */
  public Leadership grant(long term) {
    List<ElectionEvent> events = standing.lead(term);
    Leadership leadership = standing.leadership().orElseThrow();
    events.forEach(listeners::tell);
    tasks.supervise();
    return leadership;
  }

  /**
   * This node leads no more: no majority answered it.
   *
   * @throws IllegalStateException if it does not lead, or a task does not end when interrupted
   */
  public void revoke() {
    revoke(LossReason.LOST_MAJORITY);
  }

  /**
   * This node leads no more, and nobody else does yet. When this returns, {@link #isLeader} is
   * false, the listeners have been told and the tasks have ended.
   *
   * @param reason what the listeners are told
   * @throws IllegalStateException if it does not lead, or a task does not end when interrupted
   */
  public void revoke(LossReason reason) {
    standing.stepDown(reason).forEach(listeners::tell);
    tasks.supervise();
    tasks.awaitInterrupted();
  }

  /**
   * Another node leads from now on, in the next term. If this node leads it first loses that,
   * because of the {@linkplain LossReason#HIGHER_TERM higher term}.
   *
   * @param otherNodeId who leads
   * @throws IllegalArgumentException if that is this node or none of the cluster
   */
  public void leaderIs(int otherNodeId) {
    leaderIs(otherNodeId, Standing.address(otherNodeId));
  }

  /** The same, with the {@linkplain Leader#address address} that the other node shows. */
  public void leaderIs(int otherNodeId, String address) {
    if (otherNodeId == nodeId || otherNodeId < 1 || otherNodeId > nodes) {
      throw new IllegalArgumentException(
          String.format(
              Locale.ROOT, "node %d is not another node of %d nodes", otherNodeId, nodes));
    }
    if (standing.leads()) {
      revoke(LossReason.HIGHER_TERM);
    }
    listeners.tell(standing.follow(otherNodeId, address));
  }

  /** Nobody leads from now on: the way back to the beginning, between two tests. */
  public void nobodyLeads() {
    if (standing.leads()) {
      revoke();
    } else {
      standing.missLeader().ifPresent(listeners::tell);
    }
  }

  /**
   * Says what is left of this node's lease. At a quarter of {@link #LEASE} or less, tasks are
   * interrupted, and have ended when this returns; above it, they run (again). With nothing left,
   * {@link #isLeader} is false though nobody has been told yet, as it is right after a lease ran
   * out.
   *
   * @param remaining zero or more
   * @throws IllegalStateException if this node does not lead, or a task does not end when
   *     interrupted
   */
  public void setLeaseRemaining(Duration remaining) {
    standing.setLease(remaining);
    tasks.supervise();
    tasks.awaitInterrupted();
  }

  /** This node stops: it leads no more, and who waits for its leadership waits no longer. */
  public void stop() {
    if (standing.leads()) {
      revoke(LossReason.STOPPED);
    }
    standing.stop();
    stages.forEach(stage -> stage.cancel(false));
  }

  /** What listeners and tasks of the code under test threw so far. */
  public List<Throwable> failures() {
    return List.copyOf(failures);
  }

  // What the code under test sees.

  @Override
  public boolean isLeader() {
    return leadership().isPresent();
  }

  @Override
  public Optional<Leadership> leadership() {
    return standing.leadership();
  }

  @Override
  public Optional<Leader> leader() {
    return standing.leader();
  }

  @Override
  public Optional<Leader> awaitLeader(Duration timeout) throws InterruptedException {
    return LeaderWait.await(this::leader, timeout, standing::hasStopped);
  }

  @Override
  public Optional<Leadership> awaitLeadership(Duration timeout) throws InterruptedException {
    return standing.awaitLeadership(timeout);
  }

  @Override
  public CompletionStage<Leadership> whenLeader() {
    CompletableFuture<Leadership> stage = new CompletableFuture<>();
    stages.add(stage);
    Registration registration =
        subscribe(
            event -> {
              if (event instanceof LeadershipAcquired acquired) {
                stage.complete(acquired.leadership());
              }
            });
    stage.whenComplete(
        (leadership, cancelled) -> {
          registration.close();
          stages.remove(stage);
        });
    if (standing.hasStopped()) {
      stage.cancel(false);
    }
    return stage;
  }

  @Override
  public Registration runAsLeader(LeaderTask task, OnFailure onFailure) {
    return tasks.add(task, onFailure == OnFailure.RESIGN ? this::resign : () -> {});
  }

  @Override
  public Registration subscribe(Consumer<? super ElectionEvent> listener) {
    return standing.hasStopped() ? () -> {} : listeners.subscribe(listener);
  }

  /** Ends a leadership before it returns. Nobody leads until the test chooses a leader. */
  @Override
  public void yieldLeadership() {
    if (isLeader()) {
      revoke(LossReason.RESIGNED);
    }
  }

  /** Completes at once: the other node leads as soon as this one has given leadership up. */
  @Override
  public CompletionStage<HandOverResult> transfer(int memberId) {
    return CompletableFuture.completedFuture(handOver(memberId, LossReason.TRANSFERRED));
  }

  /** The same, to the other node with the lowest id. */
  @Override
  public CompletionStage<HandOverResult> transfer() {
    return CompletableFuture.completedFuture(handOver(LossReason.TRANSFERRED));
  }

  @Override
  public CompletionStage<HandOverResult> resign() {
    return CompletableFuture.completedFuture(handOver(LossReason.RESIGNED));
  }

  private HandOverResult handOver(LossReason reason) {
    if (isLeader() && nodes == 1) {
      return new HandOverResult.NotHandedOver("there is no other node");
    }
    return handOver(nodeId == 1 ? 2 : 1, reason);
  }

  private HandOverResult handOver(int target, LossReason reason) {
    if (!isLeader()) {
      return new HandOverResult.NotLeading();
    }
    if (target < 1 || target > nodes) {
      return new HandOverResult.UnknownMember(target);
    }
    if (target == nodeId) {
      return new HandOverResult.NotHandedOver("this node leads already");
    }
    revoke(reason);
    leaderIs(target);
    return new HandOverResult.HandedOver(target, status().term());
  }

  /** Shown in the status; a test may still {@link #grant} leadership. */
  @Override
  public void pause() {
    standing.setPaused(true);
  }

  @Override
  public void resume() {
    standing.setPaused(false);
  }

  @Override
  public ElectionStatus status() {
    return standing.status();
  }

  @Override
  public List<ElectionEvent> history() {
    return listeners.history();
  }

  private Optional<Leadership> mandate() {
    return leadership()
        .filter(leadership -> leadership.remaining().compareTo(LEAST_LEASE_FOR_TASKS) > 0);
  }
}
