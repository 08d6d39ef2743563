package io.election.framework.admin;

import io.election.api.admin.ElectionAdmin;
import io.election.api.admin.Overview;
import io.election.api.json.JsonValue;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Counts the held keys of each lock for the overview, which shows no key. It limits how often and
 * for how long the engine is asked. For one thread at a time.
 */
final class KeyCensus {
  private static final long FRESH_NANOS = TimeUnit.SECONDS.toNanos(3);

  /** The other locks are counted for a later overview. */
  private static final long READING_NANOS = TimeUnit.MILLISECONDS.toNanos(500);

  private final ElectionAdmin admin;
  private final LongSupplier clock;
  private final Map<String, Count> counts = new HashMap<>();

  private record Count(JsonValue json, List<String> releasing, long atNanos) {}

  KeyCensus(ElectionAdmin admin, LongSupplier clock) {
    this.admin = admin;
    this.clock = clock;
  }

  /** Makes every count old, since an action may have changed it. */
  void outdate() {
    long old = clock.getAsLong() - FRESH_NANOS;
    counts.replaceAll((_, count) -> new Count(count.json(), count.releasing(), old));
  }

  /** Renews the counts that are old, the oldest first. */
  void refresh(Overview overview) {
    long began = clock.getAsLong();
    List<String> locks =
        overview.elections().stream()
            .map(Overview.Name::name)
            .filter(name -> admin.hasKeys(name) && admin.isOnDemand(name))
            .sorted(Comparator.comparingLong(lock -> -ageOf(lock, began)))
            .toList();
    if (overview.problems().stream().anyMatch(line -> line.startsWith(LeaderAdmin.UNREADABLE))) {
      counts.clear();
      return;
    }
    for (String lock : locks) {
      if (ageOf(lock, began) >= FRESH_NANOS && clock.getAsLong() - began < READING_NANOS) {
        Overview.HeldKeys keys = admin.heldKeys(lock);
        JsonValue json = JsonValue.object("count", keys.count(), "complete", keys.gap() == null);
        counts.put(lock, new Count(json, HeldKeyTexts.releasing(keys, admin), clock.getAsLong()));
      }
    }
  }

  private long ageOf(String lock, long now) {
    Count count = counts.get(lock);
    return count == null ? Long.MAX_VALUE : now - count.atNanos();
  }

  /** See {@link HeldKeyTexts#releasing}. */
  List<String> releasing(String lock) {
    Count count = counts.get(lock);
    return count == null ? List.of() : count.releasing();
  }

  /** Returns null for a name without keys, and for a lock that is not counted yet. */
  @Nullable JsonValue of(String lock) {
    Count count = counts.get(lock);
    return count == null ? null : count.json();
  }
}
