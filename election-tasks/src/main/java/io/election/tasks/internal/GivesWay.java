package io.election.tasks.internal;

import io.election.api.Registration;
import java.time.Duration;

/** An election in which a replica that cannot do its work gives way to others (rule K16). */
public interface GivesWay {

  /** The pauses between two offers of a name grow up to this one. */
  Duration LONGEST_PAUSE = Duration.ofMinutes(10);

  /**
   * A reason why this replica cannot do its work.
   *
   * @param cause a clause for the log, which follows "because"
   * @param shortestPause the least time before it repeats an offer that nobody took
   */
  record Obstacle(String cause, Duration shortestPause) {}

  /** Gives way until the registration is closed. It does not block. */
  Registration giveWay(Obstacle obstacle);

  /** Returns whether the latest leadership has ended with an offer to any other replica. */
  default boolean hasOffered() {
    return false;
  }
}
