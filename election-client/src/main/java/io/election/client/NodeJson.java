package io.election.client;

import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * JSON from the network, whose texts can be shown in a terminal: what would steer it, or turn the
 * order of what follows, is written as an escape. A stranger on a node's port could send such.
 */
final class NodeJson {

  /** Threads may share it. */
  static final ObjectMapper MAPPER =
      new ObjectMapper()
          .setNodeFactory(new PrintableTexts())
          .disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
          .enable(DeserializationFeature.FAIL_ON_NULL_FOR_PRIMITIVES);

  private static final Pattern UNPRINTABLE = Pattern.compile("[\\p{Cc}\\p{Cf}\\p{Zl}\\p{Zp}]");

  private NodeJson() {}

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

  private static final class PrintableTexts extends JsonNodeFactory {

    private static final long serialVersionUID = 1L;

    @Override
    public TextNode textNode(String text) {
      return super.textNode(printable(text));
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
   * The same with names and all other texts as they were sent, for programs. Escape them to show
   * them.
   */
  static ObjectNode withNames(byte[] text) {
    try {
      if (MAPPER.reader().with(JsonNodeFactory.instance).readTree(text)
          instanceof ObjectNode object) {
        return object;
      }
    } catch (IOException noJson) {
      // As in object.
    }
    return JsonNodeFactory.instance.objectNode();
  }

  static ObjectNode object(String text) {
    return object(text.getBytes(StandardCharsets.UTF_8));
  }
}
