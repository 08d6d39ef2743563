package io.election.kubernetes;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.election.api.lease.LeaseBackend;
import io.election.client.lease.RecordBackend;
import io.election.contracts.lease.DistantRecords;
import io.election.contracts.lease.LeaseNetwork;
import io.election.contracts.lease.LeaseServer;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.ConfigBuilder;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/**
 * The part of Kubernetes that keeps Lease objects. It can be stopped and started, be slow, refuse
 * requests and lose answers.
 */
final class ApiServer implements LeaseServer {

  private static final String LEASES = "/apis/coordination.k8s.io/v1/namespaces/shop/leases";
  private static final ObjectMapper JSON = new ObjectMapper();

  static {
    // Otherwise each answer waits 40 ms for the acknowledgement of its headers.
    System.setProperty("sun.net.httpserver.nodelay", "true");
  }

  private final Map<String, ObjectNode> leases = new HashMap<>();
  private final ExecutorService threads = Executors.newCachedThreadPool();
  private final Set<InetSocketAddress> clients = ConcurrentHashMap.newKeySet();
  private long versions;
  private HttpServer server;

  /** The method of each request so far. */
  final Queue<String> requests = new ConcurrentLinkedQueue<>();

  /** Instead of an answer, the connection ends. */
  volatile boolean losesAnswers;

  /** Instead of an answer; 0 if it is to answer. */
  volatile int refusal;

  volatile String message = "";
  volatile String retryAfter = "";
  volatile boolean forbidsLists;

  /** How many Leases its lists have returned. */
  final AtomicInteger listed = new AtomicInteger();

  volatile boolean forbidsUpdates;

  /** The name of a Lease that may not be written. */
  volatile String deniedLease = "";

  /** Runs when a request arrives, and may delay it. */
  volatile Runnable onRequest = () -> {};

  /** Runs before that, for the first request of a connection. */
  volatile Runnable onConnection = () -> {};

  /** Runs before a delete, and may delay it. */
  volatile Runnable onDelete = () -> {};

  /** Changes a Lease before it is stored. */
  volatile Consumer<ObjectNode> admission = lease -> {};

  /** Refuses a Lease as a validating policy does. */
  volatile Predicate<ObjectNode> policyDenies = lease -> false;

  private record Answer(int status, ObjectNode body) {}

  ApiServer() {
    this.server = listen(0);
  }

