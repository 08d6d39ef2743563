package io.election.tasks.internal.calls;

import io.election.api.log.QueuedLogger;
import java.lang.System.Logger.Level;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The holds of one name that only cancelled calls keep, also those of runs (rule O12). The monitor
 * of the {@link NameLock} guards it, apart from {@link #keptNanos}.
 */
final class CancelledCalls {
  /** The length of the past periods, and the start of the present one. */
  private record Kept(long nanos, @Nullable Long sinceNanos) {}

  private final String name;
  private final NameCampaign campaign;
  private final Map<NameHold, String> descriptions = new HashMap<>();
  private final Set<NameHold> reported = new HashSet<>();
  private volatile Kept kept = new Kept(0, null);

  CancelledCalls(String name, NameCampaign campaign) {
    this.name = name;
    this.campaign = campaign;
  }

  /**
   * Takes the calls with which a hold excludes other work, and returns whether all are cancelled.
   */
  boolean note(NameHold hold, Set<GuardedCall> calls) {
    boolean areCancelled =
        !calls.isEmpty() && calls.stream().allMatch(call -> call.stop.isCancelled());
    if (areCancelled) {
      descriptions.put(hold, calls.iterator().next().description);
    } else {
      descriptions.remove(hold);
      reported.remove(hold);
    }
    if (descriptions.isEmpty() != (kept.sinceNanos() == null)) {
      kept = new Kept(keptNanos(), descriptions.isEmpty() ? null : campaign.nanos());
    }
    return areCancelled;
  }

  /** Returns for how long such holds have kept the name in all. */
  long keptNanos() {
    Kept known = kept;
    Long since = known.sinceNanos();
    return known.nanos() + (since == null ? 0 : campaign.nanos() - since);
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
