package io.election.tasks.internal.work;

import io.election.api.LeaderTask;
import io.election.api.LeaderTask.OnFailure;
import io.election.api.Registration;
import io.election.api.internal.Draining;
import io.election.api.internal.LeadershipView;
import java.util.List;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.LongSupplier;
import java.util.stream.Stream;

/**
 * Starts the tasks of the leader and interrupts them before the lease ends (rule H1). It compares
 * what the tasks do with what the lease allows, at every look of the watch: on its thread, so that
 * neither a listener nor another task can be in the way.
 */
final class LeaderTasks implements Watch.Duty {

  private final LeadershipView shown;
  private final Watch watch;
  private final LongSupplier leaseNanos;
  private final TaskRun.Starter starter;
  private final Runnable resign;
  private final boolean areOfNode;
  private final Queue<SupervisedTask> tasks = new ConcurrentLinkedQueue<>();
  private final Queue<AwaitedEnd> awaitedEnds = new ConcurrentLinkedQueue<>();
  private final AtomicBoolean watched = new AtomicBoolean();
  private volatile boolean areWithdrawn;

  /** Somebody waits until no run of this leadership, or of an earlier one, is left. */
  private record AwaitedEnd(long term, CompletableFuture<Void> ended) {}

  /**
   * @param leaseNanos the length of a lease that was just renewed
   * @param resign gives this node's leadership up
   * @param areOfNode whether the node's hand-over waits for them
   */
  LeaderTasks(
      LeadershipView shown,
      Watch watch,
      LongSupplier leaseNanos,
      TaskRun.Starter starter,
      Runnable resign,
      boolean areOfNode) {
    this.areOfNode = areOfNode;
    this.shown = shown;
    this.watch = watch;
    this.leaseNanos = leaseNanos;
    this.starter = starter;
    this.resign = resign;
  }

  Registration add(LeaderTask task, OnFailure onFailure) {
    SupervisedTask supervised =
        new SupervisedTask(Objects.requireNonNull(task), onFailure, starter, resign);
    tasks.add(supervised);
    if (!watched.getAndSet(true)) {
      // Not before there is a task: a client may take part in thousands of elections.
      watch.attend(this);
    }
    watch.look();
    return () -> {
      supervised.withdraw();
      watch.look();
    };
  }

  /** How many tasks this node leads without, since they failed or did not end. */
  long missing() {
    return tasks.stream().filter(SupervisedTask::isMissing).count();
  }

  boolean hasUnfinished() {
    return tasks.stream().anyMatch(task -> !task.hasReturned());
  }

  /** Called by the loop's thread after each step. */
  void leaseMayHaveChanged() {
    if (!tasks.isEmpty()) {
      watch.look();
    }
  }

  /** Interrupts all of them and starts none again. */
  void withdrawAll() {
    tasks.forEach(SupervisedTask::withdraw);
    areWithdrawn = true;
    if (watched.get()) {
      watch.look();
    }
  }

  /**
   * Waits in the background for the tasks of a leadership that is over.
   *
   * @return completes when no run of this term or an earlier one is left
   */
  CompletableFuture<Void> ended(long term) {
    AwaitedEnd awaited = new AwaitedEnd(term, new CompletableFuture<>());
    // Added first: once no task is left, the watch may never look again.
    awaitedEnds.add(awaited);
    if (tasks.isEmpty()) {
      awaitedEnds.remove(awaited);
      awaited.ended().complete(null);
    } else {
      watch.look();
    }
    return awaited.ended();
  }

  @Override
  public long look() {
    long nanosToEndIn = leaseNanos.getAsLong() / Draining.PART_TO_END_IN;
    LeadershipView.Glance glance = shown.glance();
    boolean mayRun = glance.leaseRemainingNanos() > nanosToEndIn;
    long next = Watch.ON_NEWS;
    for (SupervisedTask task : tasks) {
      next = Math.min(next, task.supervise(glance.term(), mayRun, glance.atNanos()));
      if (task.isGone()) {
        tasks.remove(task);
      }
    }
    awaitedEnds.removeIf(this::completeIfEnded);
    if (areWithdrawn && tasks.isEmpty()) {
      // Not earlier: a run may end between two of those who wait, and the first needs another look.
      watch.forget(this);
    }
    return mayRun && !tasks.isEmpty()
        ? Math.min(next, glance.leaseUntilNanos() - nanosToEndIn)
        : Watch.ON_NEWS;
  }

  private boolean completeIfEnded(AwaitedEnd awaited) {
    if (awaitedRuns(awaited.term()).findAny().isPresent()) {
      return false;
    }
    awaited.ended().complete(null);
    return true;
  }

  private Stream<TaskRun> awaitedRuns(long term) {
    return tasks.stream()
        .flatMap(task -> Stream.ofNullable(task.runUpTo(term)))
        .filter(run -> !(areOfNode && run.waitsForHandOver()));
  }

  /** The descriptions of the runs that a drain waits for. */
  List<String> running() {
    return awaitedRuns(Long.MAX_VALUE).map(TaskRun::description).toList();
  }
}
