package io.election.http.named;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.code_intelligence.jazzer.junit.DictionaryEntries;
import com.code_intelligence.jazzer.junit.FuzzTest;
import io.election.api.named.NamedRequest;
import io.election.client.internal.http.SessionJson;
import io.election.fuzzing.PlainText;
import io.election.http.json.Json;
import io.election.http.json.JsonFields;
import io.election.http.json.UnreadableMessageException;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Function;

/**
 * An attach, a keep-alive or a script's candidacy is refused in one short line, or is understood.
 * The fields that the Java client can write must then survive a round trip through it.
 */
class SessionRequestsFuzzTest {

  private static final UUID SESSION = new UUID(1, 2);

  @FuzzTest(maxDuration = "30s")
  @DictionaryEntries({"null", "[]", "{}", "-1", "9223372036854775807", "\\u001b", "\\n", "\\ud800"})
  void anyBodyIsRefusedOrUnderstood(byte[] body) {
    read(body, fields -> RequestReader.keepAlive(SESSION, fields))
        .ifPresent(
            first -> assertThat(RequestReader.keepAlive(SESSION, written(first))).isEqualTo(first));
    read(body, fields -> RequestReader.attach(SESSION, fields))
        .ifPresent(
            first -> {
              NamedRequest.Attach again = RequestReader.attach(SESSION, written(first));
              assertThat(again.number()).isEqualTo(first.number());
              assertThat(again.ttlMillis()).isEqualTo(first.ttlMillis());
              assertThat(again.client()).isEqualTo(first.client());
            });
    read(body, fields -> RequestReader.candidacy("orders", "script", fields, "127.0.0.1"))
        .ifPresent(
            candidacy -> {
              assertThat(candidacy.ttlMillis()).isPositive();
              assertThat(candidacy.instance()).isNotEmpty();
            });
  }

  private static <T> Optional<T> read(byte[] body, Function<JsonFields, T> reader) {
    try {
      return Optional.of(reader.apply(Json.read(body, Json.MAX_BYTES_OF_SESSIONS)));
    } catch (UnreadableMessageException refused) {
      assertThat(refused.problem().status()).isIn(400, 413);
      PlainText.assertOneLine(refused.getMessage());
      assertThat(refused.getMessage()).hasSizeLessThan(300);
      return Optional.empty();
    }
  }

  private static JsonFields written(NamedRequest request) {
    return Json.read(SessionJson.write(request).toString().getBytes(UTF_8), Integer.MAX_VALUE);
  }
}
