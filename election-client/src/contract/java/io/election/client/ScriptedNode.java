package io.election.client;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** An HTTP server that answers what a test puts into its mouth, and remembers what it was asked. */
public final class ScriptedNode implements AutoCloseable {

  private static final String PROBLEM =
      "{\"status\":401,\"title\":\"Unauthorized\",\"detail\":\"log in here\"}";

  private record Answer(int httpStatus, String body) {}

  private final HttpServer server;
  private final Map<String, Answer> answers = new ConcurrentHashMap<>();
  private final Map<String, Supplier<String>> headers = new ConcurrentHashMap<>();
  private final Map<String, String> streams = new ConcurrentHashMap<>();
  private final List<HttpExchange> open = new CopyOnWriteArrayList<>();
  private volatile @Nullable String authorization;
  private volatile String lastAuthorization = "none";
  private final List<String> orders = new CopyOnWriteArrayList<>();

  public ScriptedNode() throws IOException {
    server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.createContext("/", this::answer);
    server.start();
  }

  /** Answers this from now on, to any method. */
  public ScriptedNode answers(String path, int httpStatus, String body) {
    answers.put(path, new Answer(httpStatus, body));
    return this;
  }

  /** Adds a header to every answer from now on. */
  public ScriptedNode header(String name, Supplier<String> value) {
    headers.put(name, value);
    return this;
  }

  /** Says this of itself from now on; {@link ScriptedNodes} has the words. */
  public ScriptedNode says(String status) {
    return answers("/election", 200, status);
  }

  /** Answers with server-sent events from now on, these at first; the stream stays open. */
  public ScriptedNode streams(String path, String events) {
    streams.put(path, events);
    return this;
  }

  /** Sends more events on all streams that are open. */
  public synchronized void sends(String events) throws IOException {
    for (HttpExchange exchange : open) {
      send(exchange, events);
    }
  }

  public synchronized boolean hasOpenStream() {
    return !open.isEmpty();
  }

  /** Ends all streams that are open. */
  public synchronized void endsStreams() {
    open.forEach(HttpExchange::close);
    open.clear();
  }

  public String url() {
    return "http://" + authority();
  }

  /** Its address as {@code host:port}. */
  public String authority() {
    return "127.0.0.1:" + server.getAddress().getPort();
  }

  /** What it was told to do, such as <code>/election/transfer {"to":3}</code>. */
  public List<String> orders() {
    return List.copyOf(orders);
  }

  /** Answers from now on only who sends this header {@code Authorization}. */
  public ScriptedNode knowsOnly(String authorization) {
    this.authorization = authorization;
    return this;
  }

  /** The header {@code Authorization} of the last request; {@code none} if it had none. */
  public String lastAuthorization() {
    return lastAuthorization;
  }

  private void answer(HttpExchange exchange) throws IOException {
    String shown = exchange.getRequestHeaders().getFirst("Authorization");
    lastAuthorization = shown == null ? "none" : shown;
    String path = exchange.getRequestURI().getPath();
    String body = new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8);
    if (authorization != null && !authorization.equals(shown)) {
      byte[] problem = PROBLEM.getBytes(StandardCharsets.UTF_8);
      exchange.sendResponseHeaders(401, problem.length);
      exchange.getResponseBody().write(problem);
      exchange.close();
      return;
    }
    if (!exchange.getRequestMethod().equals("GET")) {
      orders.add(path + " " + body);
    }
    if (streams.containsKey(path)) {
      beginStream(exchange, streams.get(path));
      return;
    }
    Answer answer = answers.getOrDefault(path, new Answer(404, ""));
    byte[] bytes = answer.body().getBytes(StandardCharsets.UTF_8);
    headers.forEach((name, value) -> exchange.getResponseHeaders().add(name, value.get()));
    exchange.sendResponseHeaders(answer.httpStatus(), bytes.length == 0 ? -1 : bytes.length);
    exchange.getResponseBody().write(bytes);
    exchange.close();
  }

  /** In one step: a test that has read these may send more at once. */
  private synchronized void beginStream(HttpExchange exchange, String events) throws IOException {
    exchange.getResponseHeaders().add("Content-Type", "text/event-stream");
    exchange.sendResponseHeaders(200, 0);
    send(exchange, events);
    open.add(exchange);
  }

  private static void send(HttpExchange exchange, String events) throws IOException {
    exchange.getResponseBody().write(events.getBytes(StandardCharsets.UTF_8));
    exchange.getResponseBody().flush();
  }

  @Override
  public void close() {
    server.stop(0);
  }
}
