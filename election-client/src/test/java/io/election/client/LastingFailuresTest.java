package io.election.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.election.api.internal.ConnectionFault;
import io.election.client.SearchDriver.Failed;
import io.election.client.SearchDriver.NotLeading;
import io.election.client.SearchDriver.Outcome;
import java.net.URI;
import java.util.HashMap;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** E2: a lasting cause is logged once. */
class LastingFailuresTest {

  private static final URI ONE = URI.create("http://10.0.0.1:1");
  private static final URI TWO = URI.create("http://10.0.0.2:1");
  private static final Map<String, ConnectionFault> FAULTS =
      Map.of(
          "connection refused",
          ConnectionFault.REFUSED,
          "no connection in time",
          ConnectionFault.NO_CONNECTION,
          "no route to its host",
          ConnectionFault.NO_ROUTE);

  private final LastingFailures failures = new LastingFailures();

  private Map<URI, String> search(Map<URI, String> reasons) {
    Map<URI, Outcome<String>> outcomes = new HashMap<>();
    reasons.forEach(
        (url, reason) ->
            outcomes.put(
                url,
                new Failed<>(
                    new NodeException(
                        url, FAULTS.getOrDefault(reason, ConnectionFault.SILENCE), reason))));
    failures.settle(outcomes);
    Map<URI, String> told = new TreeMap<>();
    outcomes.forEach((url, failed) -> told.put(url, ((Failed<String>) failed).failure().reason()));
    return told;
  }

  @Test
  void oneOutageHasOneTextUntilItsCauseChangesOrANodeAnswers() {
    Map<URI, String> first = Map.of(ONE, "no answer within 1000 ms", TWO, "connection refused");

    assertThat(search(first)).isEqualTo(first);
    assertThat(search(Map.of(ONE, "no answer within 1740 ms"))).isEqualTo(first);
    assertThat(search(Map.of(ONE, "no connection in time"))).isEqualTo(first);
    assertThat(search(Map.of(ONE, "no route to its host")))
        .isEqualTo(Map.of(ONE, "no route to its host", TWO, "connection refused"));

    failures.settle(new HashMap<>(Map.of(TWO, new NotLeading<>("", null))));
    assertThat(search(Map.of(ONE, "no connection in time")))
        .isEqualTo(Map.of(ONE, "no connection in time"));
  }
}
