package io.election.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.election.fixtures.nodes.ScriptedNode;
import java.net.URI;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** What the leader of a cluster tells of its named elections. */
@Timeout(60)
class ClientElectionEventsTest {

  @Test
  void firstEachAsItIsThenEachChange() throws Exception {
    try (ScriptedNode node = new ScriptedNode()) {
      node.streams(
          "/elections/events",
          """
          event: elections
          data: {"elections":[{"name":"a","state":"FREE","holder":null},{"name":"b","state":"HELD","holder":{"name":"me","address":"here:1"},"token":"30064771073","since":"2026-01-01T00:00:00Z","waiting":2}]}

          event: of-a-later-version
          data: {"name":"c"}

          event: election-changed
          data: {"name":"a","state":"HELD","holder":{"name":"you","address":""},"token":"30064771074"}

          """);

      try (NamedElectionEvents events = NodeClient.of(URI.create(node.url())).electionEvents("")) {
        assertThat(events.next().holder()).isNull();
        NamedElectionStatus held = events.next();
        assertThat(held.waiting()).isEqualTo(2);
        assertThat(held.holder().id()).isEqualTo("me");
        assertThat(held.holder().since()).isEqualTo("2026-01-01T00:00:00Z");
        assertThat(events.next().holder().term()).isEqualTo(30064771074L);
        node.endsStreams();
        assertThat(events.next()).isNull();
      }
    }
  }
}
