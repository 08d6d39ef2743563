package io.election.tasks.internal.calls;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedSet;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The holds of the direct calls of one name, until the name is released. Only the first hold that
 * asks can get the name, so a turn does not visit the others (rule K24). The monitor of the {@link
 * NameLock} guards it.
 */
final class HoldQueue {
  /** In the order of their arrival. */
  private final SequencedSet<NameHold> asking = new LinkedHashSet<>();

  /** Those that the next turn visits: they ask no longer, or one of their calls has left. */
  private final Set<NameHold> awake = new LinkedHashSet<>();

  /** Those that only await the release. */
  private final List<NameHold> over = new ArrayList<>();

  /** Those that later calls may join, by the identity hash of a context, and by a thread. */
  private final Map<Object, List<NameHold>> shared = new HashMap<>();

  private long arrivals;

  /** Returns the rank of a new hold. */
  long nextArrival() {
    return arrivals++;
  }

  void add(NameHold hold) {
    asking.add(hold);
  }

  /** Has the next turn visit a hold, although it may not be the first. */
  void wake(NameHold hold) {
    if (asking.contains(hold)) {
      awake.add(hold);
    }
  }

  /** Advances the holds that have news, and offers the name to the first that asks. */
  void advance(long now) {
    for (NameHold hold : List.copyOf(awake)) {
      hold.advance(now);
      if (!hold.isAsking()) {
        asking.remove(hold);
      }
    }
    if (!asking.isEmpty()) {
      NameHold first = asking.getFirst();
      awake.add(first);
      first.ask(now);
      if (!first.isAsking()) {
        asking.remove(first);
      }
    }
  }

  /** Returns the holds that this turn has visited. Each hold that has the name is among them. */
  List<NameHold> awake() {
    return List.copyOf(awake);
  }

  /** Spares a hold the next turns, if it has nothing more to do or to deliver. */
  void putAside(NameHold hold) {
    if (hold.isOver() && awake.contains(hold)) {
      over.add(hold);
      asking.remove(hold);
      awake.remove(hold);
    } else if (hold.onlyWaits()) {
      awake.remove(hold);
    }
  }

  boolean awaitRelease() {
    return !over.isEmpty();
  }

  void released() {
    while (!over.isEmpty()) {
      over.getLast().released.complete(null);
      over.removeLast();
    }
  }

  boolean isEmpty() {
    return asking.isEmpty() && awake.isEmpty() && over.isEmpty();
  }

  boolean excludeOthers() {
    return awake.stream().anyMatch(NameHold::excludesOthers)
        || asking.stream().anyMatch(NameHold::excludesOthers);
  }

  boolean needNoLook() {
    return asking.isEmpty()
        && over.isEmpty()
        && awake.size() == 1
        && awake.iterator().next().needsNoLook();
  }

  // Siblings

  /** Returns the key of a context, whose own {@code equals} does not count. */
  static @Nullable Object keyOf(@Nullable Object context) {
    return context == null ? null : System.identityHashCode(context);
  }

  void share(NameHold hold, @Nullable Object key) {
    if (key != null) {
      shared.computeIfAbsent(key, _ -> new ArrayList<>(1)).add(hold);
    }
  }

  void unshare(NameHold hold, @Nullable Object key) {
    List<NameHold> holds = key == null ? null : shared.get(key);
    if (holds != null && holds.remove(hold) && holds.isEmpty()) {
      shared.remove(key);
    }
  }

  /** Returns the oldest hold whose calls are siblings of those of this thread or context. */
  Optional<NameHold> ofSiblings(Object thread, @Nullable Object context) {
    return Stream.concat(sharedBy(thread), sharedBy(keyOf(context)))
        .filter(hold -> hold.isSharedWith(thread, context))
        .min(Comparator.comparingLong(hold -> hold.arrival));
  }

  boolean isKeptFor(Object thread) {
    return sharedBy(thread).anyMatch(hold -> hold.isKeptFor(thread));
  }

  private Stream<NameHold> sharedBy(@Nullable Object key) {
    return key == null ? Stream.empty() : shared.getOrDefault(key, List.of()).stream();
  }
}
