package io.election.http.json;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonLocation;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.StreamReadConstraints;
import com.fasterxml.jackson.core.exc.StreamConstraintsException;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.exc.MismatchedInputException;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ContainerNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.util.RawValue;
import io.election.api.internal.FieldErrors;
import io.election.api.json.JsonValue;
import jakarta.ws.rs.NotSupportedException;
import jakarta.ws.rs.core.HttpHeaders;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * JSON by our own strict rules. It shares nothing with the mapper of a host application, whose
 * settings are made for other messages. Safe for use by any thread.
 */
public final class Json {

  /** The longest body that is read, in bytes. */
  public static final int MAX_BYTES = 64 * 1024;

  /** The same below {@code /named}: a session speaks of a thousand names at once (rule N20). */
  public static final int MAX_BYTES_OF_SESSIONS = 256 * 1024;

  /** Messages are flat; a reader that descends further only serves whoever wants it to fall. */
  private static final int MAX_DEPTH = 32;

  /** Many times the longest reason that a node gives for a refusal. */
  private static final int MAX_STRING_CHARACTERS = 8 * 1024;

  /** One that is too long for any field is converted before it is refused, which must be quick. */
  private static final int MAX_NUMBER_DIGITS = 1_000;

  private static final int MAX_NAME_CHARACTERS = 200;

  private static final ObjectMapper MAPPER =
      JsonMapper.builder(
              JsonFactory.builder()
                  // JSON between systems is UTF-8 (RFC 8259 §8.1).
                  .disable(JsonFactory.Feature.CHARSET_DETECTION)
                  .streamReadConstraints(
                      StreamReadConstraints.builder()
                          .maxNestingDepth(MAX_DEPTH)
                          .maxStringLength(MAX_STRING_CHARACTERS)
                          .maxNumberLength(MAX_NUMBER_DIGITS)
                          .maxNameLength(MAX_NAME_CHARACTERS)
                          .build())
                  .build())
          .enable(DeserializationFeature.FAIL_ON_READING_DUP_TREE_KEY)
          .build();

  private Json() {}

  /** A new, empty object; its fields keep the order in which they are put. */
  public static ObjectNode object() {
    return JsonNodeFactory.instance.objectNode();
  }

  /** A new, empty array. */
  public static ArrayNode array() {
    return JsonNodeFactory.instance.arrayNode();
  }

  /** Returns the fields of an object, ready to be written or added to another. */
  public static ObjectNode object(JsonValue fields) {
    ObjectNode json = object();
    fields
        .members()
        .forEach((name, value) -> json.putRawValue(name, new RawValue(value.toString())));
    return json;
  }

  /** Begins an answer that is not to be cached. It is JSON whatever the request accepts. */
  public static Response.ResponseBuilder ok(ContainerNode<?> json) {
    return Response.ok(write(json))
        .type(MediaType.APPLICATION_JSON)
        .header(HttpHeaders.CACHE_CONTROL, "no-store");
  }

  /** The object or array as UTF-8. */
  public static byte[] write(ContainerNode<?> json) {
    try {
      return MAPPER.writeValueAsBytes(json);
    } catch (JsonProcessingException e) {
      throw new UncheckedIOException(e);
    }
  }

  /**
   * Refuses a body that is not said to be JSON. JAX-RS takes a missing type for any, and a wildcard
   * too.
   *
   * @param contentType the header {@code Content-Type}; null if there is none
   * @throws NotSupportedException if it names another type, or none
   */
  public static void requireType(@Nullable String contentType) {
    if (contentType == null || !isJson(contentType)) {
      throw new NotSupportedException();
    }
  }

  private static boolean isJson(String contentType) {
    try {
      MediaType type = MediaType.valueOf(contentType);
      return type.getType().equalsIgnoreCase("application")
          && type.getSubtype().equalsIgnoreCase("json");
    } catch (IllegalArgumentException noMediaType) {
      return false;
    }
  }

  /**
   * Reads a body that is one JSON object and nothing else.
   *
   * @throws UnreadableMessageException if it is longer than {@link #MAX_BYTES}, or anything else
   *     than that
   */
  public static JsonFields read(byte[] body) {
    return read(body, MAX_BYTES);
  }

  /** The same where it may have another length. */
  public static JsonFields read(byte[] body, int maxBytes) {
    if (body.length > maxBytes) {
      throw UnreadableMessageException.tooLarge(maxBytes);
    }
    try (JsonParser parser = MAPPER.createParser(withoutByteOrderMark(body))) {
      JsonNode node = readTree(parser);
      if (!(node instanceof ObjectNode)) {
        throw new UnreadableMessageException("the body must be a JSON object");
      }
      if (parser.nextToken() != null) {
        throw new UnreadableMessageException("the body must end after the JSON object");
      }
      // The parser lets overlong forms and encoded surrogates pass, which would be other names.
      if (!isAscii(body)) {
        StandardCharsets.UTF_8.newDecoder().decode(ByteBuffer.wrap(body));
      }
      return new JsonFields((ObjectNode) node);
    } catch (StreamConstraintsException e) {
      throw new UnreadableMessageException(
          "the body nests deeper than "
              + MAX_DEPTH
              + " levels, or a name, string or number in it is too long");
    } catch (JsonProcessingException e) {
      JsonLocation location = e.getLocation();
      throw new UnreadableMessageException(
          String.format(
              Locale.ROOT,
              "the body is not valid JSON: line %d, column %d",
              location.getLineNr(),
              location.getColumnNr()));
    } catch (IOException e) {
      // Nothing is read from outside the array: these are bytes that are no text in any encoding.
      throw new UnreadableMessageException("the body is not valid JSON: it is not UTF-8");
    }
  }

  private static boolean isAscii(byte[] text) {
    int all = 0;
    for (byte letter : text) {
      all |= letter;
    }
    return all >= 0;
  }

  /** Editors on Windows save one, and RFC 8259 §8.1 lets a reader ignore that of UTF-8. */
  private static byte[] withoutByteOrderMark(byte[] body) {
    String start = HexFormat.of().formatHex(body, 0, Math.min(4, body.length));
    if (start.startsWith("fffe") || start.startsWith("feff") || start.equals("0000feff")) {
      throw new UnreadableMessageException(
          "the body is not valid JSON: it has the byte order mark of UTF-16 or UTF-32; send UTF-8");
    }
    return start.startsWith("efbbbf") ? Arrays.copyOfRange(body, 3, body.length) : body;
  }

  private static JsonNode readTree(JsonParser parser) throws IOException {
    try {
      JsonNode node = MAPPER.readTree(parser);
      if (node == null) {
        throw new UnreadableMessageException("the body is empty; it must be a JSON object");
      }
      return node;
    } catch (StreamConstraintsException e) {
      throw e;
    } catch (MismatchedInputException e) {
      // A tree takes any value, so a key that stands twice is all that can mismatch.
      throw new UnreadableMessageException(
          FieldErrors.quoted(parser.currentName()) + " appears twice");
    }
  }
}
