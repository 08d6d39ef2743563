package io.election.tasks;

import io.election.api.log.QueuedLogger;
import java.lang.System.Logger.Level;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/**
 * The holds of one name that only cancelled calls keep, also those of runs (rule O12). The monitor
 * of the {@link NameLock} guards it.
 */
final class CancelledCalls {
  private final String name;
  private final Map<NameHold, String> descriptions = new HashMap<>();
  private final Set<NameHold> reported = new HashSet<>();

  CancelledCalls(String name) {
    this.name = name;
  }

  /**
   * Takes the calls with which a hold excludes other work, and returns whether all are cancelled.
   */
  boolean note(NameHold hold, Set<GuardedCall> calls) {
    if (calls.isEmpty() || !calls.stream().allMatch(call -> call.stop.isCancelled())) {
      descriptions.remove(hold);
      reported.remove(hold);
      return false;
    }
    descriptions.put(hold, calls.iterator().next().description);
    return true;
  }

  boolean keepName() {
    return !descriptions.isEmpty();
  }

  /** Warns once for each hold that it delays other work. */
  void reportDelay() {
    descriptions.forEach(
        (hold, description) -> {
          if (reported.add(hold)) {
            QueuedLogger.create()
                .log(
                    Level.WARNING,
                    description
                        + " was cancelled, but keeps the lock "
                        + name
                        + " and delays other work; if its work ends with a cancellation, set election.cancelled-call-time=0s");
          }
        });
  }
}
