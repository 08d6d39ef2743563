package io.election.member.runtime;

import io.election.api.ElectionControl;
import io.election.api.ElectionMonitor;
import io.election.api.ElectionStatus;
import io.election.api.Role;
import java.util.function.BooleanSupplier;

/**
 * Makes a node whose application is not healthy stand aside ({@code
 * election.resign-when-unhealthy}). One look decides nothing: leadership must not move with every
 * hiccup. An unhealthy leader is better than none, so it leads on until another member can take
 * over, and an unhealthy node stands for election again if nobody leads.
 */
public final class HealthWatch implements AutoCloseable {

  // The looks are one second apart, so these span 3 s and 10 s.
  public static final int LOOKS_TO_STAND_ASIDE = 4;
  public static final int LOOKS_TO_COME_BACK = 11;

  private final ElectionMonitor monitor;
  private final ElectionControl control;
  private final BooleanSupplier healthy;
  private final String reason;
  private final RepeatedLook looks = new RepeatedLook("election-health", this::look);

  private boolean standsAside;
  private boolean wasPaused;
  private int looksForAChange;

  /**
   * @param healthy whether the application is at present; may block
   */
  HealthWatch(ElectionMonitor monitor, ElectionControl control, BooleanSupplier healthy) {
    this(monitor, control, healthy, "election.resign-when-unhealthy");
  }

  /** The same for another reason than the key, which the log then names. */
  public HealthWatch(
      ElectionMonitor monitor, ElectionControl control, BooleanSupplier healthy, String reason) {
    this.reason = reason;
    this.monitor = monitor;
    this.control = control;
    this.healthy = healthy;
  }

  public void start() {
    looks.start();
  }

  void look() {
    boolean isHealthy = healthy.getAsBoolean();
    ElectionStatus status = monitor.status();
    // A leader that drains names no leader, but one is about to follow.
    boolean mayStand = isHealthy || (status.leader() == null && status.role() != Role.LEADER);
    looksForAChange = mayStand == standsAside ? looksForAChange + 1 : 0;
    if (standsAside && looksForAChange == LOOKS_TO_COME_BACK) {
      NodeLog.info(
          isHealthy
              ? "the application is healthy again: this node stands for election"
              : "nobody leads: this node stands for election, although the application is not healthy");
      standsAside = false;
      looksForAChange = 0;
      if (!wasPaused) {
        control.resume();
      }
    } else if (!standsAside && looksForAChange == LOOKS_TO_STAND_ASIDE) {
      NodeLog.warn(
          "the application is not healthy: this node hands leadership over and does not stand for election (%s)",
          reason);
      standsAside = true;
      looksForAChange = 0;
      wasPaused = status.paused();
      control.pause();
    }
    if (standsAside && !isHealthy) {
      // Changes nothing where this node does not lead, or nobody can take over.
      control.resign();
    }
  }

  @Override
  public void close() {
    looks.close();
  }
}
