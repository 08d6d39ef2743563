package io.election.member.peer;

import static org.assertj.core.api.Assertions.assertThat;

import io.election.api.Member;
import java.net.ConnectException;
import java.util.concurrent.CompletionException;
import javax.net.ssl.SSLException;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class CallOutcomeTest {

  @ParameterizedTest
  @ValueSource(
      strings = {
        "not an SSL/TLS record: 485454502f312e30",
        "Unrecognized SSL message, plaintext connection?"
      })
  void memberWithoutTlsIsReportedInWords(String message) {
    CallOutcome outcome = CallOutcome.of(Member.of(2, "b:7101"), null, new SSLException(message));

    assertThat(outcome.warning()).endsWith("it answers without TLS; all members need TLS, or none");
  }

  /** Rule E5. The messages are those of Netty and of the JDK on Linux and macOS. */
  @ParameterizedTest
  @CsvSource({
    "'connection timed out after 400 ms: /10.0.0.2:7101', TIMEOUT, no answer in time",
    "Connection timed out, TIMEOUT, no answer in time",
    "Operation timed out, TIMEOUT, no answer in time",
    "'finishConnect(..) failed: No route to host', ERROR, no route to its host",
    "Network is unreachable, ERROR, no route to its host",
    "'Connection refused: /10.0.0.2:7101', ERROR, connection refused"
  })
  void notEveryConnectExceptionIsARefusal(String message, CallOutcome.Kind kind, String trouble) {
    Throwable failure = new CompletionException(new ConnectException(message));

    assertThat(CallOutcome.of(Member.of(2, "b:7101"), null, failure))
        .isEqualTo(new CallOutcome(kind, trouble, null));
  }
}
