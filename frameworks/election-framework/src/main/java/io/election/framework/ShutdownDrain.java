package io.election.framework;

import io.election.api.internal.LeaseControl;
import io.election.api.log.LogQueue;
import io.election.api.thread.DaemonThreads;
import io.election.client.ClientInternals;
import io.election.framework.internal.elections.RestartableElection;
import io.election.framework.internal.modes.Participant;
import io.election.tasks.internal.calls.NameLock;
import io.election.tasks.internal.work.ApplicationWork;
import io.election.tasks.internal.work.LeaderCalls;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;

/**
 * One stop in two phases (rules R2, R3, O10). The first ends all leaderships and keeps their
 * leases, and still grants locks. The second lets the leases and the locks go, as soon as the
 * running calls and tasks have ended.
 */
final class ShutdownDrain {

  private final List<LeaderCalls> calls;
  private final List<CompletableFuture<Void>> holds;
  private final CompletableFuture<Void> served = new CompletableFuture<>();
  private final long sinceNanos = System.nanoTime();
  private final CompletableFuture<?> leadershipsEnded;
  private final long lockNanos;
  private final Thread closing;

  /**
   * Begins the first phase.
   *
   * @param otherWork returns the end of the running work that is no call, but may take locks
   */
  ShutdownDrain(
      Participant participant,
      List<RestartableElection> elections,
      boolean keepsLocks,
      Supplier<CompletableFuture<Void>> otherWork,
      Runnable afterDrain) {
    calls = elections.stream().map(LeaderCalls::of).filter(Objects::nonNull).toList();
    // Work that only asked isLeader() is unknown here, but the framework waits for it.
    holds =
        elections.stream()
            // A lock has no such work.
            .filter(election -> NameLock.onDemand(election) == null)
            .map(LeaderCalls::of)
            .filter(Objects::nonNull)
            .map(each -> each.begin("the application's scheduler and server"))
            .toList();
    if (keepsLocks) {
      LeaseControl client = ClientInternals.leaseControl(participant.elections().get());
      lockNanos = client.lockNanos();
      // A running job may still need locks.
      leadershipsEnded =
          client.keepLocksUntil(
              served.thenCompose(now -> otherWork.get()).thenCompose(now -> workEnded()));
    } else {
      lockNanos = 0;
      leadershipsEnded = CompletableFuture.completedFuture(null);
    }
    closing = DaemonThreads.named("election-stop", () -> close(participant, afterDrain));
    closing.start();
  }

  private CompletableFuture<Void> workEnded() {
    holds.forEach(hold -> hold.complete(null));
    return CompletableFuture.allOf(
        calls.stream().map(LeaderCalls::ended).toArray(CompletableFuture[]::new));
  }

  private static void close(Participant participant, Runnable afterDrain) {
    try {
      participant.close().run();
    } finally {
      afterDrain.run();
      // The framework may close its log next.
      LogQueue.shared().flush();
    }
  }

  /**
   * Lets the leases go without the locks, and waits for their drain and for the calls that run now.
   * If those outlast the drain timeout, it {@linkplain #finish finishes}. It may be repeated.
   */
  void awaitWork(Duration drainTimeout) {
    CompletableFuture<Void> ended = CompletableFuture.allOf(workEnded(), leadershipsEnded);
    try {
      if (!ApplicationWork.isCalledByWork()) {
        ended.get(drainTimeout.toNanos() - (System.nanoTime() - sinceNanos), TimeUnit.NANOSECONDS);
      }
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
    } catch (ExecutionException | TimeoutException outlasting) {
      // The drain reports the calls.
      finish();
    }
  }

  /** Returns how much longer it grants locks at most. */
  Duration lockTimeLeft() {
    return timeLeft(Duration.ofNanos(lockNanos));
  }

  /** Returns what is left of a time that counts from the beginning of the stop. */
  Duration timeLeft(Duration whole) {
    Duration left = whole.minusNanos(System.nanoTime() - sinceNanos);
    return left.isNegative() ? Duration.ZERO : left;
  }

  /** Returns whether the second phase is still to come. */
  boolean isInFirstPhase() {
    return !served.isDone();
  }

  /**
   * Begins the second phase and waits for its end. A task, a listener, a {@code @LeaderOnly} call
   * and an interrupted thread return at once, since the drain may wait for them (rule K4).
   */
  void finish() {
    holds.forEach(hold -> hold.complete(null));
    served.complete(null);
    if (!ApplicationWork.isCalledByWork()) {
      try {
        closing.join();
      } catch (InterruptedException interrupted) {
        Thread.currentThread().interrupt();
      }
    }
  }
}
