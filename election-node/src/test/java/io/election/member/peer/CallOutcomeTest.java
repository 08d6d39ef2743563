package io.election.member.peer;

import static org.assertj.core.api.Assertions.assertThat;

import io.election.api.Member;
import javax.net.ssl.SSLException;
import org.junit.jupiter.params.ParameterizedTest;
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
}
