package io.election.tasks.internal;

import io.election.api.JobRunEvent;
import io.election.api.JobSkipped;
import io.election.api.JobSucceeded;
import io.election.api.Registration;
import io.election.api.thread.internal.BargingMonitor;
import io.election.engine.loop.Container;
import io.election.tasks.internal.work.ApplicationWork;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Tells the listeners of one application about the runs of its jobs (rule J31). The events wait in
 * a bounded queue for one thread, which exists only while a listener has work. Safe for use by any
 * thread.
 */
public final class JobListeners {

  /** Successes and skipped firings get only half of the places, so they displace no trouble. */
  static final int MOST_WAITING = 10_000;

  /** A call that lasts this long is reported, and so are dropped events once in this time. */
  private static final long PATIENCE_NANOS = TimeUnit.MINUTES.toNanos(1);

  /** The events of a frequent job share a thread. */
  private static final long LINGER_NANOS = TimeUnit.SECONDS.toNanos(5);

  /** The runs that have outlasted a drain are reported after its end. */
  private static final long SHORTEST_STOP_NANOS = TimeUnit.SECONDS.toNanos(1);

  private static final class Subscription {
    final Consumer<? super JobRunEvent> listener;
    final Predicate<JobRunEvent> wants;
    volatile boolean isClosed;

    Subscription(Consumer<? super JobRunEvent> listener, Predicate<JobRunEvent> wants) {
      this.listener = listener;
      this.wants = wants;
    }
  }

  private record Delivery(JobRunEvent event, Thread thread, long sinceNanos) {}

  private final JobPlatform platform;
  private final Supplier<Container> container;
  private final Runnable wake;
  private final List<Subscription> subscriptions = new CopyOnWriteArrayList<>();
  private final BargingMonitor monitor = new BargingMonitor();

  // Guarded by the monitor.
  private final Queue<JobRunEvent> waiting = new ArrayDeque<>(0);
  private @Nullable Delivery underWay;
  private boolean isReportedAsSlow;
  private boolean hasOutlastedStop;
  private boolean lingers;
  private boolean hasThread;
  private long dropped;
  private long quietUntilNanos;

  /** Takes the source of the container that runs each listener. */
  public JobListeners(JobPlatform platform, Supplier<Container> container) {
    this.platform = platform;
    this.container = container;
    this.quietUntilNanos = platform.nanos();
    this.wake = platform.loop("election-job-events", this::deliverNext);
  }

  /** Returns listeners with a real thread. */
  public static JobListeners in(Supplier<Container> container) {
    return new JobListeners(new JobThreads(System::nanoTime), container);
  }

  /** Adds a listener of all events. */
  public Registration subscribe(Consumer<? super JobRunEvent> listener) {
    return subscribe(listener, event -> true);
  }

  /**
   * Adds a listener that does not need all events.
   *
   * @param wants is asked under the job's lock, and must neither block nor throw. The listener also
   *     gets the events that only others want
   */
  public Registration subscribe(
      Consumer<? super JobRunEvent> listener, Predicate<JobRunEvent> wants) {
    var subscription = new Subscription(Objects.requireNonNull(listener, "listener"), wants);
    subscriptions.add(subscription);
    return () -> {
      subscription.isClosed = true;
      subscriptions.remove(subscription);
    };
  }

  /** Queues an event without blocking. */
  public void send(JobRunEvent event) {
    if (subscriptions.stream().noneMatch(each -> each.wants.test(event))) {
      return;
    }
    boolean isRoutine = event instanceof JobSucceeded || event instanceof JobSkipped;
    try (var _ = monitor.enter()) {
      if (waiting.size() < (isRoutine ? MOST_WAITING / 2 : MOST_WAITING)) {
        waiting.add(event);
      } else {
        dropped++;
      }
    }
    watch();
    try {
      wake.run();
    } catch (RuntimeException | OutOfMemoryError noThread) {
      platform.log(Level.WARNING, "the listeners of jobs wait, since no thread starts", noThread);
    }
  }

  private long deliverNext() {
    JobRunEvent event;
    try (var _ = monitor.enter()) {
      event = waiting.peek();
      if (event == null) {
        hasThread = lingers;
        lingers = false;
        return hasThread ? LINGER_NANOS : JobPlatform.UNTIL_WOKEN;
      }
      underWay = new Delivery(event, Thread.currentThread(), platform.nanos());
      waiting.remove();
      lingers = true;
      hasThread = true;
    }
    try {
      subscriptions.forEach(each -> tell(each, event));
    } finally {
      try (var _ = monitor.enter()) {
        underWay = null;
        isReportedAsSlow = false;
        hasOutlastedStop = false;
      }
    }
    watch();
    return 0;
  }

