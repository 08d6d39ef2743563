package io.election.cli.run;

import io.election.cli.output.CommandFailure;
import io.election.cli.output.ExitCode;
import io.election.cli.run.WorkPermit.Order;
import java.time.Duration;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The program while it runs, its permit, and who watches over both: does to the program what the
 * permit orders. The thread that supervises waits for nothing else.
 */
final class Supervision implements AutoCloseable {

  /** A lease that cannot be asked for in this time is none to start work under. */
  private static final Duration LONGEST_WAIT_FOR_CERTAINTY = Duration.ofSeconds(2);

  /**
   * The longest that nobody looks at the clock. A machine that wakes from a sleep finds its threads
   * still waiting, although the time has passed.
   */
  private static final Duration LONGEST_BLINK = Duration.ofMillis(20);

  private static final Duration SHORTEST_BLINK = Duration.ofMillis(1);

  /** SIGTERM waits for the list of processes for at most this part of the time until SIGKILL. */
  private static final int PART_FOR_LIST = 4;

  private static final int KILLED = 128 + 9;

  private final WorkProgram program;
  private final WorkPermit permit;
  private final LongSupplier clock;
  private final Notices notices;
  private final Guard guard;
  private final LeaseSource lease;

  /** Has a permit for each event that the supervising thread should look at. */
  private final Semaphore events = new Semaphore(0);

  private volatile @Nullable WorkTree tree;
  private volatile @Nullable ForwardedSignals signals;
  private long startedNanos;
  private boolean wasStopped;
  private @Nullable Duration failedAfter;

  private Supervision(
      LeaseSource lease,
      WorkProgram program,
      WorkPermit permit,
      LongSupplier clock,
      Notices notices) {
    this.program = program;
    this.permit = permit;
    this.clock = clock;
    this.notices = notices;
    this.guard = Guard.start(program.mark());
    this.lease = lease;
  }

  /**
   * Begins to watch a lease; nothing is started yet.
   *
   * @param lease tells the permit
   */
  static Supervision begin(
      LeaseSource lease,
      WorkProgram program,
      WorkPermit permit,
      LongSupplier clock,
      Notices notices) {
    Supervision supervision = new Supervision(lease, program, permit, clock, notices);
    lease.start(supervision::afterAnswer);
    return supervision;
  }

  /**
   * On the thread of the lease's source. A guard that has nothing to guard yet must not lose
   * patience.
   */
  private void afterAnswer() {
    WorkTree present = tree;
    if (present != null && !present.isGone()) {
      renewGuard(present.processIds());
    }
    lookUp();
  }

  private void renewGuard(Stream<Long> processIds) {
    // When the work ends, so does its guard.
    if (guard.renew(permit.nanosToLastResort(clock.getAsLong()), processIds)
        || permit.whyItEnds().isPresent()) {
      return;
    }
    WorkTree present = tree;
    if (present != null && present.isGone()) {
      return;
    }
    if (guard.isPossible()) {
      permit.end(clock.getAsLong(), "the shell that guards the work is gone");
    } else {
      notices.say(
          String.format(
              Locale.ROOT,
              "no shell watches over this process: if it is killed, %s goes on",
              program.name()));
    }
  }

  /** Has the program stopped within what is certain of the lease. May be called by any thread. */
  void stop(String why) {
    permit.end(clock.getAsLong(), why);
    lookUp();
  }

  /** Something has happened that the permit knows of. May be called by any thread. */
  void lookUp() {
    events.release();
  }

  /**
   * Waits until work may start.
   *
   * @return false if the permit ends before, or it takes too long
   */
  boolean awaitCertainty() throws InterruptedException {
    long deadline = clock.getAsLong() + LONGEST_WAIT_FOR_CERTAINTY.toNanos();
    while (!permit.mayStart(clock.getAsLong())) {
      long left = deadline - clock.getAsLong();
      if (permit.whyItEnds().isPresent() || left <= 0) {
        return false;
      }
      await(left);
    }
    return true;
  }

  String whyNotCertain() {
    return permit.whyItEnds().orElseGet(lease::failure);
  }

