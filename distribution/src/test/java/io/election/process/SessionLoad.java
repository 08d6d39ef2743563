package io.election.process;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.election.fixtures.servers.LoggedProcess;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Sessions over HTTP, which a few threads renew about once a second. */
final class SessionLoad implements AutoCloseable {

  private static final int KEEPERS = 32;
  private static final ObjectMapper JSON = new ObjectMapper();

  private final HttpClient http =
      HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
  private final List<Session> sessions = new CopyOnWriteArrayList<>();
  private final List<String> ended = new CopyOnWriteArrayList<>();
  private volatile int port;
  private volatile boolean closed;
  private int names;

  SessionLoad(int port) {
    this.port = port;
    for (int i = 0; i < KEEPERS; i++) {
      int first = i;
      Thread keeper = new Thread(() -> renewFrom(first), "session-load-" + i);
      keeper.setDaemon(true);
      keeper.start();
    }
  }

  /** One session. It acknowledges no event. */
  final class Session {

    private final String path;
    private final String incarnation;
    private int next = 1;

    private Session(String path, String incarnation) {
      this.path = path;
      this.incarnation = incarnation;
    }

    HttpResponse<String> want(String prefix, int count) throws IOException, InterruptedException {
      String wishes =
          IntStream.range(0, count)
              .mapToObj(
                  i ->
                      "{\"op\":\"WISH\",\"wish\":"
                          + (next + i)
                          + ",\"name\":\""
                          + prefix
                          + i
                          + "\"}")
              .collect(Collectors.joining(","));
      HttpResponse<String> answer;
      do {
        // As a client does, it asks again if the node's buffers are full for a moment.
        answer = keepAlive(",\"op\":" + next + ",\"ops\":[" + wishes + "]");
      } while (answer.statusCode() == 429 && answer.body().contains("ask again in a moment"));
      if (answer.statusCode() == 200) {
        next += count;
        names += count;
      }
      return answer;
    }

    private HttpResponse<String> keepAlive(String more) throws IOException, InterruptedException {
      return post(path + "/keep-alive", "{\"incarnation\":\"" + incarnation + "\"" + more + "}");
    }
  }

  Session attach() throws IOException, InterruptedException {
    HttpResponse<String> answer = tryAttach();
    assertThat(answer.statusCode()).as(answer.body()).isEqualTo(200);
    return sessions.get(sessions.size() - 1);
  }

  HttpResponse<String> tryAttach() throws IOException, InterruptedException {
    String path = "/named/v1/sessions/" + UUID.randomUUID();
    HttpResponse<String> answer = post(path + "/attach", "{\"op\":1,\"ttlMs\":60000}");
    if (answer.statusCode() == 200) {
      sessions.add(new Session(path, JSON.readTree(answer.body()).get("incarnation").asText()));
    }
    return answer;
  }

  HttpResponse<String> post(String path, String body) throws IOException, InterruptedException {
    return http.send(
        HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + path))
            .header("Content-Type", "application/json")
            .timeout(LoggedProcess.PATIENCE)
            .POST(HttpRequest.BodyPublishers.ofString(body))
            .build(),
        HttpResponse.BodyHandlers.ofString());
  }

  private void renewFrom(int first) {
    while (!closed) {
      for (int i = first; i < sessions.size() && !closed; i += KEEPERS) {
        renew(sessions.get(i));
      }
      LockSupport.parkNanos(Duration.ofSeconds(1).toNanos());
    }
  }

  private void renew(Session session) {
    try {
      if (session.keepAlive("").statusCode() == 409) {
        ended.add(session.path);
      }
    } catch (IOException ignored) {
      // The node may close a connection when it has too many; the next round renews the session.
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
    }
  }

  void moveTo(int leaderPort) {
    port = leaderPort;
  }

  /** Returns how many names were asked for and not refused. */
  int names() {
    return names;
  }

  /** Returns the sessions that the leader has ended. */
  List<String> ended() {
    return ended;
  }

  @Override
  public void close() {
    closed = true;
  }
}
