package io.election.api.json;

import java.util.ArrayList;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Reads the grammar of RFC 8259 and nothing else, in time and space linear in the text. */
final class JsonReader {

  private static final int DEEPEST = 64;
  private static final int LONGEST_NUMBER = 64;

  private final String text;
  private int position;

  JsonReader(String text) {
    this.text = text;
  }

  JsonValue document() {
    JsonValue value = value(0);
    skipSpace();
    if (position < text.length()) {
      throw expected("the end");
    }
    return value;
  }

  private JsonValue value(int depth) {
    if (takeToken('{')) {
      return object(deeper(depth));
    } else if (take('[')) {
      return array(deeper(depth));
    } else if (take('"')) {
      return new JsonValue(string());
    } else if (take("true")) {
      return new JsonValue(true);
    } else if (take("false")) {
      return new JsonValue(false);
    }
    return take("null") ? JsonValue.NULL : number();
  }

  private int deeper(int depth) {
    if (depth == DEEPEST) {
      throw expected("at most " + DEEPEST + " levels");
    }
    return depth + 1;
  }

  private JsonValue object(int depth) {
    Map<String, JsonValue> members = new LinkedHashMap<>();
    if (!takeToken('}')) {
      do {
        require('"');
        String name = string();
        if (members.containsKey(name)) {
          throw expected("a name that the object does not have yet");
        }
        require(':');
        members.put(name, value(depth));
      } while (takeToken(','));
      require('}');
    }
    return new JsonValue(members);
  }

  private JsonValue array(int depth) {
    List<JsonValue> elements = new ArrayList<>();
    if (!takeToken(']')) {
      do {
        elements.add(value(depth));
      } while (takeToken(','));
      require(']');
    }
    return new JsonValue(elements);
  }

  private String string() {
    StringBuilder string = new StringBuilder();
    while (!take('"')) {
      if (position == text.length() || text.charAt(position) < ' ') {
        throw expected("the end of a string");
      }
      string.append(take('\\') ? escaped() : text.charAt(position++));
    }
    return string.toString();
  }

  private char escaped() {
    int simple = position < text.length() ? "\"\\/bfnrt".indexOf(text.charAt(position)) : -1;
    if (simple >= 0) {
      position++;
      return "\"\\/\b\f\n\r\t".charAt(simple);
    }
    if (!take('u')) {
      throw expected("an escape");
    }
    int start = position;
    for (; position < start + 4; position++) {
      if (position == text.length() || !HexFormat.isHexDigit(text.charAt(position))) {
        throw expected("a hexadecimal digit");
      }
    }
    return (char) HexFormat.fromHexDigits(text, start, position);
  }

  private JsonValue number() {
    int start = position;
    take('-');
    if (!take('0')) {
      digits(position == start ? "a value" : "a digit");
    }
    int endOfWholePart = position;
    if (take('.')) {
      digits("a digit");
    }
    if (take('e') || take('E')) {
      if (!take('+')) {
        take('-');
      }
      digits("a digit");
    }
    if (position - start > LONGEST_NUMBER) {
      throw expected("a shorter number");
    }
    if (position == endOfWholePart) {
      try {
        return new JsonValue(Long.parseLong(text, start, position, 10));
      } catch (NumberFormatException beyondLong) {
        // It becomes a double.
      }
    }
    double number = Double.parseDouble(text.substring(start, position));
    if (Double.isInfinite(number)) {
      throw expected("a smaller number");
    }
    return new JsonValue(number);
  }

  private void digits(String otherwise) {
    int start = position;
    while (position < text.length()
        && text.charAt(position) >= '0'
        && text.charAt(position) <= '9') {
      position++;
    }
    if (position == start) {
      throw expected(otherwise);
    }
  }

  private void skipSpace() {
    while (position < text.length() && " \t\r\n".indexOf(text.charAt(position)) >= 0) {
      position++;
    }
  }

  private void require(char token) {
    if (!takeToken(token)) {
      throw expected("'" + token + "'");
    }
  }

  private boolean takeToken(char token) {
    skipSpace();
    return take(token);
  }

  private boolean take(char next) {
    boolean found = position < text.length() && text.charAt(position) == next;
    position += found ? 1 : 0;
    return found;
  }

  private boolean take(String next) {
    boolean found = text.startsWith(next, position);
    position += found ? next.length() : 0;
    return found;
  }

  private IllegalArgumentException expected(String what) {
    return new IllegalArgumentException("bad JSON at character " + position + ": expected " + what);
  }
}
