package io.election.cli.run;

import io.election.api.thread.DaemonThreads;
import io.election.client.NodeException;
import java.util.List;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;

/**
 * Has the node hand leadership over when its work is not healthy. One look decides nothing:
 * leadership must not move with every hiccup. If no other member can take over, the work goes on.
 */
final class WorkHealth implements AutoCloseable {

  static final int BAD_LOOKS_TO_HAND_OVER = 3;

  /** A program needs a while to come up. */
  static final int BAD_LOOKS_AT_THE_START = 30;

  private static final long SECONDS_BETWEEN_LOOKS = 1;

  private final List<BooleanSupplier> checks;
  private final Leadership leadership;
  private final Notices notices;
  private final ScheduledExecutorService looks =
      Executors.newSingleThreadScheduledExecutor(DaemonThreads.factory("health"));
  private int badLooks;
  private boolean cameUp;

  /** What the node beside the work has. */
  @FunctionalInterface
  interface Leadership {

    /**
     * Hands leadership over, and may block.
     *
     * @throws IllegalStateException if nobody else could take it
     */
    void handOver() throws NodeException, InterruptedException;
  }

  /**
   * @param checks each says whether the work is healthy, and may block; none if nobody cares
   */
  WorkHealth(List<BooleanSupplier> checks, Leadership leadership, Notices notices) {
    this.checks = checks;
    this.leadership = leadership;
    this.notices = notices;
  }

  void start() {
    if (!checks.isEmpty()) {
      looks.scheduleWithFixedDelay(
          this::lookAloud, SECONDS_BETWEEN_LOOKS, SECONDS_BETWEEN_LOOKS, TimeUnit.SECONDS);
    }
  }

  /** S6: the executor would hide the error, and end the looks. */
  private void lookAloud() {
    try {
      look();
    } catch (LinkageError unloadable) {
      Thread thread = Thread.currentThread();
      thread.getUncaughtExceptionHandler().uncaughtException(thread, unloadable);
    }
  }

  void look() {
    if (isHealthy()) {
      cameUp = true;
      badLooks = 0;
      return;
    }
    badLooks++;
    if (badLooks < (cameUp ? BAD_LOOKS_TO_HAND_OVER : BAD_LOOKS_AT_THE_START)) {
      return;
    }
    badLooks = 0;
    notices.say("the work is not healthy: trying to hand leadership over");
    try {
      leadership.handOver();
    } catch (NodeException | RuntimeException failure) {
      notices.say("the work is not healthy, but leadership stays here: " + failure.getMessage());
    } catch (InterruptedException over) {
      Thread.currentThread().interrupt();
    }
  }

  /** An exception would end the looks for good, so it counts as a bad one. */
  private boolean isHealthy() {
    try {
      return checks.stream().allMatch(BooleanSupplier::getAsBoolean);
    } catch (RuntimeException failure) {
      if (badLooks == 0) {
        notices.say("a health check failed: " + failure);
      }
      return false;
    }
  }

  @Override
  public void close() {
    looks.shutdownNow();
  }
}
