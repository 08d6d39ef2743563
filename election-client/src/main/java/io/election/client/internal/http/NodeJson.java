package io.election.client.internal.http;

import io.election.api.Engine;
import io.election.api.json.JsonValue;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Reads the answers of nodes. */
public final class NodeJson {

  private static final Pattern UNPRINTABLE = Pattern.compile("[\\p{Cc}\\p{Cf}\\p{Zl}\\p{Zp}]");

  private NodeJson() {}

  /**
   * Escapes what would steer a terminal, or reverse the order of what follows. A stranger on a
   * node's port could send such text.
   */
  public static String printable(String text) {
    return UNPRINTABLE
        .matcher(text)
        .replaceAll(
            found ->
                found
                    .group()
                    .chars()
                    .mapToObj(unit -> "\\\\u" + HexFormat.of().toHexDigits((char) unit))
                    .collect(Collectors.joining()));
  }

  /** Returns a string for people; empty if the value is no string. */
  public static String printable(JsonValue value) {
    return printable(value.text());
  }

  /** Returns an empty object for an answer that is no JSON object. */
  public static JsonValue object(byte[] text) {
    try {
      JsonValue json = JsonValue.parse(text);
      return json.isObject() ? json : JsonValue.object();
    } catch (IllegalArgumentException noJson) {
      return JsonValue.object();
    }
  }

  public static JsonValue object(String text) {
    return object(text.getBytes(StandardCharsets.UTF_8));
  }

  /**
   * Returns a whole number. One that JavaScript could not hold is sent as a string.
   *
   * @throws IllegalArgumentException if the object has no such number
   */
  public static long number(JsonValue object, String name) {
    JsonValue value = object.get(name);
    try {
      return value.scalar() instanceof Long number ? number : Long.parseLong(value.text());
    } catch (NumberFormatException noNumber) {
      throw new IllegalArgumentException("there is no number " + name, noNumber);
    }
  }

  public static long numberOrZero(JsonValue object, String name) {
    try {
      return object.get(name).isNull() ? 0 : number(object, name);
    } catch (IllegalArgumentException noNumber) {
      return 0;
    }
  }

  /** Returns the {@code election.engine} of a status that comes from a replica and not a node. */
  public static Optional<String> otherEngine(String engine) {
    return Optional.of(engine).filter(name -> !name.isEmpty() && !name.equals(Engine.RAFT.name()));
  }
}
