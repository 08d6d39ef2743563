package io.election.api.named;

import java.nio.charset.StandardCharsets;
import java.util.Set;

/** What a named election may be called, for example {@code billing} or {@code shards/17}. */
public final class ElectionName {

  /** The longest name, in bytes of UTF-8. */
  public static final int LONGEST = 255;

  private static final Set<String> WORDS_OF_PATHS = Set.of("events", "candidates", "release");

  private ElectionName() {}

  /**
   * Checks a name.
   *
   * @return the same name
   * @throws IllegalArgumentException if it is none; its message is one line for people
   */
  public static String check(String name) {
    if (name.isEmpty() || name.getBytes(StandardCharsets.UTF_8).length > LONGEST) {
      throw new IllegalArgumentException(
          "the name of an election has 1 to " + LONGEST + " bytes of UTF-8");
    }
    for (int index = 0; index < name.length(); index++) {
      if (Character.isISOControl(name.charAt(index))) {
        throw new IllegalArgumentException("the name of an election has no control characters");
      }
    }
    if (name.equals(".") || name.equals("..")) {
      throw new IllegalArgumentException(
          "the name of an election is not '" + name + "', which no path can hold");
    }
    String last = name.substring(name.lastIndexOf('/') + 1);
    if (WORDS_OF_PATHS.contains(last)) {
      throw new IllegalArgumentException(
          "the name of an election does not end with '" + last + "'");
    }
    return name;
  }
}
