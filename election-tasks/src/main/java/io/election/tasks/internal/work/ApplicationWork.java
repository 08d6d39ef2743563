package io.election.tasks.internal.work;

import io.election.api.Election;
import io.election.api.ElectionEvent;
import io.election.api.Leader;
import io.election.api.LeaderChanged;
import io.election.api.LeaderTask;
import io.election.api.LeaderTask.OnFailure;
import io.election.api.Leadership;
import io.election.api.LeadershipAcquired;
import io.election.api.LeadershipLost;
import io.election.api.Registration;
import io.election.api.internal.LeadershipView;
import io.election.api.internal.wait.LeaderWait;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.stream.Stream;

/**
 * What the application does because of one election: its listeners, its waiting threads and its
 * tasks. What it hands in runs on threads of its own, never on the one that runs the election.
 */
public final class ApplicationWork {

  private final ApplicationThreads threads;
  private final EventHistory history = new EventHistory();
  private final EventDispatcher events;
  private final LeadershipWaits waits;
  private final LeaderTasks tasks;
  private final LeaderCalls calls;
  private final String election;
  private final Runnable resign;

  /**
   * @param election as it stands in a line of the log
   * @param isOfNode whether the node's hand-over waits for this work
   * @param shown whether there is a leadership
   * @param threads run what is handed in; to close them ends this too
   * @param leaseNanos the length of a lease that was just renewed
   * @param first the first event of this election
   * @param resign gives leadership up
   */
  public ApplicationWork(
      String election,
      boolean isOfNode,
      LeadershipView shown,
      ApplicationThreads threads,
      LongSupplier leaseNanos,
      LeaderChanged first,
      Runnable resign) {
    this.election = election;
    this.threads = threads;
    this.resign = resign;
    calls = new LeaderCalls(isOfNode);
    events =
        new EventDispatcher(
            first, threads.events, threads.failures, threads.hanging, threads.container);
    waits = new LeadershipWaits(shown, events);
    ListenerFailures failures = isOfNode ? threads.failures : threads.failures.about(election);
    tasks =
        new LeaderTasks(
            shown,
            threads.watch,
            leaseNanos,
            (task, term) ->
                TaskRun.start(
                    threads.name,
                    task,
                    shown.leadershipOf(term),
                    failures,
                    threads.container,
                    threads.watch::look),
            resign,
            isOfNode);
    history.add(first);
    threads.add(this);
  }

  /** Gives leadership up, as a task that fails with {@link OnFailure#RESIGN} does. */
  public void resign() {
    resign.run();
  }

  /** The calls for whose end a hand-over waits. */
  public LeaderCalls calls() {
    return calls;
  }

  /** The last events, oldest first. */
  public List<ElectionEvent> history() {
    return history.latest();
  }

  /** See {@link io.election.api.Election#subscribe}. */
  public Registration subscribe(Consumer<? super ElectionEvent> listener) {
    return events.subscribe(listener);
  }

  /** See {@link io.election.api.Election#runAsLeader(LeaderTask, OnFailure)}. */
  public Registration runAsLeader(LeaderTask task, OnFailure onFailure) {
    return tasks.add(task, onFailure);
  }

  /** Whether a task runs, or will run again in this leadership. For any thread. */
  public boolean hasUnfinishedTask() {
    return tasks.hasUnfinished();
  }

  /** How many tasks the leader is without, since they failed or did not end. */
  public long missingTasks() {
    return tasks.missing();
  }

  /** See {@link io.election.api.Election#awaitLeadership}. */
  public Optional<Leadership> awaitLeadership(Duration timeout) throws InterruptedException {
    if (timeout.compareTo(Duration.ZERO) > 0) {
      threads.container.requireMayWait();
    }
    return waits.await(timeout);
  }

  /** See {@link Election#awaitLeader}. */
  public Optional<Leader> awaitLeader(Election shown, Duration timeout, BooleanSupplier hasStopped)
      throws InterruptedException {
    if (timeout.compareTo(Duration.ZERO) > 0) {
      LeaderWait.requireMayWait(threads.container::requireMayWait);
    }
    return LeaderWait.await(shown::leader, timeout, hasStopped);
  }

  /** Returns whether there will be no leadership any more. */
  public boolean hasStopped() {
    return waits.hasStopped();
  }

  /** See {@link io.election.api.Election#whenLeader}. */
  public CompletionStage<Leadership> whenLeader() {
    return waits.whenLeader();
  }

  /** The lease may have changed. */
  public void viewPublished() {
    tasks.leaseMayHaveChanged();
  }

  /** Something is to be told that begins and ends no leadership. */
  public void changed(ElectionEvent event) {
    tell(event);
  }

  /** A leadership began, and is shown. */
  public void leadershipBegan(LeadershipAcquired event) {
    calls.decided();
    waits.leadershipBegan();
    tell(event);
  }

  /**
   * Ends the work of a leadership, whose lease is shown no more.
   *
   * @return completes, on any thread, when every listener has been told, no task of this leadership
   *     or an earlier one runs any more and no call that acts as the leader is under way (rule H1);
   *     not in any bounded time
   */
  public CompletionStage<Void> leadershipEnded(LeadershipLost event) {
    List<DrainHold> running = calls.underWay();
    if (!running.isEmpty()) {
      threads.outlasting.add(running);
      threads.watch.look();
    }
    return CompletableFuture.allOf(tell(event), tasks.ended(event.term()), calls.ended());
  }

  /**
   * Logs a drain that begins now: after one second the work that it waits for, and at the deadline
   * a warning (rule R3). The caller gives the lease up.
   *
   * @param stopped completes when the work has ended
   * @param deadlineNanos when the lease is given up at the latest, by the clock of the threads
   */
  public void reportDrain(CompletionStage<?> stopped, long deadlineNanos) {
    threads.drains.add(new Drained(), stopped.toCompletableFuture(), deadlineNanos);
    threads.watch.look();
  }

  private final class Drained implements DrainLog.Work {
    private final Runnable abandonment = calls.abandonment();

    @Override
    public String election() {
      return election;
    }

    @Override
    public List<String> running() {
      return Stream.concat(calls.running().stream(), tasks.running().stream()).toList();
    }

    @Override
    public void abandon() {
      abandonment.run();
    }
  }

  /** Whether the calling thread runs a task, a listener or a {@code @LeaderOnly} call. */
  public static boolean isCalledByWork() {
    return HeldUp.isAtWork();
  }

  private CompletableFuture<Void> tell(ElectionEvent event) {
    history.add(event);
    return events.dispatch(event);
  }

  /** There will be no leadership any more. */
  public void stopWaiting() {
    calls.decided();
    waits.stop();
  }

  /**
   * There will be no leadership any more, and no work: nobody waits, and every task is interrupted.
   *
   * @return completes when no task is left; not in any bounded time
   */
  public CompletableFuture<Void> end() {
    calls.decided();
    waits.stop();
    tasks.withdrawAll();
    CompletableFuture<Void> ended = tasks.ended(Long.MAX_VALUE);
    ended.thenRun(() -> threads.forget(this));
    return ended;
  }

  /** For those whose listeners' thread hangs. */
  void cancelStages() {
    waits.cancelStages();
  }
}
