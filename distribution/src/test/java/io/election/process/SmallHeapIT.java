package io.election.process;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.election.fixtures.servers.LoggedProcess;
import io.election.fixtures.servers.Ports;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** N20: a node with a small heap keeps its leader and its holders past each limit, and answers. */
@Tag("long")
class SmallHeapIT {

  private static final ObjectMapper JSON = new ObjectMapper();

  @TempDir private Path directory;

  private final StartedProcesses nodes = new StartedProcesses();
  private final List<Socket> sockets = new ArrayList<>();
  private int port;

  @AfterEach
  void stop() throws IOException {
    nodes.close();
    closeSockets();
  }

  @Test
  void oneNodeRefusesWhatDoesNotFitAndExitsWhenItsMemoryIsGone() throws Exception {
    List<Integer> ports = Ports.consecutive(1);
    ClusterObserver observer = start(ports, 32, "4s", "6s");
    try (SessionLoad load = new SessionLoad(port)) {
      exceedLimits(observer, load, 32, 5, 300);
    }

    MemoryLeak.loadInto(nodes.get(0).pid(), directory);

    assertThat(nodes.get(0).exitCode()).isEqualTo(3);
  }

  @Test
  void aFullNodeSurvivesLargeHeadersOnAllConnections() throws Exception {
    start(Ports.consecutive(1), 32, "4s", "6s");
    LoggedProcess node = nodes.get(0);
    String longHead = "GET /leader HTTP/1.1\r\nHost: x\r\nX-Padding: " + "x".repeat(15_000);
    try (SessionLoad load = new SessionLoad(port)) {
      fillTable(load);

      // Each connection stays open after its answer.
      for (int i = 0; i < 1_000; i++) {
        status(send(longHead + "\r\n\r\n"));
      }
      assertAnswers("/election");
      closeSockets();

      for (String end : List.of("\r\n", "\n")) {
        for (int i = 0; i < 900; i++) {
          send("GET /leader HTTP/1.1\r\n" + ("a:b" + end).repeat(800));
        }
        assertAnswers("/election");
        closeSockets();
      }

      // The node finds all of them readable at once.
      flood(900, get("/leader"));
      node.signal("STOP");
      for (Socket socket : sockets) {
        write(socket, longHead);
      }
      node.signal("CONT");
      assertAnswers("/election");
      closeSockets();

      // N30: twice its limit of new connections wait in the kernel, and it accepts them in batches.
      node.signal("STOP");
      for (int i = 0; i < 2_000; i++) {
        send(longHead);
      }
      node.signal("CONT");
      assertAnswers("/election");
    }
  }

  /** The usual load is a hundred clients with ten names each. */
  @Test
  void aClusterKeepsItsLeaderAtTenTimesTheUsualLoadAndPastEachLimit() throws Exception {
    List<Integer> ports = Ports.consecutive(3);
    int timeout = Integer.getInteger("limits.timeout.ms", 1_000);
    ClusterObserver observer = start(ports, 64, timeout + "ms", 2 * timeout + "ms");
    int clients = Integer.getInteger("limits.clients", 1_000);
    try (SessionLoad load = new SessionLoad(port)) {
      // The largest table that a leader with this heap hands over.
      SessionLoad.Session large = load.attach();
      while (load.names() < 9_000) {
        assertThat(large.want("y".repeat(240) + load.names() + "-", 100).statusCode())
            .isEqualTo(200);
      }
      Map<String, String> tokens = list();
      HttpResponse<String> handOver = load.post("/election/resign", "{}");
      assertThat(handOver.statusCode()).as(handOver.body()).isEqualTo(200);
      port = observer.port(observer.awaitAgreement(List.of(1, 2, 3)).nodeId());
      load.moveTo(port);
      assertThat(list()).as("the heir has the whole table").isEqualTo(tokens);

      exceedLimits(observer, load, 64, clients, Integer.getInteger("limits.requests", 36_000));
      observer.watch(
          Duration.ofSeconds(Integer.getInteger("limits.seconds", 60)),
          observer.look()::equals,
          "the leader stays under load");
      assertThat(load.ended()).isEmpty();

      handOverWithoutTheTable(observer, load);
      assertThat(nodes).allMatch(LoggedProcess::isAlive);
    }
  }

