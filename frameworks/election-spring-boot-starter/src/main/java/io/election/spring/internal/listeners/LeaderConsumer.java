package io.election.spring.internal.listeners;

import io.election.api.Election;
import io.election.api.LeaderTask;
import io.election.api.LeaderTask.OnFailure;
import io.election.api.Leadership;
import io.election.api.NotLeaderException;
import io.election.api.Registration;
import io.election.api.log.QueuedLogger;
import io.election.api.thread.DaemonThreads;
import io.election.tasks.internal.GivesWay;
import io.election.tasks.internal.GivesWay.Obstacle;
import io.election.tasks.internal.calls.GuardedCall;
import io.election.tasks.internal.calls.GuardedCalls;
import io.election.tasks.internal.work.LeaderCalls;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.springframework.context.SmartLifecycle;
import org.springframework.util.function.SingletonSupplier;

/**
 * Runs one listener container as a leader task, so a drain waits until the container has stopped
 * (rule R2). A message that has reached the method is always handled: a skip would acknowledge it,
 * and after an exception the application's error handler or the broker might discard it.
 */
final class LeaderConsumer implements LeaderTask {

  private static final System.Logger LOG = QueuedLogger.create();
  private static final Duration POLL = Duration.ofMillis(5);

  /** A delivery waits so long for the stop to begin, which may need an answer from the broker. */
  private static final Duration TIME_TO_BEGIN_STOP = Duration.ofSeconds(5);

  /** A container that is stopped during its start leaves its monitor running. */
  private static final Duration TIME_TO_END_START = Duration.ofSeconds(1);

  private static final long LOOK_MILLIS = 200;

  /** An application may restart its container, so a short stop does not count. */
  private static final int LOOKS_UNTIL_HAND_OVER = 10;

  /** The first use enters the election, and registers this task. */
  private final SingletonSupplier<Election> election;

  private final ListenerContainer container;
  private final SmartLifecycle lifecycle;
  private final String description;
  private final Duration drainTimeout;

  private volatile @Nullable Registration registration;
  private volatile @Nullable Leadership latest;
  private volatile boolean isTaskRunning;
  private volatile boolean isStopping;
  private volatile boolean givesWay;
  private volatile boolean isWithdrawn;

  /** Kafka's container reports its stop before it has told its consumers. */
  private volatile boolean isTellingConsumers;

  /** Whether the container would run without Election. */
  private volatile boolean isWanted;

  /** Whether a thread of the container may still hold a message. */
  private volatile boolean mayHoldMessage;

  /** The time of the last stop whose end the container could not report. */
  private volatile @Nullable Long unreportedStopNanos;

  LeaderConsumer(
      ListenerContainer container,
      Supplier<Election> entry,
      String description,
      Duration drainTimeout) {
    this.container = container;
    this.lifecycle = container.lifecycle();
    this.election = SingletonSupplier.of(() -> register(entry.get()));
    this.description = description;
    this.drainTimeout = drainTimeout;
    this.isWanted = lifecycle.isAutoStartup();
    container.prepare(drainTimeout);
  }

  private Election register(Election entered) {
    registration = entered.runAsLeader(this, OnFailure.RESIGN);
    return entered;
  }

  /** Campaigns unless the container is still switched off, and returns whether it campaigns. */
  boolean campaignIfStarted() {
    boolean isStarted = isWanted || lifecycle.isRunning();
    if (isStarted) {
      election.obtain();
    }
    return isStarted;
  }

  void withdraw() {
    isWithdrawn = true;
    Optional.ofNullable(registration).ifPresent(Registration::close);
  }

  @Override
  public void run(Leadership leadership) throws InterruptedException {
    try {
      start(leadership);
      int stopped = 0;
      while (true) {
        Thread.sleep(LOOK_MILLIS);
        stopped = lifecycle.isRunning() || givesWay ? 0 : stopped + 1;
        if (stopped == LOOKS_UNTIL_HAND_OVER) {
          giveWay();
        }
      }
    } finally {
      // A broker's client refuses the calls of an interrupted thread.
      Thread.interrupted();
      try {
        stop();
      } finally {
        isTaskRunning = false;
      }
    }
  }

  /** K16: other replicas come first until the application starts the container again. */
  private void giveWay() {
    isWanted = false;
    String cause = "the container of " + description + " has stopped";
    String line = cause + ", so this replica campaigns last until it is started again";
    if (!(election.obtain() instanceof GivesWay ours)) {
      // An election of the application's own can only resign.
      throw new IllegalStateException(line);
    }
    LOG.log(Level.WARNING, line);
    givesWay = true;
    Registration obstacle = ours.giveWay(new Obstacle(cause, GivesWay.LONGEST_PAUSE));
    DaemonThreads.named("election-consumer-watch", () -> awaitRestart(obstacle)).start();
  }

