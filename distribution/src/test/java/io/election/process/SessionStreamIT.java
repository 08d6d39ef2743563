package io.election.process;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.election.api.Election;
import io.election.api.json.JsonValue;
import io.election.client.ElectionClient;
import io.election.client.NodeAccess;
import io.election.fixtures.servers.HttpCalls;
import io.election.fixtures.servers.LoggedProcess;
import io.election.fixtures.servers.Ports;
import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.WebSocket;
import java.net.http.WebSocketHandshakeException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** K12: the session stream of a real node, against the JDK's WebSocket and against our client. */
class SessionStreamIT {

  private static final HttpClient HTTP = HttpClient.newHttpClient();
  private static final List<Integer> PORTS = Ports.consecutive(1);
  private static final String NODE = "127.0.0.1:" + PORTS.get(0);
  private static final String USERS = "-Dquarkus.security.users.embedded.";

  private static LoggedProcess node;

  private final String session = "/named/v1/sessions/" + UUID.randomUUID();
  private final BlockingQueue<String> heard = new LinkedBlockingQueue<>();

  @BeforeAll
  static void startNode(@TempDir Path directory) {
    node =
        NodeJar.run(
            directory,
            NodeJar.node(
                1,
                PORTS,
                "-Delection.timeout.min=4s",
                "-Delection.timeout.max=5s",
                USERS + "plain-text=true",
                USERS + "users.ada=secret",
                USERS + "roles.ada=elect",
                USERS + "users.eli=secret",
                USERS + "roles.eli=elect",
                USERS + "users.ben=secret",
                USERS + "roles.ben=viewer"));
    new ClusterObserver(PORTS).awaitAgreement(List.of(1));
  }

  @AfterAll
  static void stopNode() {
    node.close();
  }

  @Test
  void leaderPushesAGrantOnTheStream() throws Exception {
    String incarnation = attach();
    WebSocket stream = open(as("ada"));
    stream.sendText(keepAlive(incarnation, 0, ""), true).join();
    String first = next();
    assertThat(first).matches("\\{\"op\":0,\"event\":1,\"events\":\\[],\"members\":\"[0-9.]+\"}");

    stream.sendText(keepAlive(incarnation, 500, ""), true).join();
    assertThat(next()).as("an answer that is repeated").startsWith(first.substring(0, 30));

    post("/keep-alive", keepAlive(incarnation, 0, wish("pushed")));
    String answer;
    do {
      stream.sendText(keepAlive(incarnation, 5_000, ""), true).join();
      answer = next();
    } while (answer.contains("[]"));

    assertThat(answer).contains("\"GRANTED\"", "\"pushed\"");
    stream.abort();
  }

  @Test
  void handshakeHasTheAccessRulesOfARequest() throws Exception {
    assertThat(refusal(HTTP.newWebSocketBuilder())).isEqualTo(401);
    assertThat(refusal(as("ben"))).isEqualTo(403);
    assertThat(refusal(as("ada").header("Origin", "https://example.org"))).isEqualTo(403);
    assertThat(statusOf("")).startsWith("HTTP/1.1 101");
    assertThat(statusOf("Sec-WebSocket-Extensions: permessage-deflate\r\n"))
        .startsWith("HTTP/1.1 400");
  }

  @Test
  void anotherUserCannotRenewTheSession() throws Exception {
    String incarnation = attach();

    open(as("eli")).sendText(keepAlive(incarnation, 0, ""), true).join();

    assertThat(next()).startsWith("closed 1000 refused");
  }

  @Test
  void anythingButOneShortKeepAliveEndsTheStream() throws Exception {
    String incarnation = attach();
    String plain = keepAlive(incarnation, 0, "");
    for (String text :
        List.of("{", keepAlive(incarnation, 0, wish("unchecked")), plain + " ".repeat(1024))) {
      open(as("ada")).sendText(text, true).join();
      assertThat(next()).startsWith("closed 1008");
    }
    open(as("ada")).sendText(plain, false).join();
    assertThat(next()).startsWith("closed 1008");
  }

