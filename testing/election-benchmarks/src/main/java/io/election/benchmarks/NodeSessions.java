package io.election.benchmarks;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.election.api.named.Client;
import io.election.api.named.Hold;
import io.election.api.named.NamedRequest;
import io.election.api.named.NamedRequest.KeepAlive;
import io.election.api.named.NamedResponse;
import io.election.api.named.NamedResponse.Reason;
import io.election.api.named.Operation;
import io.election.api.named.SessionEvent;
import io.election.client.named.Change;
import io.election.client.named.ClientSession;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpClient;
import io.vertx.core.http.HttpClientOptions;
import io.vertx.core.http.HttpClientRequest;
import io.vertx.core.http.HttpClientResponse;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.RequestOptions;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Sessions on our nodes. */
@SuppressWarnings("NonAtomicVolatileUpdate") // Only the event loop counts.
final class NodeSessions extends SessionLoad {

  private static final ObjectMapper JSON = new ObjectMapper();

  private final HttpClient http =
      vertx.createHttpClient(new HttpClientOptions().setMaxPoolSize(10_000));

  private int leader;
  private long reigns;

  NodeSessions(List<String> flags, Vertx vertx, int sessions) throws IOException {
    super(
        Programs.node(
            Programs.JAR,
            Stream.concat(
                    flags.stream(), Stream.of("-XX:SharedArchiveFile=" + Programs.CLASS_ARCHIVE))
                .toList(),
            List.of()),
        vertx,
        sessions);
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
    return send(node, HttpMethod.GET, "/leader", null, PATIENCE_MILLIS)
        .map(response -> response.statusCode() == 200);
  }

  @Override
  Future<Boolean> follows(int node) {
    return send(node, HttpMethod.GET, "/follower", null, PATIENCE_MILLIS)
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
    RequestOptions options =
        new RequestOptions()
            .setMethod(method)
            .setHost("127.0.0.1")
            .setPort(processes.port(node))
            .setURI(path)
            .setTimeout(patienceMillis);
    return body == null
        ? http.request(options).compose(HttpClientRequest::send)
        : http.request(options.putHeader("Content-Type", "application/json"))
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

    private final UUID id = UUID.randomUUID();
    private final ClientSession session;
    private long timer = -1;

    private int names;

    /** The first message to a leader lists all that the session leads or wants. */
    private int introduction;

    Session(int number) {
      this.session = new ClientSession(id, new Client("client-" + number, ""), TTL_MILLIS);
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
        if (change instanceof Change.Acquired) {
          leads++;
          isGranted = true;
        } else if (change instanceof Change.Lost) {
          leads--;
          lost++;
        } else if (change instanceof Change.Refused refused) {
          names--;
          // The names of an ended session count until they are cleared away.
          vertx.setTimer(PAUSE_MILLIS, now -> ask(List.of(refused.name())));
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
      NamedRequest request = sent.request();
      long wait = request instanceof KeepAlive keepAlive && !isHurried ? keepAlive.waitMillis() : 0;
      int asked = node;
      NodeSessions.this
          .send(asked, HttpMethod.POST, path(request), write(request, wait), PATIENCE_MILLIS + wait)
          .compose(response -> response.body().map(body -> read(response.statusCode(), body)))
          .onComplete(
              answer -> {
                if (answer.failed()) {
                  turnFrom(asked);
                  session.failed(sent, System.nanoTime());
                  turn();
                } else {
                  answered(sent, asked, answer.result());
                }
              });
    }

    private void turnFrom(int asked) {
      if (node == asked) {
        node = ProcessCluster.after(asked);
      }
    }

    private JsonNode read(int status, Buffer body) {
      try {
        return ((ObjectNode) JSON.readTree(body.getBytes())).put("httpStatus", status);
      } catch (IOException noJson) {
        throw new IllegalStateException(noJson);
      }
    }

    private void answered(ClientSession.Sent sent, int asked, JsonNode answer) {
      if (answer.path("httpStatus").asInt() == 200) {
        session.answered(sent, response(sent.request(), asked, answer), System.nanoTime());
      } else if (answer.hasNonNull("leaderAddress")) {
        node =
            processes.nodeAt(
                Integer.parseInt(answer.get("leaderAddress").asText().replaceFirst(".*:", "")));
        send(sent);
        return;
      } else {
        Reason reason = Reason.valueOf(answer.path("reason").asText());
        if (reason == Reason.NOT_LEADING) {
          turnFrom(asked);
        }
        session.answered(
            sent, new NamedResponse.Refused(reason, answer.toString(), 0, 0), System.nanoTime());
      }
      turn();
    }

    private NamedResponse response(NamedRequest request, int asked, JsonNode answer) {
      if (request instanceof NamedRequest.Attach) {
        long incarnation = answer.path("incarnation").asLong();
        introduction = names;
        if (names == 0) {
          term = reignOf(asked);
        }
        return new NamedResponse.Attached(
            incarnation, answer.path("leaseMs").asLong(), answer.path("inheritingMs").asLong());
      }
      List<SessionEvent> events = new ArrayList<>();
      for (JsonNode event : answer.path("events")) {
        events.add(event(event));
      }
      keepAlives++;
      if (answer.path("op").asLong() >= introduction) {
        term = reignOf(asked);
      }
      return new NamedResponse.KeptAlive(
          answer.path("op").asLong(), answer.path("event").asLong(), events);
    }

    private SessionEvent event(JsonNode event) {
      String name = event.path("name").asText();
      long token = event.path("token").asLong();
      if (event.path("event").asText().equals("GRANTED")) {
        return new SessionEvent.Granted(
            new Hold(name, event.path("wish").asLong(), token, event.path("ticket").asText()));
      }
      return event.path("event").asText().equals("KEPT")
          ? new SessionEvent.Kept(name, token)
          : new SessionEvent.Lost(name, token);
    }

    private String path(NamedRequest request) {
      return "/named/v1/sessions/"
          + id
          + (request instanceof KeepAlive ? "/keep-alive" : "/attach");
    }

    private ObjectNode write(NamedRequest request, long waitMillis) {
      ObjectNode json = JSON.createObjectNode();
      if (request instanceof NamedRequest.Attach attach) {
        json.put("op", attach.number()).put("ttlMs", attach.ttlMillis());
        json.putObject("client").put("name", attach.client().name());
        return json;
      }
      KeepAlive keepAlive = (KeepAlive) request;
      json.put("incarnation", String.valueOf(keepAlive.incarnation()))
          .put("op", keepAlive.firstOperation())
          .put("ackEvent", keepAlive.acknowledged())
          .put("waitMs", waitMillis);
      for (Operation operation : keepAlive.operations()) {
        write(operation, json.withArray("ops").addObject());
      }
      return json;
    }

    private void write(Operation operation, ObjectNode json) {
      if (operation instanceof Operation.Want want) {
        json.put("op", "WISH").put("wish", want.wish().number()).put("name", want.wish().name());
      } else if (operation instanceof Operation.Reassert reassert) {
        Hold hold = reassert.hold();
        json.put("op", "REASSERT")
            .put("name", hold.name())
            .put("wish", hold.wish())
            .put("token", String.valueOf(hold.token()))
            .put("ticket", hold.ticket());
      } else if (operation instanceof Operation.Release release) {
        json.put("op", "RELEASE")
            .put("name", release.name())
            .put("token", String.valueOf(release.token()));
      } else {
        json.put("op", "WITHDRAW").put("wish", ((Operation.Withdraw) operation).wish());
      }
    }
  }
}
