package io.election.engines;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;

/** Answers like a leader that grants the name {@code billing} to the first wish of any session. */
final class CannedNode implements AutoCloseable {

  private static final String STATUS = "{'nodeId':1,'role':'LEADER','term':1,'isLeader':true}";
  private static final String ELECTION =
      "{'name':'billing','state':'HELD','token':'4294967297','holder':{'name':'a'}}";
  private static final String GRANT =
      "{'op':1,'event':1,'events':[{'event':'GRANTED','name':'billing','wish':1,"
          + "'token':'4294967297','ticket':'t'}]}";

  private final HttpServer server;

  CannedNode() throws IOException {
    server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.createContext("/", CannedNode::answer);
    server.start();
  }

  String url() {
    return "http://localhost:" + server.getAddress().getPort();
  }

  private static void answer(HttpExchange exchange) throws IOException {
    String path = exchange.getRequestURI().getPath();
    String request = new String(exchange.getRequestBody().readAllBytes(), UTF_8);
    String text =
        switch (path.replaceFirst("/named/v1/sessions/[^/]*", "")) {
          case "/election" -> STATUS;
          case "/election/events" -> "event: leader-changed\ndata: {'term':1}\n\n";
          case "/elections/billing" -> ELECTION;
          case "/elections/events" -> "event: election-changed\ndata: " + ELECTION + "\n\n";
          case "/attach" -> "{'incarnation':'4294967297','leaseMs':60000,'inheritingMs':0}";
          case "/keep-alive" -> request.contains("WISH") ? GRANT : "{'op':0,'event':1,'events':[]}";
          default -> "{}";
        };
    byte[] body = text.replace('\'', '"').getBytes(UTF_8);
    exchange
        .getResponseHeaders()
        .set("Content-Type", path.endsWith("/events") ? "text/event-stream" : "application/json");
    exchange.sendResponseHeaders(200, body.length);
    try (exchange) {
      exchange.getResponseBody().write(body);
    }
  }

  @Override
  public void close() {
    server.stop(0);
  }
}
