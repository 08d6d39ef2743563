package io.election.client;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.SocketException;
import java.net.URI;
import java.time.Duration;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ConnectionFailureTest {

  @ParameterizedTest
  @ValueSource(strings = {"Broken pipe", "Connection reset"})
  void connectionThatIsCutOffNamesTheCertificateOnlyWithTls(String message) {
    assertThat(inWords(message, "https://127.0.0.1:7101"))
        .startsWith(message)
        .endsWith("refuses this client's certificate");
    assertThat(inWords(message, "http://127.0.0.1:7101")).isEqualTo(message);
  }

  private static String inWords(String message, String url) {
    return ConnectionFailure.inWords(
        new SocketException(message), URI.create(url), NodeAccess.ANONYMOUS, Duration.ZERO);
  }
}
