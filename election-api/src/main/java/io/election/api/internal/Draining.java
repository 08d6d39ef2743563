package io.election.api.internal;

import java.time.Duration;

/** The time that work gets to stop when a leadership ends. */
public final class Draining {

  /** Below Kubernetes' grace period. */
  public static final Duration DEFAULT_TIMEOUT = Duration.ofSeconds(25);

  /**
   * A leader's task is interrupted when this part of a whole lease is left, to end while it lasts
   * (rule H1).
   */
  public static final int PART_TO_END_IN = 4;

  private Draining() {}
}