  /**
   * Starts the program and waits until it and all that it started are gone.
   *
   * @param leadership what it is told of it, as variables of its environment
   * @return its exit code, or 128 and the number of the signal that ended it
   * @throws CommandFailure if it cannot be started
   */
  int work(Map<String, String> leadership) throws InterruptedException {
    ForwardedSignals collected = ForwardedSignals.collect();
    signals = collected;
    renewGuard(program.knownProcessId());
    // This process may have been paused since the lease was certain.
    if (permit.orderAt(clock.getAsLong()) != Order.GO_ON) {
      throw new CommandFailure(
          ExitCode.ERROR, whyNotCertain() + ": " + program.name() + " is not started");
    }
    startedNanos = clock.getAsLong();
    Process process = program.start(leadership);
    WorkTree all = new WorkTree(process, program.mark(), this::lookUp);
    tree = all;
    try {
      int exitCode = supervise(process, all, collected);
      if (exitCode != 0 && !wasStopped && !collected.isAskedToEnd()) {
        failedAfter = Duration.ofNanos(clock.getAsLong() - startedNanos);
      }
      return exitCode;
    } finally {
      // After a failure too, the caller gives leadership back only when the work is gone.
      while (!all.isGone()) {
        all.kill();
        LockSupport.parkNanos(LONGEST_BLINK.toNanos());
      }
    }
  }

  /**
   * Returns how long the program ran if it has failed by itself. A requested stop is no failure.
   */
  Optional<Duration> failedAfter() {
    return Optional.ofNullable(failedAfter);
  }

  /**
   * After the work, waits until so long has passed since its start. A signal that asks to end cuts
   * that short.
   *
   * @param leads whether the leadership goes on; not the permit, which also ends when the program
   *     leaves processes behind
   */
  void holdAtLeast(Duration duration, BooleanSupplier leads) throws InterruptedException {
    // The ids that it knows may soon be those of other processes.
    guard.close();
    while (Duration.ofNanos(clock.getAsLong() - startedNanos).compareTo(duration) < 0
        && !wasStopped
        && signals != null
        && !signals.isAskedToEnd()
        && leads.getAsBoolean()) {
      await(LONGEST_BLINK.toNanos());
    }
  }

  private int supervise(Process process, WorkTree all, ForwardedSignals collected)
      throws InterruptedException {
    all.search();
    renewGuard(all.processIds());
    collected.passTo(process);
    process.onExit().thenRun(this::lookUp);
    boolean toldToEnd = false;
    boolean toldToDie = false;
    boolean killed = false;
    long askedNanos = 0;
    while (!all.isGone()) {
      boolean wasAlive = process.isAlive();
      long left = wasAlive ? 0 : all.others();
      refuseToLeave(left);
      long nowNanos = clock.getAsLong();
      Order order = permit.orderAt(nowNanos);
      boolean kills = order == Order.KILL && !toldToDie;
      if (kills) {
        toldToDie = true;
        all.kill();
      } else if (order == Order.END && !toldToEnd) {
        askedNanos = nowNanos;
        all.askToEnd();
      }
      if (order == Order.END && isListLate(askedNanos, nowNanos)) {
        all.askWithoutList();
      }
      if (order != Order.GO_ON && !toldToEnd) {
        toldToEnd = true;
        wasStopped = wasAlive;
        notices.say(permit.whyItEnds().orElseThrow() + ": " + program.name() + " is stopped");
      }
      if (kills && (wasAlive || left > 0)) {
        killed = true;
        reportKill();
      }
      await(toldToDie ? LONGEST_BLINK.toNanos() : permit.nanosToNextOrder(clock.getAsLong()));
    }
    if (!killed
        && process.exitValue() == KILLED
        && permit.orderAt(clock.getAsLong()) == Order.KILL) {
      // The guard has killed it while this process stood still.
      reportKill();
    }
    return process.exitValue();
  }

  /** Whether the time for the list is over before this thread next reads the clock. */
  private boolean isListLate(long askedNanos, long nowNanos) {
    long waited = nowNanos - askedNanos;
    return waited + LONGEST_BLINK.toNanos()
        > (waited + permit.nanosToNextOrder(nowNanos)) / PART_FOR_LIST;
  }

  private void reportKill() {
    notices.say(
        program.name()
            + " or one of its processes did not end in time, and got SIGKILL; before a planned"
            + " hand-over, stop run itself with SIGTERM, which waits for the program");
  }

  /** What the program leaves behind would have nobody to stop it. */
  private void refuseToLeave(long others) {
    if (others > 0) {
      permit.end(
          clock.getAsLong(),
          String.format(
              Locale.ROOT, "%s has ended and left %d of its processes", program.name(), others));
    }
  }

  private void await(long nanos) throws InterruptedException {
    long bounded = Math.max(SHORTEST_BLINK.toNanos(), Math.min(nanos, LONGEST_BLINK.toNanos()));
    if (events.tryAcquire(bounded, TimeUnit.NANOSECONDS)) {
      events.drainPermits();
    }
  }

  @Override
  public void close() {
    permit.end(clock.getAsLong(), "the work is over");
    lease.close();
    guard.close();
    if (signals != null) {
      signals.close();
    }
  }
}
