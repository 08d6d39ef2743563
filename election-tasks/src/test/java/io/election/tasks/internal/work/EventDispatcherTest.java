package io.election.tasks.internal.work;

import static io.election.fixtures.Awaiting.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.election.api.ElectionEvent;
import io.election.api.LeaderChanged;
import io.election.api.LeaderTask.OnFailure;
import io.election.api.LeadershipLost;
import io.election.api.LossReason;
import io.election.api.Role;
import io.election.engine.loop.Container;
import io.election.fixtures.LogLines;
import io.election.fixtures.ManualClock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.LinkedBlockingQueue;
import org.junit.jupiter.api.Test;

/** Listeners that throw or hang, the end of a leadership, and the history of events. */
class EventDispatcherTest {

  private static final Duration PATIENCE = Duration.ofSeconds(1);
  private static final String LISTENER_OF_THIS_TEST = EventDispatcherTest.class.getName() + "$";

  private static final LeaderChanged NODE_STARTED =
      new LeaderChanged(1, Optional.empty(), 0, Role.FOLLOWER, "the node started", Instant.EPOCH);

  /** Listeners without a node, under a watch that is the test. */
  private static final class Listeners {

    private final ManualClock clock = new ManualClock();
    private final ListenerFailures failures = new ListenerFailures("node 1");
    private final HangingListener watched =
        new HangingListener(PATIENCE, clock, new Watch("1", clock), failures);
    private final Worker worker = new Worker("election-events-1");
    private final EventDispatcher events =
        new EventDispatcher(NODE_STARTED, worker, failures, watched, Container.NONE);
  }

  @Test
  void listenerThatThrowsIsLoggedAndCountedAndHearsTheNextEvent() {
    List<Throwable> failures =
        List.of(new IllegalStateException("mine"), new AssertionError("mine"), new Exception());
    for (Throwable failure : failures) {
      Listeners listeners = new Listeners();
      BlockingQueue<ElectionEvent> heard = new LinkedBlockingQueue<>();
      try (LogLines lines = LogLines.open()) {
        listeners.events.subscribe(
            event -> {
              heard.add(event);
              throwUnchecked(failure);
            });
        await(listeners.events.dispatch(lost(3)));

        assertThat(heard).containsExactly(NODE_STARTED, lost(3));
        assertThat(listeners.failures.getAsLong()).isEqualTo(2);
        assertThat(lines.thrown()).containsExactly(failure, failure);
        assertThat(lines.told())
            .allMatch(line -> line.startsWith("WARNING node 1: listener " + LISTENER_OF_THIS_TEST))
            .satisfiesExactly(
                line -> assertThat(line).contains(" failed on LeaderChanged[sequence=1, "),
                line -> assertThat(line).contains(" failed on LeadershipLost[sequence=2, "));
      } finally {
        listeners.worker.close();
      }
    }
  }

  /** As a language without checked exceptions does. */
  @SuppressWarnings("unchecked")
  private static <T extends Throwable> void throwUnchecked(Throwable failure) throws T {
    throw (T) failure;
  }

  @Test
  void listenerThatHangsIsLoggedAndCountedOnceAHang() {
    CountDownLatch hanging = new CountDownLatch(1);
    CountDownLatch hangs = new CountDownLatch(1);
    Listeners listeners = new Listeners();
    assertThat(listeners.watched.look()).as("nobody is told anything").isEqualTo(Watch.ON_NEWS);
    listeners.events.subscribe(
        event -> {
          hangs.countDown();
          await(hanging);
        });
    await(hangs);

    try (LogLines lines = LogLines.open()) {
      listeners.clock.advance(PATIENCE.minusNanos(1));
      assertThat(listeners.watched.look()).isEqualTo(PATIENCE.toNanos());
      assertThat(listeners.failures.getAsLong()).isZero();

      listeners.clock.advance(Duration.ofNanos(1));
      listeners.watched.look();
      listeners.clock.advance(PATIENCE);
      assertThat(listeners.watched.look()).isEqualTo(Watch.ON_NEWS);

      assertThat(listeners.failures.getAsLong()).isEqualTo(1);
      assertThat(lines.told())
          .singleElement()
          .asString()
          .startsWith("WARNING node 1: listener " + LISTENER_OF_THIS_TEST)
          .contains(" has not returned from LeaderChanged[")
          .endsWith(" for 1000 ms; other listeners wait for it");
      assertThat(lines.thrown().get(0).getStackTrace())
          .anyMatch(frame -> frame.getClassName().equals(getClass().getName()));
    }

    hanging.countDown();
    listeners.worker.close();
    assertThat(listeners.watched.look()).isEqualTo(Watch.ON_NEWS);
  }

