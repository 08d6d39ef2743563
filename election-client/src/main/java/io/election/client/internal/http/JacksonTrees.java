package io.election.client.internal.http;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.election.api.json.JsonValue;
import org.jspecify.annotations.Nullable;

/**
 * Fills the {@code json()} of three public records, if Jackson 2 is on the class path. Nothing else
 * in the client may load one of its classes. The generated {@code equals}, {@code hashCode} and
 * {@code toString} of a record would, so these records have their own.
 */
public final class JacksonTrees {

  private static final boolean IS_PRESENT = isPresent();

  private JacksonTrees() {}

  private static boolean isPresent() {
    try {
      return JsonNodeFactory.instance != null;
    } catch (NoClassDefFoundError absent) {
      return false;
    }
  }

  /** Returns null without Jackson. */
  public static @Nullable ObjectNode of(JsonValue object) {
    return IS_PRESENT ? Converter.object(object) : null;
  }

  public static ObjectNode required(@Nullable ObjectNode tree) {
    if (tree == null) {
      throw new IllegalStateException(
          "this method needs com.fasterxml.jackson.core:jackson-databind on the class path");
    }
    return tree;
  }

  /** A class of its own, because the JVM loads Jackson to verify it. */
  private static final class Converter {

    private static final JsonNodeFactory NODES = JsonNodeFactory.instance;

    static ObjectNode object(JsonValue json) {
      ObjectNode object = NODES.objectNode();
      json.members().forEach((name, value) -> object.set(name, node(value)));
      return object;
    }

    private static JsonNode node(JsonValue json) {
      Object scalar = json.scalar();
      if (json.isObject()) {
        return object(json);
      } else if (json.isArray()) {
        ArrayNode array = NODES.arrayNode();
        json.elements().forEach(element -> array.add(node(element)));
        return array;
      } else if (scalar instanceof Long number) {
        return number == number.intValue()
            ? NODES.numberNode(number.intValue())
            : NODES.numberNode(number);
      } else if (scalar instanceof Double number) {
        return NODES.numberNode(number);
      } else if (scalar instanceof Boolean truth) {
        return NODES.booleanNode(truth);
      }
      return json.isNull() ? NODES.nullNode() : NODES.textNode(json.text());
    }
  }
}
