package io.election.tasks.internal.work;

import io.election.api.internal.DrainRemedy;
import io.election.engine.loop.Container;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.LongSupplier;

/**
 * The threads that run what an application hands in: one tells its listeners, one watches over them
 * and over the leader's tasks. A client shares them between all the elections it takes part in.
 */
public final class ApplicationThreads implements AutoCloseable {

  private static final long SECONDS_TO_END_IN = 1;

  final String name;
  final Container container;
  final ListenerFailures failures;
  final Watch watch;
  final HangingListener hanging;
  final DrainLog drains;
  final OutlastingCalls outlasting;
  final Worker events;
  private final Set<ApplicationWork> works = ConcurrentHashMap.newKeySet();
  private final AtomicBoolean closed = new AtomicBoolean();

  /**
   * @param name whose they are, as it stands in the names of the threads
   * @param owner the same in log lines
   * @param clock nanoseconds
   * @param patience how long a listener may take
   * @param container runs what the application hands in
   */
  public ApplicationThreads(
      String name, String owner, LongSupplier clock, Duration patience, Container container) {
    this.name = name;
    this.container = container;
    failures = new ListenerFailures(owner);
    watch = new Watch(name, clock);
    hanging = new HangingListener(patience, clock, watch, failures);
    events = new Worker(work -> container.newThread("election-events-" + name, work));
    drains =
        new DrainLog(
            owner,
            clock,
            container instanceof DrainRemedy advice ? advice.drainRemedy() : Optional.empty());
    watch.attend(hanging);
    watch.attend(drains);
    outlasting = new OutlastingCalls(clock);
    watch.attend(outlasting);
    watch.start();
  }

  void add(ApplicationWork work) {
    works.add(work);
  }

  void forget(ApplicationWork work) {
    works.remove(work);
  }

  /** Listeners that threw or hung, and leader tasks that failed. */
  public ListenerFailures failures() {
    return failures;
  }

  /**
   * Ends everything: listeners may hear what has happened so far, tasks may end, for at most a
   * second each. Closing twice does no harm.
   */
  @Override
  public void close() {
    if (closed.getAndSet(true)) {
      // Nobody watches the tasks any more: a second wait would wait in vain.
      return;
    }
    // The watch may not have looked since a drain reached its timeout.
    drains.look();
    List<ApplicationWork> open = List.copyOf(works);
    CompletableFuture<?>[] ended =
        open.stream().map(ApplicationWork::end).toArray(CompletableFuture[]::new);
    events.close();
    open.forEach(ApplicationWork::cancelStages);
    try {
      CompletableFuture.allOf(ended).get(SECONDS_TO_END_IN, TimeUnit.SECONDS);
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
    } catch (TimeoutException | ExecutionException leftBehind) {
      // Its thread was interrupted and keeps no process alive.
    }
    watch.close();
  }
}
