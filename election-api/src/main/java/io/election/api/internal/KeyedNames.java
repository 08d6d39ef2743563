package io.election.api.internal;

import io.election.api.internal.keys.KeyEncoding;
import io.election.api.named.ElectionName;

/** Decides whether a name is that of a key, as {@link KeyEncoding} makes them. */
public final class KeyedNames {

  /** Begins each such name. */
  public static final String PREFIX = KeyEncoding.PREFIX;

  /** The most rows that one sweep reads. Without the right to delete, a table has no bound. */
  public static final int MOST_LISTED = 20_000;

  private KeyedNames() {}

  /** Returns whether a name is that of a key. */
  public static boolean isKey(String name) {
    return name.startsWith(PREFIX) && name.indexOf('=') > PREFIX.length();
  }

  /**
   * Returns a name that is to serve as something other than a lock.
   *
   * @param use such as "an election"
   * @throws IllegalArgumentException if it is that of a key
   */
  public static String requireNoKey(String name, String use) {
    if (isKey(name)) {
      throw new IllegalArgumentException(
          ElectionName.shown(name)
              + " is the lock for a key, and cannot name "
              + use
              + "; pass it to runExclusively, or choose a name that does not begin with "
              + PREFIX);
    }
    return name;
  }

  /** Returns the lock of a key's name, and any other name as it is. */
  public static String lockOf(String name) {
    return isKey(name) ? name.substring(PREFIX.length(), name.indexOf('=')) : name;
  }
}
