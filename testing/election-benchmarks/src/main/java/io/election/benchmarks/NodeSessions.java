package io.election.benchmarks;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.election.api.named.Client;
import io.election.api.named.NamedResponse;
import io.election.client.named.Change;
import io.election.client.named.ClientSession;
import io.election.fixtures.servers.ProcessCluster;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpClient;
import io.vertx.core.http.HttpClientOptions;
import io.vertx.core.http.HttpClientRequest;
import io.vertx.core.http.HttpClientResponse;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.RequestOptions;
import io.vertx.core.http.WebSocketClient;
import io.vertx.core.http.WebSocketClientOptions;
import java.io.IOException;
import java.net.URI;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** Sessions on our nodes. */
@SuppressWarnings("NonAtomicVolatileUpdate") // Only the event loop counts.
final class NodeSessions extends SessionLoad {

  private static final ObjectMapper JSON = new ObjectMapper();

  private final HttpClientOptions options = new HttpClientOptions();
  private final HttpClient http;
  private final WebSocketClient sockets;

  private int leader;
  private long reigns;

  /**
   * @param certificates that the nodes show; null if they have no TLS
   */
  NodeSessions(
      ProcessCluster.Launcher launcher,
      @Nullable NodeCertificates certificates,
      Vertx vertx,
      int sessions,
      int ttlMillis)
      throws IOException {
    super(launcher, vertx, sessions, ttlMillis);
    WebSocketClientOptions streams = new WebSocketClientOptions().setMaxConnections(100_000);
    if (certificates != null) {
      certificates.secure(options);
      certificates.secure(streams);
    }
    http = vertx.createHttpClient(options);
    sockets = vertx.createWebSocketClient(streams);
  }

  /**
   * Stands for the term, which no answer tells: a session goes on in its incarnation after a
   * hand-over.
   *
   * @param node has just renewed a session, so it leads
   */
  long reignOf(int node) {
    if (node != leader) {
      leader = node;
      reigns++;
    }
    return reigns;
  }

  @Override
  Candidate candidate(int number) {
    return new Session(number);
  }

  @Override
  Future<Boolean> leads(int node) {
    return send(node, HttpMethod.GET, "/leader", null, patienceMillis)
        .map(response -> response.statusCode() == 200);
  }

  @Override
  Future<Boolean> follows(int node) {
    return send(node, HttpMethod.GET, "/follower", null, patienceMillis)
        .map(response -> response.statusCode() == 200);
  }

  @Override
  Future<?> move(int leader, int next) {
    return send(
        leader,
        HttpMethod.POST,
        "/election/transfer",
        JSON.createObjectNode().put("to", next),
        30_000);
  }

  Future<HttpClientResponse> send(
      int node, HttpMethod method, String path, @Nullable ObjectNode body, long patienceMillis) {
    RequestOptions target =
        new RequestOptions()
            .setMethod(method)
            .setHost("127.0.0.1")
            .setPort(processes.port(node))
            .setURI(path)
            .setTimeout(patienceMillis);
    return body == null
        ? http.request(target).compose(HttpClientRequest::send)
        : http.request(target.putHeader("Content-Type", "application/json"))
            .compose(request -> request.send(Buffer.buffer(body.toString())));
  }

  @Override
  public String toString() {
    return "Election";
  }

  /**
   * A session that the client library's own class decides for; here is only the way to the node.
   */
  private final class Session extends Candidate {

    private final NodeLine line =
        new NodeLine(
            vertx,
            options,
            sockets,
            ProcessCluster.NODES.stream().map(node -> URI.create(processes.url(node))).toList(),
            patienceMillis);
    private final ClientSession session;
    private long timer = -1;

    private int names;

    /** The first message to a leader lists all that the session leads or wants. */
    private int introduction;

    Session(int number) {
      this.session =
          new ClientSession(UUID.randomUUID(), new Client("client-" + number, ""), ttlMillis);
    }

    @Override
    void attach() {
      turn();
    }

    @Override
    void ask(List<String> names) {
      names.forEach(name -> session.want(name, 0, System.nanoTime()));
      this.names += names.size();
      turn();
    }

    @Override
    void turnTo(int node) {
      // It follows the leader by itself.
    }

    private void turn() {
      ClientSession.Sent sent;
      while ((sent = session.next(System.nanoTime())) != null) {
        send(sent);
      }
      boolean isGranted = false;
      for (Change change : session.takeChanges()) {
        switch (change) {
          case Change.Acquired _ -> {
            leads++;
            isGranted = true;
          }
          case Change.Lost _ -> {
            leads--;
            lost++;
          }
          case Change.Refused refused -> {
            names--;
            // The names of an ended session count until they are cleared away.
            vertx.setTimer(pauseMillis, now -> ask(List.of(refused.name())));
          }
        }
      }
      vertx.cancelTimer(timer);
      long wakeUp = session.wakeUpAtNanos();
      if (wakeUp != Long.MAX_VALUE) {
        long millis = (wakeUp - System.nanoTime()) / 1_000_000 + 1;
        timer = vertx.setTimer(Math.max(1, millis), now -> turn());
      }
      if (isGranted) {
        askForMore();
      }
    }

    private void send(ClientSession.Sent sent) {
      line.ask(sent.request(), isHurried)
          .onComplete(
              reply -> {
                if (reply.failed()) {
                  session.failed(sent, System.nanoTime());
                } else {
                  count(reply.result());
                  session.answered(sent, reply.result().response(), System.nanoTime());
                }
                turn();
              });
    }

    private void count(NodeLine.Reply reply) {
      if (reply.response() instanceof NamedResponse.Attached) {
        introduction = names;
      } else if (reply.response() instanceof NamedResponse.KeptAlive keptAlive) {
        keepAlives++;
        if (keptAlive.applied() >= introduction) {
          term = reignOf(processes.nodeAt(reply.url().getPort()));
        }
      }
    }

    @Override
    void close() {
      vertx.cancelTimer(timer);
      line.close();
    }
  }
}
