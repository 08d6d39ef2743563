package io.election.framework;

import static org.assertj.core.api.Assertions.assertThat;

import io.election.api.Election;
import io.election.member.keys.KeySource;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** An application passes its floor for tokens to its engine (rule F1). */
class TokenFloorKeysTest {

  @ParameterizedTest
  @ValueSource(strings = {"election.token-floor", "election.named.token-floor"})
  void eitherKeyLiftsTheTokensOfAnEngine(String key) throws InterruptedException {
    ElectionRuntime runtime =
        ElectionRuntime.builder(KeySource.of(Map.of(key, "1000")), "shop").inProcess().build();
    runtime.start();
    try {
      Election billing = runtime.elections().election("billing");

      assertThat(billing.awaitLeadership(Duration.ofMinutes(1)).orElseThrow().token())
          .isGreaterThan(1000);
    } finally {
      runtime.stop();
    }
  }
}
