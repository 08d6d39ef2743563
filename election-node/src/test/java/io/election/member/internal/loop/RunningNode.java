package io.election.member.internal.loop;

import static io.election.fixtures.Awaiting.await;
import static io.election.fixtures.Awaiting.next;
import static org.assertj.core.api.Assertions.assertThat;

import io.election.api.Configuration;
import io.election.api.Election;
import io.election.api.ElectionEvent;
import io.election.api.ElectionStatus;
import io.election.api.LeadershipAcquired;
import io.election.api.Member;
import io.election.api.Role;
import io.election.api.store.PersistentState;
import io.election.api.transport.HeartbeatRequest;
import io.election.api.transport.PeerRequest;
import io.election.api.transport.PeerResponse;
import io.election.api.transport.VoteRequest;
import io.election.engine.RestoredState;
import io.election.engine.Timings;
import io.election.engine.View;
import io.election.engine.driver.PublishedView;
import io.election.engine.loop.Container;
import io.election.engine.named.NamedSettings;
import io.election.fixtures.Awaiting;
import io.election.fixtures.ManualClock;
import io.election.fixtures.ScriptedTransport;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.function.Consumer;

/**
 * Node 1 of 3 under a clock that only the test turns. Its threads are real; a test waits for what
 * it expects of them, and {@link Awaiting#FAILURE_AFTER_SECONDS} bounds only how long a failure
 * takes.
 */
final class RunningNode implements AutoCloseable {

  static final List<Member> MEMBERS =
      List.of(
          new Member(1, "127.0.0.1", 7101),
          new Member(2, "127.0.0.1", 7102),
          new Member(3, "127.0.0.1", 7103));

  private static final VoteRequest STRANGER =
      new VoteRequest(ScriptedTransport.sender("another-cluster", 2, 2, 1), 1, 1, true);

  static final NamedSettings NAMED =
      new NamedSettings(Duration.ofSeconds(15), 0.05, List.of(), NamedSettings.Limits.DEFAULT);

  final ManualClock clock = new ManualClock();
  final MemoryStore store = new MemoryStore();
  final ScriptedTransport transport = new ScriptedTransport();
  final RecordingMeter meter = new RecordingMeter();
  final BlockingQueue<ElectionEvent> events = new LinkedBlockingQueue<>();

  /** All that was told so far, in order. */
  final List<ElectionEvent> told = new CopyOnWriteArrayList<>();

  final ElectionLoop loop;

  private RunningNode(Consumer<RunningNode> listener) {
    this(ScriptedTransport.MEMBERS, listener);
  }

  private RunningNode(Configuration onRecord, Consumer<RunningNode> listener) {
    loop =
        new ElectionLoop(
            new NodeDescription("test", 1, MEMBERS, Timings.DEFAULT, 1, "memory", NAMED),
            new RestoredState(PersistentState.firstStart(101, onRecord).withPromiseCap(512), 0),
            store,
            transport,
            meter,
            new SplittableRandom(1),
            Container.NONE,
            LoopEnvironment.of(1, clock));
    loop.election()
        .subscribe(
            event -> {
              told.add(event);
              events.add(event);
              listener.accept(this);
            });
  }

  /** What node 1 shows as the leader, for a test that needs no loop. */
  static PublishedView shownLeader(ManualClock clock) {
    return new PublishedView(
        clock,
        InstantSource.system(),
        new View(
            Role.LEADER,
            1,
            null,
            1,
            clock.getAsLong() + Timings.DEFAULT.leaseNanos(),
            View.NEVER,
            View.NEVER,
            Map.of(),
            Set.of(),
            false,
            null,
            ScriptedTransport.MEMBERS));
  }

  static RunningNode notStarted() {
    return new RunningNode(node -> {});
  }

  static RunningNode restartedWith(Configuration onRecord) {
    RunningNode node = new RunningNode(onRecord, started -> {});
    node.loop.start();
    return node;
  }

  static RunningNode follower() {
    return withListener(node -> {});
  }

  static RunningNode leader() {
    RunningNode node = follower();
    node.becomeLeader();
    return node;
  }

  /** The listener is called with the node after each event has been put into {@link #events}. */
  static RunningNode withListener(Consumer<RunningNode> listener) {
    RunningNode node = new RunningNode(listener);
    node.loop.start();
    return node;
  }

  Election election() {
    return loop.election();
  }

  ElectionStatus status() {
    return loop.monitor().status();
  }

  /** The longest election timeout passes and all say yes. */
  LeadershipAcquired becomeLeader() {
    advance(Timings.DEFAULT.timeoutMax());
    LeadershipAcquired acquired = awaitEvent(LeadershipAcquired.class);
    awaitListOnDisk(acquired.term());
    return acquired;
  }

  /**
   * C3: a new leader writes its list of members once more, and time must not run away from that.
   */
  private void awaitListOnDisk(long term) {
    while (listOnDisk().term() < term) {
      Thread.onSpinWait();
    }
  }

  /** Each answer names it, also one to a stranger. */
  private Configuration listOnDisk() {
    return await(receives(STRANGER)).sender().configuration();
  }

  /** The same for a node whose listeners hang: it leads when this returns. */
  void becomeLeaderUnheard() {
    advance(Timings.DEFAULT.timeoutMax());
    awaitHeartbeatTo(2);
    // The answers are on their way by the first of these.
    notice();
    notice();
    assertThat(election().isLeader()).isTrue();
    awaitListOnDisk(status().term());
  }

  /** Lets time pass; the node has noticed when this returns. */
  void advance(Duration duration) {
    clock.advance(duration);
    notice();
    notice();
  }

  /**
   * A stranger's request, which touches nothing, makes the loop look at its clock: by the second
   * answer it has done what was due at the first.
   */
  void notice() {
    await(receives(STRANGER));
  }

  /** Returns when the whole step is over: a reply leaves before its step is logged and counted. */
  void handles(PeerRequest request) {
    await(receives(request));
    notice();
  }

  CompletableFuture<PeerResponse> receives(PeerRequest request) {
    return loop.handle(request).toCompletableFuture();
  }

  <E extends ElectionEvent> E awaitEvent(Class<E> type) {
    while (true) {
      ElectionEvent event = next(events);
      if (type.isInstance(event)) {
        return type.cast(event);
      }
    }
  }

  /** Waits for the next heartbeat to this peer; passes over what was sent before. */
  HeartbeatRequest awaitHeartbeatTo(int peer) {
    while (true) {
      ScriptedTransport.Sent sent = next(transport.sent());
      if (sent.peer() == peer && sent.request() instanceof HeartbeatRequest heartbeat) {
        return heartbeat;
      }
    }
  }

  @Override
  public void close() {
    store.goOn();
    loop.close();
  }
}
