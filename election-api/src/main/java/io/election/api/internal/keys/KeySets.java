package io.election.api.internal.keys;

import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Makes the name that stands for several keys of one lock, and fixes their order (rule Y7). Such a
 * name reaches no engine.
 */
public final class KeySets {

  /** The most keys of one call. */
  public static final int MOST = 1_000;

  /** No name has a control character. */
  private static final String SEPARATOR = "\t";

  private static final String MARK = "each" + SEPARATOR;

  /** All versions must agree on it. Numbers from zero upwards come in their own order. */
  private static final Comparator<String> ORDER =
      Comparator.comparingInt(String::length).thenComparing(Comparator.naturalOrder());

  private KeySets() {}

  /**
   * Returns the name of a set.
   *
   * @param keys the parts of each key
   * @throws IllegalArgumentException if a key is unusable, or there are too many
   */
  public static String of(String lock, Stream<@Nullable Object[]> keys) {
    KeyEncoding.prefixOf(lock);
    Set<String> names = new TreeSet<>(ORDER);
    // The iterator of a flattened stream would first read all elements into a buffer.
    keys.forEachOrdered(
        parts -> {
          if (names.add(KeyEncoding.of(lock, parts)) && names.size() > MOST) {
            throw new IllegalArgumentException(
                "one call cannot take more than 1,000 keys of the lock "
                    + lock
                    + "; divide the work into several calls");
          }
        });
    return MARK + lock + SEPARATOR + String.join(SEPARATOR, names);
  }

  /** Returns whether a name is that of a set. */
  public static boolean isSet(String name) {
    return name.startsWith(MARK);
  }

  /** Returns the keys of a set in the order in which a call takes them, or else the name itself. */
  public static List<String> namesIn(String name) {
    if (!isSet(name)) {
      return List.of(name);
    }
    List<String> fields = List.of(name.split(SEPARATOR));
    return fields.subList(2, fields.size());
  }

  /** Describes a set for a message, and returns any other name as it is. */
  public static String shown(String name) {
    if (!isSet(name)) {
      return name;
    }
    int count = namesIn(name).size();
    return count + (count == 1 ? " key of " : " keys of ") + name.split(SEPARATOR, 3)[1];
  }
}
