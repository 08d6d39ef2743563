package io.election.api.json;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.code_intelligence.jazzer.junit.DictionaryEntries;
import com.code_intelligence.jazzer.junit.FuzzTest;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.election.fuzzing.PlainText;
import java.io.IOException;

/** Any input is refused in one line, or Jackson reads the same value from it. */
class JsonValueFuzzTest {

  private static final ObjectMapper JACKSON =
      new ObjectMapper().enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS);

  @FuzzTest(maxDuration = "30s")
  @DictionaryEntries({"true", "false", "null", "9223372036854775807", "-1.5e+3", "ud83d"})
  void anyInputIsRefusedOrIsReadAsJacksonReadsIt(byte[] bytes) throws IOException {
    JsonValue value;
    try {
      value = JsonValue.parse(bytes);
    } catch (IllegalArgumentException refused) {
      assertThat(refused).isExactlyInstanceOf(IllegalArgumentException.class);
      PlainText.assertOneLine(refused.getMessage());
      return;
    }
    assertSame(value, JACKSON.readTree(new String(bytes, UTF_8)));
    assertSame(value, JACKSON.readTree(value.toString()));
    assertThat(JsonValue.parse(value.toString().getBytes(UTF_8))).isEqualTo(value);
  }

  private static void assertSame(JsonValue ours, JsonNode theirs) {
    assertThat(ours.isObject()).isEqualTo(theirs.isObject());
    assertThat(ours.isArray()).isEqualTo(theirs.isArray());
    assertThat(ours.members().size() + ours.elements().size()).isEqualTo(theirs.size());
    ours.members().forEach((name, member) -> assertSame(member, theirs.get(name)));
    for (int i = 0; i < ours.elements().size(); i++) {
      assertSame(ours.elements().get(i), theirs.get(i));
    }
    assertThat(ours.scalar()).isEqualTo(scalar(theirs));
  }

  private static Object scalar(JsonNode node) {
    if (node.isIntegralNumber() && node.canConvertToLong()) {
      return node.longValue();
    } else if (node.isNumber()) {
      return node.doubleValue();
    }
    return node.isBoolean() ? node.booleanValue() : node.textValue();
  }
}
