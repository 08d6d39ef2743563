package io.election.api.named;

import java.nio.charset.StandardCharsets;
import java.text.Normalizer;
import java.util.HexFormat;
import java.util.Set;
import java.util.regex.Pattern;

/** What a named election may be called, for example {@code billing} or {@code shards/17}. */
public final class ElectionName {

  /** The longest name, in bytes of UTF-8. */
  public static final int LONGEST = 255;

  /** Blanks at either end, and characters that show as nothing or as a plain blank. */
  private static final Pattern UNSEEN =
      Pattern.compile(
          "^ | $|[\\p{Cc}\\p{Cf}\\p{Cs}\\p{Z}\\x{34F}\\x{115F}\\x{1160}\\x{17B4}\\x{17B5}"
              + "\\x{180B}-\\x{180F}\\x{2800}\\x{3164}\\x{FE00}-\\x{FE0F}\\x{FFA0}"
              + "\\x{E0100}-\\x{E01EF}&&[^ ]]");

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
          "the name of an election must have 1 to " + LONGEST + " bytes of UTF-8");
    }
    for (int index = 0; index < name.length(); index++) {
      if (Character.isISOControl(name.charAt(index))) {
        throw new IllegalArgumentException(
            "the name of an election must not contain control characters");
      }
    }
    if (hasLoneSurrogate(name)) {
      throw new IllegalArgumentException(
          "the name of an election must not contain a lone surrogate, which UTF-8 cannot encode");
    }
    if (name.equals(".") || name.equals("..")) {
      throw new IllegalArgumentException(
          "the name of an election must not be '" + name + "', which a URL path cannot hold");
    }
    String last = name.substring(name.lastIndexOf('/') + 1);
    if (WORDS_OF_PATHS.contains(last)) {
      throw new IllegalArgumentException(
          "the name of an election must not end with '" + last + "'");
    }
    return name;
  }

  /** Whether half of a surrogate pair stands in it without the other half. */
  public static boolean hasLoneSurrogate(String name) {
    int index = 0;
    while (index < name.length()) {
      int point = name.codePointAt(index);
      if (point >= Character.MIN_SURROGATE && point <= Character.MAX_SURROGATE) {
        return true;
      }
      index += Character.charCount(point);
    }
    return false;
  }

  /**
   * Whether people may take it for another name: it is not in Unicode's composed form (NFC), begins
   * or ends with a blank, or has an invisible character. It is a name of its own all the same.
   */
  public static boolean isLookalike(String name) {
    if (name.chars().allMatch(letter -> letter > ' ' && letter <= '~')) {
      return false;
    }
    return UNSEEN.matcher(name).find() || !Normalizer.isNormalized(name, Normalizer.Form.NFC);
  }

  /**
   * The name for people to read. A {@linkplain #isLookalike lookalike}, and a name that begins with
   * a quotation mark, is written as a JSON string in ASCII. Any other name is returned as it is.
   */
  public static String shown(String name) {
    if (!isLookalike(name) && !name.startsWith("\"")) {
      return name;
    }
    StringBuilder text = new StringBuilder("\"");
    for (int index = 0; index < name.length(); index++) {
      char letter = name.charAt(index);
      if (letter < ' ' || letter > '~') {
        text.append("\\u").append(HexFormat.of().toHexDigits(letter));
      } else {
        text.append(letter == '"' || letter == '\\' ? "\\" : "").append(letter);
      }
    }
    return text.append('"').toString();
  }
}
