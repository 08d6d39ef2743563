package io.election.http.json;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.election.api.Configuration;
import io.election.api.internal.FieldErrors;
import io.election.api.json.JsonValue;
import io.election.api.transport.ClusterId;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The fields of one JSON object. Each must be there, unless its reader says otherwise, and be of
 * its own type: nothing is converted, nothing has a default. A field that nobody asks for is passed
 * over, so that a node of the next version may send more than this one knows.
 */
public final class JsonFields {

  private final ObjectNode object;
  private final Supplier<String> path;

  JsonFields(ObjectNode object) {
    this(object, () -> "");
  }

  /**
   * @param path what stands before the name of a field when a person is told of it
   */
  private JsonFields(ObjectNode object, Supplier<String> path) {
    this.object = object;
    this.path = path;
  }

  /** Whether the field is there, even if it is null. */
  public boolean has(String name) {
    return object.has(name);
  }

  /** Whether the field is there and not null. */
  public boolean isGiven(String name) {
    return object.hasNonNull(name);
  }

  /**
   * Refuses what this reader does not know: a person who mistypes a name must not be taken to have
   * left it out.
   *
   * @throws UnreadableMessageException if there is a field of another name
   */
  public void allowOnly(String... known) {
    List<String> names = List.of(known);
    object
        .fieldNames()
        .forEachRemaining(
            name -> {
              if (!names.contains(name)) {
                throw new UnreadableMessageException(FieldErrors.unknown(path.get() + name, known));
              }
            });
  }

  /** Returns the fields without Jackson. Only strings, flags and ints keep their values. */
  public JsonValue toValue() {
    return JsonValue.object(
        object.properties().stream()
            .flatMap(field -> Stream.of(field.getKey(), scalar(field.getValue())))
            .toArray());
  }

  private static Object scalar(JsonNode value) {
    if (value.isInt()) {
      return value.intValue();
    } else if (value.isBoolean()) {
      return value.booleanValue();
    }
    return value.isTextual() ? value.textValue() : JsonValue.object();
  }

  /** The fields of an object that may be left out; null says the same as leaving it out. */
  public @Nullable JsonFields optionalObject(String name) {
    JsonNode value = object.get(name);
    return value == null || value.isNull() ? null : object(name);
  }

  /** The fields of an object. */
  public JsonFields object(String name) {
    JsonNode value = object.get(name);
    if (!(value instanceof ObjectNode)) {
      throw wrong(name, value, "an object");
    }
    return new JsonFields((ObjectNode) value, () -> path.get() + name + ".");
  }

  /** The fields of each object of an array; none if it was left out. */
  public List<JsonFields> objects(String name) {
    List<JsonFields> objects = new ArrayList<>();
    JsonNode array = object.path(name);
    for (JsonNode element : array) {
      if (element instanceof ObjectNode) {
        int index = objects.size();
        objects.add(
            new JsonFields((ObjectNode) element, () -> path.get() + name + "[" + index + "]."));
      }
    }
    if (!array.isMissingNode() && !(array.isArray() && array.size() == objects.size())) {
      throw wrong(name, array, "an array of objects");
    }
    return objects;
  }

  public String text(String name) {
    JsonNode value = object.get(name);
    if (value == null || !value.isTextual() || value.textValue().isEmpty()) {
      throw wrong(name, value, "a string that is not empty");
    }
    return value.textValue();
  }

  /** The same, of so many characters at most. */
  public String text(String name, int longest) {
    String text = text(name);
    if (text.length() > longest) {
      throw wrong(name, object.get(name), "a string of at most " + longest + " characters");
    }
    return text;
  }

  /**
   * That of {@link #text(String)}, but it may be empty, null or left out: all three are the empty
   * string.
   */
  public String textOrNothing(String name) {
    return object.path(name).asText("").isEmpty() ? "" : text(name);
  }

  /** The strings of an array. */
  public List<String> texts(String name) {
    List<String> texts = new ArrayList<>();
    JsonNode array = object.get(name);
    if (array == null || !array.isArray()) {
      throw wrong(name, array, "an array of strings");
    }
    for (JsonNode element : array) {
      if (!element.isTextual()) {
        throw wrong(name, array, "an array of strings");
      }
      texts.add(element.textValue());
    }
    return texts;
  }

  public Configuration configuration(String name) {
    String value = text(name);
    try {
      return Configuration.parse(value);
    } catch (IllegalArgumentException e) {
      throw wrong(name, object.get(name), "a list of members");
    }
  }

  public String clusterId(String name) {
    String value = text(name);
    if (!ClusterId.isValid(value)) {
      throw wrong(name, object.get(name), ClusterId.FORM);
    }
    return value;
  }

  public boolean flag(String name) {
    JsonNode value = object.get(name);
    if (value == null || !value.isBoolean()) {
      throw wrong(name, value, "true or false");
    }
    return value.booleanValue();
  }

  /** A whole number without fraction or exponent, within bounds that are both allowed. */
  public long whole(String name, long lowest, long highest) {
    JsonNode value = object.get(name);
    if (!isWhole(value, lowest, highest)) {
      throw wrong(name, value, "a whole number from " + lowest + " to " + highest);
    }
    return value.longValue();
  }

  /**
   * A whole number from 1 that is written as a text, since JavaScript and {@code jq} lose digits of
   * those above 2^53.
   */
  public long wholeInQuotes(String name) {
    JsonNode value = object.get(name);
    long number = value != null && value.isTextual() ? positive(value.textValue()) : 0;
    if (number == 0) {
      throw wrong(name, value, "a whole number from 1 in quotes");
    }
    return number;
  }

  /** Returns 0 unless these are the digits of a positive long, without leading zeros. */
  private static long positive(String digits) {
    long number = 0;
    for (int index = 0; index < digits.length(); index++) {
      int digit = digits.charAt(index) - '0';
      if (digit < (index == 0 ? 1 : 0) || digit > 9 || number > (Long.MAX_VALUE - digit) / 10) {
        return 0;
      }
      number = number * 10 + digit;
    }
    return number;
  }

  /** Any number of 64 bits. */
  public long whole(String name) {
    return whole(name, Long.MIN_VALUE, Long.MAX_VALUE);
  }

  /**
   * A node id.
   *
   * @throws UnreadableMessageException if it is missing or is none
   */
  public int id(String name) {
    return Math.toIntExact(whole(name, 1, Integer.MAX_VALUE));
  }

  public Set<Integer> ids(String name) {
    JsonNode array = object.get(name);
    if (array == null || !array.isArray()) {
      throw wrong(name, array, "an array of node ids");
    }
    Set<Integer> ids = new HashSet<>();
    for (JsonNode value : array) {
      if (!isWhole(value, 1, Integer.MAX_VALUE)) {
        throw wrong(name, array, "an array of whole numbers from 1 to " + Integer.MAX_VALUE);
      }
      ids.add(value.intValue());
    }
    return ids;
  }

  private static boolean isWhole(@Nullable JsonNode value, long lowest, long highest) {
    return value != null
        && value.isIntegralNumber()
        && value.canConvertToLong()
        && value.longValue() >= lowest
        && value.longValue() <= highest;
  }

  private UnreadableMessageException wrong(String name, @Nullable JsonNode value, String expected) {
    return new UnreadableMessageException(
        FieldErrors.wrong(path.get() + name, value != null, expected));
  }
}