  @Test
  void workOfALeadershipHasStoppedWhenEveryListenerKnowsAndEveryTaskHasEnded() {
    ShownNode shown = new ShownNode();
    CountDownLatch hanging = new CountDownLatch(1);
    ObservedTask task = new ObservedTask();
    try (ApplicationThreads threads =
        new ApplicationThreads("1", "node 1", shown.clock, Duration.ofDays(1), Container.NONE)) {
      ApplicationWork work =
          new ApplicationWork(
              "a named election",
              false,
              shown.shown,
              threads,
              ShownNode.LEASE::toNanos,
              NODE_STARTED,
              () -> {});
      shown.leads(3);
      work.runAsLeader(task, OnFailure.RETRY);
      ObservedTask.Run run = task.awaitRun();
      CountDownLatch told = new CountDownLatch(1);
      work.subscribe(
          event -> {
            if (event instanceof LeadershipLost) {
              told.countDown();
              await(hanging);
            }
          });

      shown.leadsNoMore();
      CompletableFuture<Void> stopped = work.leadershipEnded(lost(3)).toCompletableFuture();
      run.awaitInterrupt();
      await(told);
      assertThat(stopped).isNotDone();

      run.returns();
      hanging.countDown();
      await(stopped);
      assertThat(work.history()).containsExactly(NODE_STARTED, lost(3));
    }
  }

  @Test
  void eventsWakeNoThreadUntilSomebodyListens() {
    Listeners listeners = new Listeners();
    CountDownLatch blocked = new CountDownLatch(1);
    listeners.worker.execute(() -> await(blocked));
    LeaderChanged latest =
        new LeaderChanged(2, Optional.empty(), 3, Role.FOLLOWER, "nobody leads", Instant.EPOCH);

    assertThat(listeners.events.dispatch(latest)).isCompleted();

    CompletableFuture<ElectionEvent> first = new CompletableFuture<>();
    listeners.events.subscribe(first::complete);
    blocked.countDown();
    assertThat(await(first)).isEqualTo(latest);
    listeners.worker.close();
  }

  @Test
  void containerMakesTheThreadsOfListenersAndTasks() {
    Container container =
        new Container() {
          @Override
          public Thread newThread(String name, Runnable work) {
            return Container.super.newThread("managed " + name, work);
          }
        };
    ShownNode shown = new ShownNode();
    ObservedTask task = new ObservedTask();
    CompletableFuture<String> listener = new CompletableFuture<>();
    try (ApplicationThreads threads =
        new ApplicationThreads("1", "node 1", shown.clock, Duration.ofDays(1), container)) {
      ApplicationWork work =
          new ApplicationWork(
              "a named election",
              false,
              shown.shown,
              threads,
              ShownNode.LEASE::toNanos,
              NODE_STARTED,
              () -> {});
      shown.leads(3);
      work.runAsLeader(task, OnFailure.RETRY);
      work.subscribe(event -> listener.complete(Thread.currentThread().getName()));

      ObservedTask.Run run = task.awaitRun();
      assertThat(run.thread.getName()).isEqualTo("managed election-task-1-term-3");
      assertThat(await(listener)).isEqualTo("managed election-events-1");
      run.returns();
    }
  }

  private static LeadershipLost lost(long term) {
    return new LeadershipLost(2, term, Role.FOLLOWER, LossReason.TRANSFERRED, Instant.EPOCH);
  }

  @Test
  void historyHoldsTheLastHundredEvents() {
    EventHistory history = new EventHistory();
    List<ElectionEvent> all = new ArrayList<>();
    for (long term = 1; term <= 250; term++) {
      ElectionEvent event = lost(term);
      history.add(event);
      all.add(event);
    }

    assertThat(history.latest()).isEqualTo(all.subList(150, 250));
  }
}
