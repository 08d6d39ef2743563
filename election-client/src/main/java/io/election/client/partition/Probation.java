package io.election.client.partition;

import io.election.client.participation.GrowingWait;
import java.util.HashMap;
import java.util.Map;

/**
 * Decides how long newcomers wait after one has left soon after it got work (rule Q11). The workers
 * that stay decide this, because a process that crashes remembers nothing.
 */
final class Probation {

  // In multiples of the patience.
  private static final int FIRST_WAIT = 2;
  private static final int SHORT_STAY = 6;

  private final GrowingWait wait = new GrowingWait();

  /** By slot and token. Empty until the worker has seen an owner for each partition. */
  private Map<Map.Entry<Integer, Long>, Stay> stays = Map.of();

  private static final class Stay {
    private boolean isWorking;
    private long provenAtNanos = Long.MAX_VALUE;
  }

  /** After an outage all slots have new tokens, although no worker has crashed. */
  void forgetWorkers() {
    stays = Map.of();
  }

  /** Takes in the next list, and returns whether newcomers have to wait. */
  boolean watch(GroupView view, long patienceNanos, long now) {
    if (stays.isEmpty() && !view.free.isEmpty()) {
      return wait.lasts(now);
    }
    Map<Map.Entry<Integer, Long>, Stay> present = new HashMap<>();
    view.membership()
        .forEach(
            (slot, token) -> {
              Stay stay = stays.getOrDefault(Map.entry(slot, token), new Stay());
              if (view.isWorking(slot) && !stay.isWorking) {
                stay.provenAtNanos = stays.isEmpty() ? now : now + SHORT_STAY * patienceNanos;
              }
              stay.isWorking = view.isWorking(slot);
              present.put(Map.entry(slot, token), stay);
            });
    stays.forEach(
        (worker, stay) -> {
          if (!present.containsKey(worker)) {
            left(stay, patienceNanos, now);
          }
        });
    stays = present;
    return wait.lasts(now);
  }

  private void left(Stay stay, long patienceNanos, long now) {
    if (now >= stay.provenAtNanos) {
      // In a rolling update, the last old worker would otherwise get all partitions.
      wait.end(now);
    } else if (stay.provenAtNanos != Long.MAX_VALUE) {
      wait.begin(FIRST_WAIT * patienceNanos, now);
    }
  }
}
