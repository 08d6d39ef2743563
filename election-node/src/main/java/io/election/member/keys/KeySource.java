package io.election.member.keys;

import java.util.Collection;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Looks up configuration, such as that of a framework. It is read only while a node starts. */
public interface KeySource {

  /** Returns a source with a copy of these keys and values. */
  static KeySource of(Map<String, String> keys) {
    Map<String, String> copy = Map.copyOf(keys);
    return new KeySource() {
      @Override
      public @Nullable String value(String key) {
        return copy.get(key);
      }

      @Override
      public Collection<String> names() {
        return copy.keySet();
      }
    };
  }

  /**
   * Returns the value with its placeholders resolved, or null if there is none.
   *
   * @param key such as {@code election.timeout.min}, {@code election.members.2} or {@code node.id}
   * @throws IllegalArgumentException if the value cannot be resolved
   */
  @Nullable String value(String key);

  /** Returns the keys that are set. They show which members there are, and mistyped keys. */
  Collection<String> names();

  /** Returns the value before its placeholders are resolved, or null if there is none. */
  default @Nullable String rawValue(String key) {
    return value(key);
  }

  /**
   * Returns the names of the environment variables that have a value and that this source reads.
   */
  default Collection<String> variables() {
    return List.of();
  }

  /**
   * Returns whether one of the {@link #names} stands for an environment variable. Other programs
   * share the environment, so an unknown one is not refused.
   */
  default boolean isVariable(String key) {
    return false;
  }

  /** Returns whether the key has a value other than a default that the source supplies. */
  default boolean isWritten(String key) {
    return rawValue(key) != null;
  }
}