  @Test
  @Tag("long")
  void streamEndsAfterItsLifetimeAlthoughItIsUsed() throws Exception {
    String incarnation = attach();
    WebSocket stream = open(as("ada"));
    long end = System.nanoTime() + LoggedProcess.PATIENCE.toNanos();
    String answer;
    do {
      stream.sendText(keepAlive(incarnation, 1_000, ""), true).exceptionally(closed -> null).join();
      answer = next();
    } while (answer.startsWith("{") && System.nanoTime() < end);

    assertThat(answer).isEqualTo("closed 1000 open another stream");
  }

  @Test
  void clientMovesToTheStreamAndIsGrantedNamesThere() throws Exception {
    NodeAccess eli = NodeAccess.ANONYMOUS.withPassword("eli", "secret");
    try (ElectionClient first = ElectionClient.connect("http://" + NODE).access(eli).open();
        ElectionClient second = ElectionClient.connect("http://" + NODE).access(eli).open()) {
      assertThat(first.election("billing").awaitLeadership(LoggedProcess.PATIENCE)).isPresent();
      Election waiting = second.election("billing");
      Patiently.await("both clients wait on their streams")
          .pollInterval(Duration.ofMillis(500))
          .until(() -> threadsOnStreams() == 2);

      first.leave("billing");

      assertThat(waiting.awaitLeadership(LoggedProcess.PATIENCE)).isPresent();
    }
    Patiently.await().until(() -> threadsOnStreams() == 0);
  }

  /** Counts the clients in this process that wait for an answer on their stream. */
  static long threadsOnStreams() {
    return Thread.getAllStackTraces().values().stream()
        .filter(
            stack ->
                Stream.of(stack)
                    .anyMatch(frame -> frame.toString().contains("TextSocket.exchange")))
        .count();
  }

  private String attach() throws Exception {
    return post("/attach", "{\"op\":1,\"ttlMs\":15000}").get("incarnation").text();
  }

  private JsonValue post(String path, String body) throws Exception {
    var request = HttpCalls.request("POST", "http://" + NODE + session + path, body);
    return JsonValue.parse(HttpCalls.send(request.header("Authorization", login("ada"))).body());
  }

  private static String keepAlive(String incarnation, int waitMillis, String operation) {
    return "{\"incarnation\":\"%s\",\"op\":1,\"waitMs\":%d,\"ops\":[%s]}"
        .formatted(incarnation, waitMillis, operation);
  }

  private static String wish(String name) {
    return JsonValue.object("op", "WISH", "wish", 1, "name", name).toString();
  }

  private static String login(String user) {
    return "Basic " + Base64.getEncoder().encodeToString((user + ":secret").getBytes(UTF_8));
  }

  private static WebSocket.Builder as(String user) {
    return HTTP.newWebSocketBuilder().header("Authorization", login(user));
  }

  private WebSocket open(WebSocket.Builder builder) {
    WebSocket.Listener listener =
        new WebSocket.Listener() {
          @Override
          public CompletionStage<?> onText(WebSocket socket, CharSequence text, boolean last) {
            heard.add(text.toString());
            socket.request(1);
            return null;
          }

          @Override
          public CompletionStage<?> onClose(WebSocket socket, int status, String reason) {
            heard.add("closed " + status + " " + reason);
            return null;
          }
        };
    return builder.buildAsync(URI.create("ws://" + NODE + session + "/stream"), listener).join();
  }

  private String next() throws InterruptedException {
    return String.valueOf(heard.poll(LoggedProcess.PATIENCE.toMillis(), MILLISECONDS));
  }

  private int refusal(WebSocket.Builder builder) {
    Throwable failure = catchThrowable(() -> open(builder));
    assertThat(failure).hasCauseInstanceOf(WebSocketHandshakeException.class);
    return ((WebSocketHandshakeException) failure.getCause()).getResponse().statusCode();
  }

  /** The JDK cannot offer an extension. */
  private String statusOf(String header) throws Exception {
    try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), PORTS.get(0))) {
      String request =
          String.join(
              "\r\n",
              "GET " + session + "/stream HTTP/1.1",
              "Host: " + NODE,
              "Authorization: " + login("ada"),
              "Connection: Upgrade",
              "Upgrade: websocket",
              "Sec-WebSocket-Version: 13",
              "Sec-WebSocket-Key: AAAAAAAAAAAAAAAAAAAAAA==",
              header + "\r\n");
      socket.getOutputStream().write(request.getBytes(UTF_8));
      return new BufferedReader(new InputStreamReader(socket.getInputStream(), UTF_8)).readLine();
    }
  }
}