  private HttpServer listen(int port) {
    try {
      HttpServer listening =
          HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), port), 256);
      listening.createContext(LEASES, this::handle);
      listening.setExecutor(threads);
      listening.start();
      return listening;
    } catch (IOException inUse) {
      throw new UncheckedIOException(inUse);
    }
  }

  private void handle(HttpExchange exchange) throws IOException {
    String method = exchange.getRequestMethod();
    String name = exchange.getRequestURI().getPath().substring(LEASES.length()).replace("/", "");
    JsonNode sent = JSON.readTree(exchange.getRequestBody());
    requests.add(method);
    if (clients.add(exchange.getRemoteAddress())) {
      onConnection.run();
    }
    onRequest.run();
    Answer answer;
    if (refusal != 0) {
      answer = failure(refusal);
    } else if (method.equals("GET") && name.isEmpty()) {
      answer = forbidsLists ? failure(403) : list(exchange.getRequestURI().getQuery());
    } else if (method.equals("DELETE")) {
      onDelete.run();
      answer = delete(name, sent.at("/preconditions/resourceVersion").asText());
    } else {
      answer = method.equals("GET") ? get(name) : write(method, (ObjectNode) sent);
    }
    if (!losesAnswers) {
      byte[] body = JSON.writeValueAsBytes(answer.body());
      exchange.getResponseHeaders().set("Content-Type", "application/json");
      if (!retryAfter.isEmpty()) {
        exchange.getResponseHeaders().set("Retry-After", retryAfter);
      }
      exchange.sendResponseHeaders(answer.status(), body.length);
      exchange.getResponseBody().write(body);
    }
    exchange.close();
  }

  private Answer failure(int status) {
    return new Answer(
        status,
        JSON.createObjectNode().put("kind", "Status").put("code", status).put("message", message));
  }

  private synchronized Answer get(String name) {
    return leases.containsKey(name) ? new Answer(200, leases.get(name)) : failure(404);
  }

  private synchronized Answer list(String query) {
    Map<String, String> asked = new HashMap<>();
    Pattern.compile("([^&=]+)=([^&]*)")
        .matcher(query)
        .results()
        .forEach(pair -> asked.put(pair.group(1), pair.group(2)));
    List<String> label =
        List.of(
            asked
                .getOrDefault("labelSelector", "=")
                .replace(")", "")
                .split("=|[+ ]in[+ ]\\(|,", -1));
    ObjectNode page = JSON.createObjectNode().put("kind", "LeaseList");
    ArrayNode items = page.putArray("items");
    for (ObjectNode lease :
        new TreeMap<>(leases).tailMap(asked.getOrDefault("continue", "")).values()) {
      if (items.size() == Integer.parseInt(asked.get("limit"))) {
        page.putObject("metadata").put("continue", lease.at("/metadata/name").asText());
        break;
      }
      if (label
          .subList(1, label.size())
          .contains(lease.at("/metadata/labels").path(label.get(0)).asText())) {
        listed.incrementAndGet();
        items.add(lease);
      }
    }
    return new Answer(200, page);
  }

  /** As on the real server, an update without a uid creates a Lease that does not exist. */
  private synchronized Answer write(String method, ObjectNode sent) {
    ObjectNode metadata = sent.withObjectProperty("metadata");
    String name = metadata.get("name").asText();
    if (name.equals(deniedLease) || (forbidsUpdates && method.equals("PUT"))) {
      return failure(403);
    }
    ObjectNode before = leases.get(name);
    boolean isConflict =
        before == null
            ? metadata.has("uid")
            : method.equals("POST")
                || !LeaseFormat.version(before).equals(LeaseFormat.version(sent));
    if (isConflict) {
      return failure(409);
    }
    if (policyDenies.test(sent)) {
      return failure(422);
    }
    admission.accept(sent);
    metadata.put("uid", before == null ? "uid-" + versions : before.at("/metadata/uid").asText());
    if (!sent.equals(before)) {
      metadata.put("resourceVersion", String.valueOf(++versions));
    }
    leases.put(name, sent);
    return new Answer(200, sent);
  }

  synchronized ObjectNode lease(String name) {
    return leases.get(name).deepCopy();
  }

  /** As {@code kubectl apply} of a Lease that does not exist, or of a changed {@link #lease}. */
  void apply(String lease) throws IOException {
    if (write("PUT", (ObjectNode) JSON.readTree(lease)).status() != 200) {
      throw new IOException("conflict");
    }
  }

  synchronized boolean isEmpty() {
    return leases.isEmpty();
  }

  synchronized void delete(String name) {
    leases.remove(name);
  }

  private synchronized Answer delete(String name, String version) {
    if (!leases.containsKey(name)) {
      return failure(404);
    }
    return version.isEmpty() || version.equals(LeaseFormat.version(leases.get(name)))
        ? new Answer(200, leases.remove(name))
        : failure(409);
  }

  Config access() {
    return new ConfigBuilder(Config.empty())
        .withMasterUrl("http://127.0.0.1:" + server.getAddress().getPort())
        .withNamespace("shop")
        .build();
  }

  @Override
  public LeaseBackend connect(LongSupplier clock, LeaseNetwork network) {
    LeaseObjects objects = new LeaseObjects(access(), Duration.ofMinutes(1));
    return new RecordBackend(new DistantRecords(objects, network), clock);
  }

  @Override
  public void restart() {
    int port = server.getAddress().getPort();
    server.stop(0);
    server = listen(port);
  }

  @Override
  public void close() {
    server.stop(0);
    threads.shutdownNow();
  }
}
