package io.election.http.access;

import io.quarkus.vertx.http.runtime.security.ChallengeData;
import java.util.Collections;
import java.util.Map;
import java.util.Optional;

/**
 * Reads a challenge of any supported Quarkus: 3.30 has one header in fields, and 3.33 has a map.
 */
final class Challenges {

  private Challenges() {}

  /** Returns the value of a header, if the challenge has it. */
  static Optional<String> header(ChallengeData challenge, String name) {
    try {
      return headers(challenge).entrySet().stream()
          .filter(header -> name.equalsIgnoreCase(String.valueOf(header.getKey())))
          .map(header -> String.valueOf(header.getValue()))
          .findFirst();
    } catch (ReflectiveOperationException unknown) {
      throw new IllegalStateException(
          "Election cannot read the login challenge of this version of Quarkus", unknown);
    }
  }

  private static Map<?, ?> headers(ChallengeData challenge) throws ReflectiveOperationException {
    try {
      return (Map<?, ?>) ChallengeData.class.getMethod("getHeaders").invoke(challenge);
    } catch (NoSuchMethodException older) {
      return Collections.singletonMap(
          ChallengeData.class.getField("headerName").get(challenge),
          ChallengeData.class.getField("headerContent").get(challenge));
    }
  }
}
