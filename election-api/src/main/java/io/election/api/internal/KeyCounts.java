package io.election.api.internal;

import io.election.api.internal.keys.KeyEncoding;
import io.election.api.internal.keys.KeySets;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Refuses a name whose lock this replica takes with another number of parts, since the two would
 * not exclude each other (rule O14). A method's declaration decides, or else the first call. Safe
 * for use by any thread.
 */
public final class KeyCounts {

  /** An application may build ever new names. */
  private static final int MOST_REMEMBERED = 1_000;

  private final Map<String, Integer> declared = new ConcurrentHashMap<>();

  /** The lock that was used longest ago comes first. Guarded by this. */
  private final Map<String, Integer> used = new LinkedHashMap<>(16, 0.75f, true);

  /** Describes a key with this number of parts, which may be zero. */
  public static String describe(int parts) {
    return parts == 0
        ? "no key"
        : parts == 1 ? "a key of one part" : "a key of " + parts + " parts";
  }

  /** Notes the number of parts that the methods of a lock have. */
  public void declare(String lock, int parts) {
    declared.put(lock, parts);
  }

  /**
   * Returns the stored name for an exclusive task.
   *
   * @throws IllegalStateException if its lock has another number of parts
   */
  public String admit(String name) {
    if (KeySets.isSet(name)) {
      KeySets.namesIn(name).forEach(this::admit);
      return name;
    }
    // The digest of a very long key does not show its parts.
    if (name.startsWith(KeyEncoding.FORMER) || (KeyedNames.isKey(name) && name.contains("=~~"))) {
      return KeyEncoding.stored(name);
    }
    String lock = KeyedNames.lockOf(name);
    int parts = KeyedNames.isKey(name) ? KeyEncoding.partsOf(name) : 0;
    Integer ofMethods = declared.get(lock);
    int known = ofMethods != null ? ofMethods : firstUse(lock, parts);
    if (known != parts) {
      throw new IllegalStateException(
          "the lock "
              + lock
              + " cannot be taken with "
              + describe(parts)
              + ", because this replica takes it with "
              + describe(known)
              + ", and the two would not exclude each other; use the same key everywhere, or pass LockNames.former(name) if this call has to exclude only the calls of its own name");
    }
    return name;
  }

  private synchronized int firstUse(String lock, int parts) {
    int first = used.computeIfAbsent(lock, _ -> parts);
    if (used.size() > MOST_REMEMBERED) {
      used.remove(used.keySet().iterator().next());
    }
    return first;
  }
}