  private void awaitRestart(Registration obstacle) {
    try (obstacle) {
      while (!isWithdrawn && !lifecycle.isRunning() && !isWanted) {
        Thread.sleep(LOOK_MILLIS);
      }
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
    } finally {
      givesWay = false;
    }
    stopOnFollower();
  }

  private synchronized void start(Leadership leadership) {
    latest = leadership;
    isTaskRunning = true;
    mayHoldMessage = true;
    if (isWanted) {
      LOG.log(Level.INFO, "this replica leads, so it starts the consumer of " + description);
      lifecycle.start();
    }
  }

  private synchronized void stop() {
    if (lifecycle.isRunning()) {
      isWanted = true;
      mayHoldMessage = true;
      LOG.log(Level.INFO, "stopping the consumer of " + description);
      AtomicReference<@Nullable Thread> reporter = new AtomicReference<>();
      await(TIME_TO_END_START, () -> !container.lacksDirectConsumers());
      isStopping = true;
      try {
        isTellingConsumers = container.isKafka();
        lifecycle.stop(() -> reporter.set(Thread.currentThread()));
        isTellingConsumers = false;
        await(drainTimeout, () -> reporter.get() != null || container.hasStoppedSilently());
      } finally {
        isTellingConsumers = false;
        isStopping = false;
        container.closeAfterMessage(false);
      }
      // If Spring's stop has come first, the container reports at once and on this thread.
      if (Thread.currentThread().equals(reporter.get()) && !container.hasStoppedSilently()) {
        unreportedStopNanos = System.nanoTime();
      }
      mayHoldMessage = reporter.get() == null && !container.hasStoppedSilently();
    }
  }

  /** Postpones a start by the application, or by a restart of the context, until this one leads. */
  synchronized void stopOnFollower() {
    if (!isTaskRunning && lifecycle.isRunning()) {
      stop();
    }
  }

  /** Returns false if a call on a listener's thread must come from another container. */
  boolean mayDeliver() {
    return lifecycle.isRunning() || mayHoldMessage || isStopUnreported();
  }

  /** Such a stop gets as much time for its last message as any other. */
  private boolean isStopUnreported() {
    Long sinceNanos = unreportedStopNanos;
    return sinceNanos != null
        && Duration.ofNanos(System.nanoTime() - sinceNanos)
                .minus(TIME_TO_BEGIN_STOP)
                .compareTo(drainTimeout)
            < 0;
  }

  /** Handles one message, on a thread of the container. */
  @Nullable Object deliver(Callable<@Nullable Object> handler) throws Exception {
    if (lifecycle.isRunning() || !isStopUnreported()) {
      mayHoldMessage = true;
    }
    // If the application has just started the container, the campaign is still undecided.
    LeaderCalls calls = LeaderCalls.of(election.obtain());
    await(drainTimeout, () -> calls == null || !calls.isNew());
    GuardedCall call = GuardedCalls.ofDelivery(election.obtain(), description, latest);
    try {
      if (!isTaskRunning && runsOnFollower()) {
        LOG.log(
            Level.WARNING,
            description
                + " handles a message on a follower, because its container was started there; the container now waits until this replica leads");
        DaemonThreads.named("election-consumer-stop", this::stopOnFollower).start();
      }
      return call.proceed(handler::call);
    } catch (NotLeaderException refused) {
      if (!container.redeliversAfterFailure()) {
        LOG.log(
            Level.WARNING,
            description
                + " did not handle a message, which is lost unless it is delivered again: "
                + refused.getMessage());
      }
      throw refused;
    } finally {
      // Otherwise this thread could take many more messages before the task has noticed the loss.
      await(TIME_TO_BEGIN_STOP, () -> !runsOnFollower() && !isTellingConsumers);
      if (isStopping && !lifecycle.isRunning()) {
        container.closeAfterMessage(true);
      }
      call.end();
    }
  }

  private boolean runsOnFollower() {
    return !election.obtain().isLeader() && lifecycle.isRunning();
  }

  private static void await(Duration limit, BooleanSupplier condition) {
    long beganNanos = System.nanoTime();
    boolean isInterrupted = false;
    while (!condition.getAsBoolean()
        && limit.compareTo(Duration.ofNanos(System.nanoTime() - beganNanos)) > 0) {
      isInterrupted |= Thread.interrupted();
      LockSupport.parkNanos(POLL.toNanos());
    }
    if (isInterrupted) {
      Thread.currentThread().interrupt();
    }
  }
}
