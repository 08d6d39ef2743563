package io.election.engines;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.HashMap;
import java.util.Map;

/** As much of Kubernetes' API as one client needs to keep Leases in the namespace {@code shop}. */
final class LeaseApi implements AutoCloseable {

  static final String LEASES = "/apis/coordination.k8s.io/v1/namespaces/shop/leases";

  private final ObjectMapper json = new ObjectMapper();
  private final Map<String, ObjectNode> leases = new HashMap<>();
  private final HttpServer server =
      HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
  private long versions;

  LeaseApi() throws IOException {
    server.createContext(LEASES, this::handle);
    server.start();
  }

  String address() {
    return "http://127.0.0.1:" + server.getAddress().getPort();
  }

  private synchronized void handle(HttpExchange exchange) throws IOException {
    String name = exchange.getRequestURI().getPath().substring(LEASES.length()).replace("/", "");
    if (!exchange.getRequestMethod().equals("GET")) {
      ObjectNode written = json.readValue(exchange.getRequestBody(), ObjectNode.class);
      name = written.at("/metadata/name").asText();
      written.withObject("/metadata").put("resourceVersion", String.valueOf(++versions));
      leases.put(name, written);
    }
    ObjectNode lease =
        name.isEmpty() ? list(exchange.getRequestURI().getQuery()) : leases.get(name);
    ObjectNode missing =
        json.createObjectNode().put("kind", "Status").put("reason", "NotFound").put("code", 404);
    byte[] body = json.writeValueAsBytes(lease == null ? missing : lease);
    exchange.getResponseHeaders().set("Content-Type", "application/json");
    exchange.sendResponseHeaders(lease == null ? 404 : 200, body.length);
    exchange.getResponseBody().write(body);
    exchange.close();
  }

  /** Lists the Leases that have a label which the query names, whatever its value. */
  private ObjectNode list(String query) {
    ObjectNode list = json.createObjectNode().put("kind", "LeaseList");
    list.putArray("items")
        .addAll(
            leases.values().stream()
                .filter(
                    lease ->
                        lease.at("/metadata/labels").properties().stream()
                            .anyMatch(label -> query.contains("labelSelector=" + label.getKey())))
                .toList());
    return list;
  }

  @Override
  public void close() {
    server.stop(0);
  }
}