  @Test
  void theHolderOfAFullTableKeepsEveryTokenThroughAHandOverAndACrash() throws Exception {
    List<Integer> ports = Ports.consecutive(3);
    ClusterObserver observer = start(ports, 64, "4s", "6s");
    try (SessionLoad load = new SessionLoad(port)) {
      List<Integer> running = new ArrayList<>(List.of(1, 2, 3));
      LargeHolder holder = new LargeHolder(load, () -> moveToLeader(observer, running, load));
      holder.fillTable();
      Map<String, String> tokens = list();
      assertThat(tokens).hasSizeGreaterThan(16_000);

      handOverWithoutTheTable(observer, load);

      assertThat(holder.settle()).isEmpty();
      assertThat(list()).isEqualTo(tokens);

      int heir = moveToLeader(observer, running, load);
      nodes.get(heir - 1).kill();
      running.remove(Integer.valueOf(heir));
      moveToLeader(observer, running, load);

      assertThat(holder.settle()).isEmpty();
      assertThat(list()).isEqualTo(tokens);
      assertThat(running).allMatch(id -> nodes.get(id - 1).isAlive());
    }
  }

  private void handOverWithoutTheTable(ClusterObserver observer, SessionLoad load)
      throws Exception {
    LoggedProcess full = nodes.get(observer.awaitAgreement(List.of(1, 2, 3)).nodeId() - 1);
    HttpResponse<String> handOver = load.post("/election/resign", "{}");
    assertThat(handOver.statusCode()).as(handOver.body()).isEqualTo(200);
    Patiently.await("the leader warns")
        .until(() -> full.output().contains("the heap is too small to hand over all names"));
    moveToLeader(observer, List.of(1, 2, 3), load);
  }

  private int moveToLeader(ClusterObserver observer, List<Integer> running, SessionLoad load) {
    int leader = observer.awaitAgreement(running).nodeId();
    port = observer.port(leader);
    load.moveTo(port);
    return leader;
  }

  private ClusterObserver start(List<Integer> ports, int megabytes, String min, String max) {
    String[] settings = {
      "-Delection.timeout.min=" + min,
      "-Delection.timeout.max=" + max,
      "-Delection.named.max-ttl=60s"
    };
    List<Integer> ids = Stream.iterate(1, id -> id + 1).limit(ports.size()).toList();
    for (int id : ids) {
      List<String> heap = List.of("-Xmx" + megabytes + "m");
      nodes.add(NodeJar.run(directory, Map.of(), heap, NodeJar.node(id, ports, settings)));
    }
    ClusterObserver observer = new ClusterObserver(ports);
    port = observer.port(observer.awaitAgreement(ids).nodeId());
    return observer;
  }

  private void exceedLimits(
      ClusterObserver observer, SessionLoad load, int megabytes, int clients, int madeUp)
      throws Exception {
    List<NodeAnswer> before = observer.look();
    for (int client = 0; client < clients; client++) {
      assertThat(load.attach().want("job-" + client + "-", 10).statusCode()).isEqualTo(200);
    }
    inventLabels(madeUp);
    fillTable(load);
    Map<String, String> tokens = list();
    assertThat(tokens).hasSize(load.names());
    assertThat(stream()).isEqualTo(tokens);

    // Each kind stays open while the next one comes. Nobody reads the answers.
    assertThat(flood(2 * megabytes + 1, get("/elections/events"))).contains("429");
    for (int i = 0; i < 8 * megabytes; i++) {
      send(get("/elections"));
    }
    assertThat(flood(16 * megabytes + 1, get("/election/events"))).contains("503");
    sendHalfBodies(4 * megabytes);
    for (int i = 0; i < 32 * megabytes; i++) {
      send("GET /election HTTP/1.1\r\nX-Padding: " + "x".repeat(15_000));
    }
    assertAnswers("/leader");
    closeSockets();

    assertThat(load.ended()).isEmpty();
    Patiently.await("lists are served again").ignoreExceptions().until(() -> list().equals(tokens));
    assertThat(load.ended()).isEmpty();
    assertThat(observer.look()).isEqualTo(before);
  }

  private void assertAnswers(String path) throws IOException {
    assertThat(status(send(get(path))))
        .as(() -> nodes.stream().map(LoggedProcess::errors).toList().toString())
        .isEqualTo("200");
  }

  private void inventLabels(int requests) throws IOException {
    for (int i = 0; i < requests; i++) {
      String path = List.of("/election", "/elections/invented", "/q/health/invented").get(i % 3);
      String head = " HTTP/1.1\r\nHost: localhost\r\nContent-Length: ";
      status(send("invented" + i + " " + path + (i % 3 == 0 ? "" : i) + head + "0\r\n\r\n"));
      if (i % 10 == 0) {
        status(send("PUT /elections/invented" + i + "/candidates/x" + head + "900000\r\n\r\n"));
        send("POST /invented" + i + head + "9\r\n\r\n");
      }
      closeSockets();
    }
    assertThat(NodeAnswer.get(port, "/q/metrics").body())
        .contains("uri=\"/elections/{name}/candidates/{id}\"", "election_log_dropped_total")
        .doesNotContain("invented");
  }

