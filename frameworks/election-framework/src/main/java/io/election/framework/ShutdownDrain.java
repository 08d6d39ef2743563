package io.election.framework;

import io.election.api.log.LogQueue;
import io.election.api.thread.DaemonThreads;
import io.election.tasks.ApplicationWork;
import io.election.tasks.LeaderCalls;
import io.election.tasks.NameLock;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;

/**
 * One stop in two phases (rules R2, R3). The first ends all leaderships and keeps their leases. The
 * second lets the leases go, as soon as the running calls and tasks have ended.
 */
final class ShutdownDrain {

  private final List<CompletableFuture<Void>> holds;
  private final Thread closing;

  /** Begins the first phase. */
  ShutdownDrain(Participant participant, List<RestartableElection> elections, Runnable afterDrain) {
    // Work that only asked isLeader() is unknown here, but the framework waits for it.
    holds =
        elections.stream()
            // A name on demand has no such work.
            .filter(election -> NameLock.onDemand(election) == null)
            .map(LeaderCalls::of)
            .filter(Objects::nonNull)
            .map(calls -> calls.begin("the application's scheduler and server"))
            .toList();
    closing = DaemonThreads.named("election-stop", () -> close(participant, afterDrain));
    closing.start();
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
   * Begins the second phase and waits for its end. A task, a listener, a {@code @LeaderOnly} call
   * and an interrupted thread return at once, since the drain may wait for them (rule K4).
   */
  void finish() {
    holds.forEach(hold -> hold.complete(null));
    if (!ApplicationWork.isCalledByWork()) {
      try {
        closing.join();
      } catch (InterruptedException interrupted) {
        Thread.currentThread().interrupt();
      }
    }
  }
}
