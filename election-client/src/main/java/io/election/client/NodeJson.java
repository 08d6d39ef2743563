package io.election.client;

import io.election.api.Engine;
import io.election.api.Role;
import io.election.api.json.JsonValue;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Reads the answers of nodes. */
final class NodeJson {

  private static final Pattern UNPRINTABLE = Pattern.compile("[\\p{Cc}\\p{Cf}\\p{Zl}\\p{Zp}]");

  private NodeJson() {}

  /**
   * Escapes what would steer a terminal, or reverse the order of what follows. A stranger on a
   * node's port could send such text.
   */
  static String printable(String text) {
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
  static String printable(JsonValue value) {
    return printable(value.text());
  }

  /** Returns an empty object for an answer that is no JSON object. */
  static JsonValue object(byte[] text) {
    try {
      JsonValue json = JsonValue.parse(text);
      return json.isObject() ? json : JsonValue.object();
    } catch (IllegalArgumentException noJson) {
      return JsonValue.object();
    }
  }

  static JsonValue object(String text) {
    return object(text.getBytes(StandardCharsets.UTF_8));
  }

  /**
   * Returns a whole number. One that JavaScript could not hold is sent as a string.
   *
   * @throws IllegalArgumentException if the object has no such number
   */
  static long number(JsonValue object, String name) {
    JsonValue value = object.get(name);
    try {
      return value.scalar() instanceof Long number ? number : Long.parseLong(value.text());
    } catch (NumberFormatException noNumber) {
      throw new IllegalArgumentException("there is no number " + name, noNumber);
    }
  }

  static long numberOrZero(JsonValue object, String name) {
    try {
      return object.get(name).isNull() ? 0 : number(object, name);
    } catch (IllegalArgumentException noNumber) {
      return 0;
    }
  }

  /**
   * Reads the answer to {@code GET /election}.
   *
   * @throws IllegalArgumentException if it is not the status of a node
   */
  static NodeStatus status(JsonValue json) {
    if (!(json.get("isLeader").scalar() instanceof Boolean isLeader)) {
      throw new IllegalArgumentException("there is no isLeader");
    }
    JsonValue impediment = json.get("impediment");
    return new NodeStatus(
        id(json, "nodeId"),
        Role.valueOf(json.get("role").text()),
        number(json, "term"),
        json.get("votedFor").isNull() ? null : id(json, "votedFor"),
        json.get("leaderId").isNull() ? null : id(json, "leaderId"),
        optionalText(json, "leaderAddress"),
        isLeader,
        numberOrZero(json, "leaseRemainingMs"),
        isTrue(json, "paused"),
        json.get("members").elements().stream().map(NodeJson::member).toList(),
        optionalText(json, "clusterId"),
        optionalText(json, "version"),
        impediment.isNull()
            ? null
            : new NodeStatus.Impediment(printable(impediment.get("detail"))));
  }

  private static NodeStatus.Member member(JsonValue json) {
    return new NodeStatus.Member(
        id(json, "id"),
        optionalText(json, "address"),
        isTrue(json, "self"),
        isTrue(json, "reachable"),
        optionalText(json, "kind"),
        optionalText(json, "becomes"));
  }

  /** Returns the {@code election.engine} of a status that comes from a replica and not a node. */
  static Optional<String> otherEngine(String engine) {
    return Optional.of(engine).filter(name -> !name.isEmpty() && !name.equals(Engine.RAFT.name()));
  }

  private static int id(JsonValue object, String name) {
    long id = number(object, name);
    if (id != (int) id) {
      throw new IllegalArgumentException(name + " is out of range");
    }
    return (int) id;
  }

  private static boolean isTrue(JsonValue object, String name) {
    return object.get(name).scalar() instanceof Boolean value && value;
  }

  private static @Nullable String optionalText(JsonValue object, String name) {
    return object.get(name).isNull() ? null : printable(object.get(name));
  }
}
