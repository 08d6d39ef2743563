package io.election.client;

import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import java.io.IOException;
import java.nio.charset.StandardCharsets;

/**
 * JSON from the network, whose texts can be shown in a terminal: what would steer it, or turn the
 * order of what follows, is a question mark. A stranger on a node's port could send such.
 */
final class NodeJson {

  /** Threads may share it. */
  static final ObjectMapper MAPPER =
      new ObjectMapper()
          .setNodeFactory(new PrintableTexts())
          .disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
          .enable(DeserializationFeature.FAIL_ON_NULL_FOR_PRIMITIVES);

  private NodeJson() {}

  private static final class PrintableTexts extends JsonNodeFactory {

    private static final long serialVersionUID = 1L;

    @Override
    public TextNode textNode(String text) {
      return super.textNode(text.replaceAll("[\\p{Cc}\\p{Cf}\\p{Zl}\\p{Zp}]", "?"));
    }
  }

  /** Empty for what is no JSON object: it says nothing that could be told on. */
  static ObjectNode object(byte[] text) {
    try {
      if (MAPPER.readTree(text) instanceof ObjectNode object) {
        return object;
      }
    } catch (IOException noJson) {
      // As told above.
    }
    return MAPPER.createObjectNode();
  }

  /**
   * The same for an answer about named elections, in which their names keep their values: show
   * those with {@link io.election.api.named.ElectionName#shown}.
   */
  static ObjectNode withNames(byte[] text) {
    ObjectNode printable = object(text);
    try {
      JsonNode exact = MAPPER.reader().with(JsonNodeFactory.instance).readTree(text);
      restore("name", exact, printable);
      restore("next", exact, printable);
      for (int index = 0; index < printable.path("elections").size(); index++) {
        restore(
            "name", exact.path("elections").path(index), printable.path("elections").path(index));
      }
    } catch (IOException noJson) {
      // Then it has no names.
    }
    return printable;
  }

  private static void restore(String field, JsonNode exact, JsonNode printable) {
    if (exact.path(field).isTextual() && printable instanceof ObjectNode object) {
      object.set(field, exact.path(field));
    }
  }

  static ObjectNode object(String text) {
    return object(text.getBytes(StandardCharsets.UTF_8));
  }
}
