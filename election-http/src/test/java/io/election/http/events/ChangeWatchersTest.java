package io.election.http.events;

import static io.restassured.RestAssured.given;
import static org.assertj.core.api.Assertions.assertThat;

import io.election.api.named.Client;
import io.election.api.named.ElectionChange;
import io.election.api.named.NamedRequest.Browse;
import io.election.api.named.NamedResponse;
import io.election.api.named.NamedResponse.Election.State;
import io.election.api.named.NamedResponse.Elections;
import io.election.api.named.NamedResponse.Reason;
import io.election.api.named.NamedResponse.Refused;
import io.election.api.named.Numbered;
import io.election.http.Events;
import io.election.http.ScriptedNamedElections;
import io.election.http.SettableElection;
import io.election.http.SettableMonitor;
import io.election.http.StreamReader;
import io.quarkus.test.common.http.TestHTTPResource;
import io.quarkus.test.junit.QuarkusTest;
import jakarta.inject.Inject;
import java.io.IOException;
import java.net.URI;
import java.util.List;
import java.util.Locale;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@QuarkusTest
@Timeout(60)
class ChangeWatchersTest {

  private static final String RETRY = "retry: 2000\n\n";
  private static final Client BUILDER = new Client("builder-2", "10.0.0.5");

  @TestHTTPResource("/elections/events?prefix=shards/")
  URI shards;

  @Inject ScriptedNamedElections node;
  @Inject SettableElection election;
  @Inject SettableMonitor monitor;

  @BeforeEach
  void leads() {
    monitor.set(SettableMonitor.LEADING);
  }

  private static NamedResponse.Election free(String name) {
    return new NamedResponse.Election(name, State.FREE, null, Numbered.NONE, 0, 1);
  }

  @Test
  void theFirstThingIsThePresentStateAndThenComesEachChange() throws IOException {
    node.answerWith(new Elections(List.of(free("shards/4")), 3, 0));
    try (StreamReader reader = StreamReader.open(shards)) {
      assertThat(reader.status()).isEqualTo("HTTP/1.1 200 OK");
      assertThat(reader.nextEvent()).isEqualTo(RETRY);
      assertThat(reader.nextEvent())
          .isEqualTo(
              "event: elections\ndata: {\"elections\":[{\"name\":\"shards/4\",\"state\":\"FREE\","
                  + "\"holder\":null,\"token\":null,\"since\":null,\"waiting\":1}],"
                  + "\"next\":null,\"names\":3,\"inheritingMs\":0}\n\n");
      node.tell(new ElectionChange("billing", BUILDER, 5));
      node.tell(new ElectionChange("shards/4", BUILDER, 6));
      assertThat(reader.nextEvent())
          .isEqualTo(
              "event: election-changed\ndata: {\"name\":\"shards/4\",\"state\":\"HELD\","
                  + "\"holder\":{\"name\":\"builder-2\",\"address\":\"10.0.0.5\"},"
                  + "\"token\":\"6\"}\n\n");
      node.tell(new ElectionChange("shards/4", null, Numbered.NONE));
      assertThat(reader.nextEvent())
          .isEqualTo(
              "event: election-changed\ndata: {\"name\":\"shards/4\",\"state\":\"FREE\","
                  + "\"holder\":null,\"token\":null}\n\n");
    }
    assertThat(node.requests()).containsExactly(new Browse("shards/", "", 50));
  }

  @Test
  void aLongStateComesInPages() throws IOException {
    List<NamedResponse.Election> page =
        IntStream.range(1_950, 2_000)
            .mapToObj(shard -> free(String.format(Locale.ROOT, "shards/%d", shard)))
            .toList();
    node.answerWith(
        new Elections(page, 1_001, 0), new Elections(List.of(free("shards/2000")), 1_001, 0));
    try (StreamReader reader = StreamReader.open(shards)) {
      assertThat(reader.nextEvent()).isEqualTo(RETRY);
      assertThat(reader.nextEvent()).contains("\"next\":\"shards/1999\",\"names\":1001,");
      assertThat(reader.nextEvent())
          .contains("shards/2000")
          .contains("\"next\":null,\"names\":1001,");
    }
    assertThat(node.requests())
        .containsExactly(new Browse("shards/", "", 50), new Browse("shards/", "shards/1999", 50));
  }

  /** The next leader knows what comes then. */
  @Test
  void theStreamEndsWithTheLeadership() throws IOException {
    node.answerWith(new Elections(List.of(), 0, 0));
    try (StreamReader reader = StreamReader.open(shards)) {
      assertThat(reader.nextEvent()).isEqualTo(RETRY);
      assertThat(reader.nextEvent()).startsWith("event: elections\n");
      election.tell(Events.ONE_OF_EACH.get(3));
      assertThat(reader.nextEvent()).isNull();
    }
  }

  @Test
  void anotherNodeSaysWhoLeads() {
    monitor.set(SettableMonitor.FOLLOWING);
    node.answerWith(new Refused(Reason.NOT_LEADING, "ask the one that does", 0, 0));

    given().get("/elections/events").then().statusCode(421);
  }
}