  private void tell(Subscription subscription, JobRunEvent event) {
    try {
      if (!subscription.isClosed) {
        container.get().run(() -> subscription.listener.accept(event));
      }
    } catch (Throwable failure) {
      platform.log(Level.WARNING, "a listener failed on " + describe(event), failure);
    } finally {
      // The next listener must not find the interrupt of this one.
      Thread.interrupted();
    }
  }

  /** Names an event for the log. It calls no code of the application, such as an exception's. */
  public static String describe(JobRunEvent event) {
    return event.getClass().getSimpleName() + " of job " + event.job() + ", due " + event.due();
  }

  /** Reports dropped events, and a listener that keeps the others waiting. */
  void watch() {
    if (subscriptions.isEmpty()) {
      return;
    }
    try (var _ = monitor.enter()) {
      long now = platform.nanos();
      if (dropped > 0 && now - quietUntilNanos >= 0) {
        quietUntilNanos = now + PATIENCE_NANOS;
        reportDropped();
      }
      if (underWay != null && !isReportedAsSlow && now - underWay.sinceNanos() >= PATIENCE_NANOS) {
        isReportedAsSlow = true;
        platform.log(
            Level.WARNING,
            "a listener has not returned from "
                + describe(underWay.event())
                + " for a minute, and later events of jobs wait for it; give its calls a timeout",
            stackOfListener());
      }
    }
  }

  private void reportDropped() {
    platform.log(
        Level.WARNING,
        "the listeners of jobs are too slow, and lose "
            + events(dropped)
            + "; let them return sooner. This is logged at most once a minute",
        null);
    dropped = 0;
  }

  private static String events(long count) {
    return count + (count == 1 ? " event" : " events");
  }

  private @Nullable Throwable stackOfListener() {
    if (underWay == null) {
      return null;
    }
    Throwable place = new Throwable("stack of the listener");
    place.setStackTrace(underWay.thread().getStackTrace());
    return place;
  }

  private boolean isIdle() {
    try (var _ = monitor.enter()) {
      return waiting.isEmpty() && underWay == null;
    }
  }

  private boolean isCalledByListener() {
    try (var _ = monitor.enter()) {
      return underWay != null && underWay.thread().equals(Thread.currentThread());
    }
  }

  /** Waits for a test until the listeners have heard everything. Returns false if time ran out. */
  public boolean awaitIdle(Duration patience) {
    long end = platform.nanos() + patience.toNanos();
    await(() -> isCalledByListener() || isIdle() || platform.nanos() - end >= 0);
    return platform.nanos() - end < 0;
  }

  private static void await(BooleanSupplier condition) {
    while (!condition.getAsBoolean() && !Thread.currentThread().isInterrupted()) {
      LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(2));
    }
  }

  /**
   * Waits at a stop until the listeners have heard everything. A listener, a task, a guarded call
   * and an interrupted thread return at once (rule K4). It may be repeated.
   *
   * @param timeLeft of the drain timeout
   */
  public void drain(Duration timeLeft) {
    if (!isCalledByListener() && !ApplicationWork.isCalledByWork()) {
      await(beginDrain(timeLeft));
    }
  }

  /** The same without blocking. The result has to be asked until it is true. */
  public BooleanSupplier beginDrain(Duration timeLeft) {
    long began = platform.nanos();
    long longest = Math.max(TimeUnit.NANOSECONDS.convert(timeLeft), SHORTEST_STOP_NANOS);
    return () -> endsDrain(platform.nanos() - began >= longest);
  }

  private boolean endsDrain(boolean isLate) {
    boolean endsThread;
    try (var _ = monitor.enter()) {
      int unheard = waiting.size() + (underWay == null || hasOutlastedStop ? 0 : 1);
      if (unheard > 0 && !isLate && !hasOutlastedStop) {
        return false;
      } else if (unheard > 0) {
        platform.log(
            Level.WARNING,
            "the stop waits no longer for the listeners of jobs, which have not handled "
                + events(unheard)
                + "; let them return sooner, or raise election.drain-timeout",
            stackOfListener());
        waiting.clear();
        hasOutlastedStop = underWay != null;
      }
      if (dropped > 0) {
        reportDropped();
      }
      endsThread = hasThread;
      lingers = false;
    }
    if (endsThread) {
      wake.run();
    }
    return true;
  }
}