  /** The worst case: long names in one session, which acknowledges no grant. */
  private static void fillTable(SessionLoad load) throws Exception {
    SessionLoad.Session greedy = load.attach();
    HttpResponse<String> answer;
    do {
      answer = greedy.want("x".repeat(240) + load.names() + "-", 100);
    } while (answer.statusCode() == 200);
    assertThat(answer.statusCode()).isEqualTo(429);
    assertThat(answer.body()).contains("LIMIT", "the limit for the leader's heap");
    do {
      answer = load.tryAttach();
    } while (answer.statusCode() == 200);
    assertThat(answer.statusCode()).isEqualTo(429);
  }

  private void sendHalfBodies(int count) throws IOException {
    String head =
        """
        POST /named/v1/sessions/x/attach HTTP/1.1\r
        Host: localhost\r
        Content-Type: application/json\r
        Content-Length: 250000\r
        \r
        """;
    List<Socket> senders = new ArrayList<>();
    for (int i = 0; i < count; i++) {
      senders.add(send(head + " ".repeat(200_000)));
      // Any other path takes a body without asking, and loses its connection when memory is short.
      send(
          "POST /election/pause HTTP/1.1\r\nHost: localhost\r\nContent-Length: 65000\r\n\r\n"
              + " ".repeat(60_000));
    }
    assertThat(senders.stream().map(SmallHeapIT::status)).contains("429");
  }

  private Map<String, String> list() throws IOException {
    Map<String, String> tokens = new HashMap<>();
    for (String after = ""; after != null; ) {
      HttpResponse<String> page = NodeAnswer.get(port, "/elections?after=" + after);
      if (page.statusCode() != 200) {
        throw new IOException(page.body());
      }
      after = addPage(page.body(), tokens).textValue();
    }
    return tokens;
  }

  private Map<String, String> stream() throws IOException {
    Map<String, String> tokens = new HashMap<>();
    // HTTP/1.0 has no chunks.
    try (Socket socket = send("GET /elections/events HTTP/1.0\r\nHost: localhost\r\n\r\n")) {
      BufferedReader lines =
          new BufferedReader(new InputStreamReader(socket.getInputStream(), US_ASCII));
      for (String line = lines.readLine(); line != null; line = lines.readLine()) {
        if (line.startsWith("data: ") && addPage(line.substring(6), tokens).isNull()) {
          break;
        }
      }
    }
    return tokens;
  }

  /** Returns the field {@code next}. */
  private static JsonNode addPage(String json, Map<String, String> tokens) throws IOException {
    JsonNode page = JSON.readTree(json);
    page.get("elections").forEach(e -> tokens.put(e.get("name").asText(), e.get("token").asText()));
    return page.get("next");
  }

  private static String get(String path) {
    return "GET " + path + " HTTP/1.1\r\nHost: localhost\r\n\r\n";
  }

  private List<String> flood(int count, String request) throws IOException {
    List<Socket> askers = new ArrayList<>();
    for (int i = 0; i < count; i++) {
      askers.add(send(request));
    }
    return askers.stream().map(SmallHeapIT::status).toList();
  }

  private Socket send(String request) throws IOException {
    Socket socket = new Socket();
    sockets.add(socket);
    socket.setReceiveBufferSize(4096);
    socket.setSoTimeout((int) LoggedProcess.PATIENCE.toMillis());
    socket.connect(new InetSocketAddress(InetAddress.getLoopbackAddress(), port));
    write(socket, request);
    return socket;
  }

  private static void write(Socket socket, String request) throws IOException {
    try {
      socket.getOutputStream().write(request.getBytes(US_ASCII));
    } catch (IOException closedByNode) {
      socket.close();
    }
  }

  private static String status(Socket socket) {
    try {
      return new String(socket.getInputStream().readNBytes(12), US_ASCII).replaceAll(".* ", "");
    } catch (IOException closedByNode) {
      return "";
    }
  }

  private void closeSockets() throws IOException {
    for (Socket socket : sockets) {
      if (!socket.isClosed()) {
        // A reset leaves no port waiting.
        socket.setSoLinger(true, 0);
        socket.close();
      }
    }
    sockets.clear();
  }
}
