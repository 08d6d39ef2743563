package io.election.transport.stream;

import java.util.HexFormat;
import java.util.List;
import java.util.StringJoiner;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Writes a JSON object in ASCII. The module has no JSON library, and writes only a few objects. */
final class JsonText {

  private final StringJoiner fields = new StringJoiner(",", "{", "}");

  /** Adds a number, a boolean, a string, a constant, another object, or a list of these. */
  JsonText put(String name, @Nullable Object value) {
    fields.add(quoted(name) + ":" + text(value));
    return this;
  }

  private static String text(@Nullable Object value) {
    if (value instanceof List<?> list) {
      return list.stream().map(JsonText::text).collect(Collectors.joining(",", "[", "]"));
    }
    return value instanceof String || value instanceof Enum<?>
        ? quoted(value.toString())
        : String.valueOf(value);
  }

  private static String quoted(String text) {
    StringBuilder json = new StringBuilder("\"");
    for (int index = 0; index < text.length(); index++) {
      char letter = text.charAt(index);
      if (letter == '"' || letter == '\\') {
        json.append('\\').append(letter);
      } else if (letter < ' ' || letter > '~') {
        json.append("\\u").append(HexFormat.of().toHexDigits(letter));
      } else {
        json.append(letter);
      }
    }
    return json.append('"').toString();
  }

  @Override
  public String toString() {
    return fields.toString();
  }
}
