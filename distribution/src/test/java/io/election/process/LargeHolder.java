package io.election.process;

import static org.assertj.core.api.Assertions.assertThat;

import io.election.api.json.JsonValue;
import io.election.api.named.Client;
import io.election.api.named.NamedRequest;
import io.election.api.named.NamedResponse;
import io.election.client.internal.http.NodeJson;
import io.election.client.internal.http.SessionJson;
import io.election.client.named.Change;
import io.election.client.named.ClientSession;
import io.election.client.named.Polls;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.util.List;
import java.util.UUID;

/** The session of the Java client, which sends only while the test waits for it. */
final class LargeHolder {

  private final ClientSession session =
      new ClientSession(UUID.randomUUID(), new Client("large", ""), 60_000);
  private final SessionLoad line;
  private final Runnable findLeader;
  private String lastRefusal = "";

  /** {@code findLeader} moves the line, since a busy machine can cause an election at any time. */
  LargeHolder(SessionLoad line, Runnable findLeader) {
    this.findLeader = findLeader;
    this.line = line;
  }

  /** Takes long names until the leader refuses some. */
  void fillTable() {
    int names = 0;
    do {
      for (int i = 0; i < 100; i++) {
        session.want("z".repeat(240) + names++, System.nanoTime());
      }
    } while (settle().stream().noneMatch(Change.Refused.class::isInstance));
  }

  /** Sends requests until neither side has news, and returns what has changed. */
  List<Change> settle() {
    Patiently.await("the session has no more news")
        .untilAsserted(() -> assertThat(exchange()).as(() -> lastRefusal).isTrue());
    return session.takeChanges();
  }

  private boolean exchange() throws IOException, InterruptedException {
    ClientSession.Sent sent;
    while ((sent = session.next(System.nanoTime())) != null) {
      NamedRequest request = Polls.copy(sent.request(), 0);
      HttpResponse<String> http =
          line.post(SessionJson.path(request), SessionJson.write(request).toString());
      JsonValue body = NodeJson.object(http.body());
      NamedResponse answer =
          http.statusCode() == 200 ? SessionJson.read(request, body) : SessionJson.refusal(body);
      if (http.statusCode() != 200) {
        lastRefusal = http.body();
        findLeader.run();
      }
      if (answer == null) {
        session.failed(sent, System.nanoTime());
      } else {
        session.answered(sent, answer, System.nanoTime());
      }
      if (answer instanceof NamedResponse.KeptAlive news && news.events().isEmpty()) {
        return true;
      }
    }
    return false;
  }
}
