package io.election.client.lease;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;

/**
 * Schedules the calls of one kind, such as renewals. Each key has its own due time and its own
 * back-off, and is in at most one call at a time. Urgent keys that are due go first, and then the
 * key that has been due longest.
 *
 * @param <K> a name, or a grant
 */
final class CallQueue<K> {
  private final int keysPerCall;
  private final long shortestPauseNanos;
  private final long longestPauseNanos;
  private final Map<K, Entry> entries = new HashMap<>();

  /** The entries that are in no call. */
  private final NavigableSet<Entry> waiting =
      new TreeSet<>(
          Comparator.<Entry>comparingLong(entry -> entry.dueNanos)
              .thenComparingLong(entry -> entry.order));

  /** The urgent ones among them. */
  private final NavigableSet<Entry> urgent = new TreeSet<>(waiting.comparator());

  /** Chooses the urgent keys. To be set before the first key is added. */
  Predicate<K> isUrgent = _ -> false;

  /** A key stays here until its call ends, also if it is removed and added again meanwhile. */
  private final Set<K> underWay = new HashSet<>();

  /** The cause for each key whose latest call failed, the longest failing first. */
  private final Map<K, String> failures = new LinkedHashMap<>();

  private int calls;
  private long added;

  private final class Entry {
    private final K key;
    private final long order = added++;
    private long dueNanos;
    private long pauseNanos = shortestPauseNanos;
    private long pauseLimitNanos = longestPauseNanos;

    private Entry(K key) {
      this.key = key;
    }
  }

  /** The pause of a key doubles with each failure in a row, from the shortest to the longest. */
  CallQueue(int keysPerCall, long shortestPauseNanos, long longestPauseNanos) {
    this.keysPerCall = keysPerCall;
    this.shortestPauseNanos = shortestPauseNanos;
    this.longestPauseNanos = longestPauseNanos;
  }

  /** Adds a key, or changes its due time. */
  void schedule(K key, long dueNanos) {
    Entry entry = entries.computeIfAbsent(key, Entry::new);
    stopWaiting(entry);
    entry.dueNanos = dueNanos;
    if (!underWay.contains(key)) {
      beginWaiting(entry);
    }
  }

  private void beginWaiting(Entry entry) {
    waiting.add(entry);
    if (isUrgent.test(entry.key)) {
      urgent.add(entry);
    }
  }

  private void stopWaiting(Entry entry) {
    waiting.remove(entry);
    urgent.remove(entry);
  }

  /** Makes every key due. */
  void hurry(long nowNanos) {
    entries.values().forEach(entry -> schedule(entry.key, Math.min(entry.dueNanos, nowNanos)));
  }

  /** Makes one key due by this time, if it is there. */
  void hurry(K key, long dueNanos) {
    Entry entry = entries.get(key);
    if (entry != null && dueNanos < entry.dueNanos) {
      schedule(key, dueNanos);
    }
  }

  /** The key that has been due longest. One must be waiting. */
  K first() {
    return waiting.first().key;
  }

  void remove(K key) {
    Entry entry = entries.remove(key);
    if (entry != null) {
      stopWaiting(entry);
      failures.remove(key);
    }
  }

  /**
   * Moves a key, with its latest failure, to another queue, where it is due at once.
   *
   * @param pauseLimitNanos its longest pause there, until a call succeeds
   */
  void moveTo(CallQueue<K> other, K key, long pauseLimitNanos) {
    String cause = failures.get(key);
    remove(key);
    other.schedule(key, Long.MIN_VALUE);
    Objects.requireNonNull(other.entries.get(key)).pauseLimitNanos = pauseLimitNanos;
    if (cause != null) {
      other.failures.put(key, cause);
    }
  }

  /** Returns whether a key waits or is in a call. */
  boolean has(K key) {
    return entries.containsKey(key) || underWay.contains(key);
  }

  int size() {
    return entries.size();
  }

  int callsUnderWay() {
    return calls;
  }

  /** The earliest due time of a key that is in no call. */
  long dueNanos() {
    return waiting.isEmpty() ? Long.MAX_VALUE : waiting.first().dueNanos;
  }

  /**
   * Begins a call with the keys that are due first, and fills it up with keys that are due later.
   *
   * @param horizonNanos keys that are due after this time stay out of the call
   * @param againNanos when the keys of the call are due again
   */
  List<K> begin(long nowNanos, long horizonNanos, long againNanos) {
    // Calls of equal size, or the last of them would be filled up with keys of the first.
    int share = divideUp(size(), divideUp(size(), keysPerCall));
    List<K> keys = new ArrayList<>();
    while (keys.size() < share && !waiting.isEmpty() && dueNanos() <= horizonNanos) {
      boolean isUrgentDue = !urgent.isEmpty() && urgent.first().dueNanos <= nowNanos;
      K key = (isUrgentDue ? urgent : waiting).first().key;
      underWay.add(key);
      schedule(key, againNanos);
      keys.add(key);
    }
    calls++;
    return keys;
  }

  private static int divideUp(int dividend, int divisor) {
    return (dividend - 1) / divisor + 1;
  }

  void succeeded(Collection<K> keys) {
    for (Entry entry : end(keys)) {
      failures.remove(entry.key);
      entry.pauseNanos = shortestPauseNanos;
      entry.pauseLimitNanos = longestPauseNanos;
      beginWaiting(entry);
    }
  }

  void failed(Collection<K> keys, long nowNanos, String cause) {
    for (Entry entry : end(keys)) {
      failures.put(entry.key, cause);
      schedule(entry.key, nowNanos + entry.pauseNanos);
      entry.pauseNanos = Math.min(2 * entry.pauseNanos, entry.pauseLimitNanos);
    }
  }

  private List<Entry> end(Collection<K> keys) {
    calls--;
    List<Entry> remaining = new ArrayList<>();
    for (K key : keys) {
      underWay.remove(key);
      Entry entry = entries.get(key);
      if (entry != null) {
        remaining.add(entry);
      }
    }
    return remaining;
  }

  /** Lets every key wait again, as if no call were under way. */
  void forgetCalls() {
    calls = 0;
    underWay.clear();
    entries.values().forEach(this::beginWaiting);
  }

  /** The number of keys whose latest call failed. */
  int failing() {
    return failures.size();
  }

  /** The key that has been failing longest, with its cause. */
  Optional<Map.Entry<K, String>> failure() {
    return failures.entrySet().stream().findFirst();
  }
}
