package io.election.tasks.internal.work;

import io.election.api.ElectionEvent;
import io.election.api.LeaderChanged;
import io.election.api.LeadershipAcquired;
import io.election.api.LeadershipAtRisk;
import io.election.api.LeadershipLost;
import io.election.api.MembersChanged;
import io.election.api.Registration;
import io.election.api.log.QueuedLogger;
import io.election.api.thread.Survival;
import io.election.api.thread.internal.BargingMonitor;
import io.election.engine.loop.Container;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.Locale;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Tells every listener of every change, in order, on one thread that is not the loop's: one that
 * throws or hangs stops no election. Who begins to listen does so on that thread too, between two
 * changes, so it misses none and hears none twice.
 */
final class EventDispatcher {

  private static final Logger LOG = QueuedLogger.create();

  private final BargingMonitor monitor = new BargingMonitor();
  private final ListenerFailures failures;
  private final HangingListener hanging;
  private final Container container;
  private final Worker worker;
  private final Set<Subscription> subscriptions = new ConcurrentSkipListSet<>();
  private final AtomicLong lastNumber = new AtomicLong();

  /** Of whom somebody may wait to hear that all have been told. */
  private final Set<CompletableFuture<Void>> untold = ConcurrentHashMap.newKeySet();

  private volatile boolean listenerWaitsForHandOver;

  /** Until somebody listens, an event wakes no thread. Guarded by the monitor. */
  private boolean hasHadListener;

  // What a new listener is told. Guarded too, and after the first listener of the worker alone.
  private LeaderChanged lastLeaderChange;
  private @Nullable LeadershipAcquired leadership;

  /**
   * @param first what a listener is told that is there before anything has changed
   * @param worker tells the listeners
   */
  EventDispatcher(
      LeaderChanged first,
      Worker worker,
      ListenerFailures failures,
      HangingListener hanging,
      Container container) {
    this.failures = failures;
    this.hanging = hanging;
    this.container = container;
    this.worker = worker;
    this.lastLeaderChange = first;
  }

  /**
   * Tells the listeners in the background.
   *
   * @return completes when each of them has been told, or one of them waits for a hand-over and so
   *     holds up the others itself
   */
  CompletableFuture<Void> dispatch(ElectionEvent event) {
    try (var _ = monitor.enter()) {
      if (!hasHadListener) {
        remember(event);
        return CompletableFuture.completedFuture(null);
      }
    }
    CompletableFuture<Void> told = new CompletableFuture<>();
    untold.add(told);
    told.whenComplete((done, failure) -> untold.remove(told));
    if (listenerWaitsForHandOver) {
      told.complete(null);
    }
    execute(
        Survival.ofStep(
            LOG,
            () -> {
              remember(event);
              subscriptions.forEach(subscription -> subscription.tellOnce(event, told));
              told.complete(null);
            }));
    return told;
  }

  private void listenerWaits(boolean waits) {
    listenerWaitsForHandOver = waits;
    if (waits) {
      untold.forEach(told -> told.complete(null));
    }
  }

  private void remember(ElectionEvent event) {
    switch (event) {
      case LeaderChanged change -> lastLeaderChange = change;
      case LeadershipAcquired acquired -> leadership = acquired;
      case LeadershipLost _ -> leadership = null;
      case LeadershipAtRisk _, MembersChanged _ -> {}
    }
  }

  Registration subscribe(Consumer<? super ElectionEvent> listener) {
    Subscription subscription =
        new Subscription(lastNumber.incrementAndGet(), Objects.requireNonNull(listener));
    try (var _ = monitor.enter()) {
      hasHadListener = true;
    }
    execute(
        () -> {
          subscription.tell(lastLeaderChange, null);
          if (leadership != null) {
            subscription.tell(leadership, null);
          }
          subscription.enter();
        });
    return subscription;
  }

  /** How many listeners are told of what comes. */
  int listeners() {
    return subscriptions.size();
  }

  /** Does this after everything that was dispatched before, on the thread of the listeners. */
  void execute(Runnable task) {
    try {
      worker.execute(task);
    } catch (RejectedExecutionException closed) {
      LOG.log(Level.DEBUG, "the node has stopped: it delivers no more events");
    }
  }

  /** One listener; they are told in the order in which they came. */
  private final class Subscription implements Registration, Comparable<Subscription> {

    private final long number;
    private final Consumer<? super ElectionEvent> listener;
    private volatile boolean closed;

    /** Identifies the latest dispatch that has reached the listener. */
    private @Nullable Object reached;

    private Subscription(long number, Consumer<? super ElectionEvent> listener) {
      this.number = number;
      this.listener = listener;
    }

    private void enter() {
      subscriptions.add(this);
      if (closed) {
        subscriptions.remove(this);
      }
    }

    /** A dispatch is repeated if memory runs out, but calls no listener twice. */
    private void tellOnce(ElectionEvent event, Object dispatch) {
      if (!dispatch.equals(reached)) {
        tell(event, dispatch);
      }
    }

    private void tell(ElectionEvent event, @Nullable Object dispatch) {
      if (closed) {
        return;
      }
      hanging.callBegins(listener, event);
      Registration work = HeldUp.begin(EventDispatcher.this::listenerWaits);
      try {
        container.run(
            () -> {
              reached = dispatch;
              listener.accept(event);
            });
      } catch (Throwable failure) {
        if (failure instanceof OutOfMemoryError full
            && dispatch != null
            && !dispatch.equals(reached)) {
          throw full;
        }
        failures.add(
            String.format(
                Locale.ROOT, "listener %s failed on %s", listener.getClass().getName(), event),
            failure);
      } finally {
        hanging.callEnds();
        work.close();
        // The next listener must not find the interrupt of this one.
        Thread.interrupted();
      }
    }

    @Override
    public void close() {
      closed = true;
      subscriptions.remove(this);
    }

    @Override
    public int compareTo(Subscription other) {
      return Long.compare(number, other.number);
    }
  }
}
