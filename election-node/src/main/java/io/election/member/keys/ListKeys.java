package io.election.member.keys;

import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Reads a list of addresses that is written item by item, as in YAML: {@code election.join[0]}. */
public final class ListKeys {

  private static final Set<String> KEYS =
      Set.of("election.client.urls", "election.etcd.endpoints", "election.join");

  private ListKeys() {}

  /** Returns the value of a key, or else its items with commas between them. */
  public static @Nullable String value(String key, Function<String, @Nullable String> source) {
    String whole = source.apply(key);
    List<String> items = whole == null || whole.isEmpty() ? items(key, source) : List.of();
    return items.isEmpty() ? whole : items.stream().map(source).collect(Collectors.joining(","));
  }

  /** Returns whether this name is an item of a list. One after a gap is not, and stays unknown. */
  public static boolean isItem(String name, Function<String, @Nullable String> source) {
    int bracket = name.indexOf('[');
    return bracket > 0 && items(name.substring(0, bracket), source).contains(name);
  }

  private static List<String> items(String key, Function<String, @Nullable String> source) {
    return KEYS.contains(key)
        ? IntStream.iterate(0, index -> index + 1)
            .mapToObj(index -> key + "[" + index + "]")
            .takeWhile(item -> source.apply(item) != null)
            .toList()
        : List.of();
  }
}
