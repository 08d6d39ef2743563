package io.election.transport.stream;

import io.election.api.ElectionMonitor;
import io.election.api.ElectionStatus.MemberStatus;
import io.election.api.internal.ClusterIdentity;
import io.election.api.internal.OperatedNode;
import io.election.api.json.JsonValue;
import io.election.api.transport.KnownMembers;
import io.election.api.transport.LocalNode;
import io.election.api.transport.TransferToken;
import io.election.api.transport.internal.HostHeader;
import java.net.ProtocolException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * One request to a member's own listener: an upgrade, a crash notification, a status page or an
 * operator's request. Anything else gets a fixed error. There is no keep-alive and no chunked body.
 */
final class HttpExchange implements Wire.Receiver {

  private static final int MOST_BODY_BYTES = 1024;
  private static final Pattern REQUEST_LINE =
      Pattern.compile("([A-Z]{1,10}) (/[^ \t?]*)(?:\\?[^ \t]*)? HTTP/1\\.[01]");
  private static final Pattern LENGTH = Pattern.compile("[0-9]{1,4}");
  private static final Pattern LAST_WORDS =
      Pattern.compile(
          "\\{\"leaderId\":([0-9]{1,10}),\"term\":([0-9]{1,19}),\"number\":\"([^\"\\\\]*)\"[,}].*");

  private static final HttpReply NO_API =
      HttpReply.of(
          404,
          JsonValue.object(
              "detail",
              "this member runs inside an application, and has no HTTP API beyond status, hand-over, pause and members",
              "reason",
              "EMBEDDED"));

  /** A node with both transports changes to this one when it gets this status. */
  private static final HttpReply STREAM_ONLY =
      HttpReply.problem(426, "this member speaks only the transport stream")
          .with("Upgrade", StreamTransport.PROTOCOL);

  private final LocalNode node;
  private final Client client;
  private final HttpHead.Reader reader = new HttpHead.Reader();
  private @Nullable ByteBuffer body;
  private Wire.@Nullable Receiver stream;
  private OperatorPort.@Nullable Request operation;
  private boolean isRead;

  /** The other end of the exchange. */
  interface Client {
    /** Sends the response, and ends the output. May be called by any thread. */
    void reply(ByteBuffer response);

    /** Answers a request that needs an operator's rights. */
    CompletionStage<HttpReply> operate(OperatorPort.Request request, byte[] body);

    /** Decides on an upgrade request with this hello. */
    StreamUpgrade negotiate(@Nullable String hello);

    /** Whether a member is trusted only because it is on this machine. */
    boolean mustBeLocal();

    /** Sends the response to an accepted upgrade, and returns the receiver of the frames. */
    Wire.Receiver switchProtocols(ByteBuffer response, StreamUpgrade upgrade);
  }

  HttpExchange(LocalNode node, Client client) {
    this.node = node;
    this.client = client;
  }

  @Override
  public void received(ByteBuffer bytes) {
    try {
      if (!isRead && body == null) {
        HttpHead head = reader.read(bytes);
        if (head != null) {
          route(head);
        }
      }
      if (!isRead && body != null) {
        readBody(bytes, body);
      }
    } catch (ProtocolException malformed) {
      reply(HttpReply.problem(400, String.valueOf(malformed.getMessage())), true);
    }
    if (stream != null) {
      stream.received(bytes);
    }
  }

  @Override
  public void closed() {
    if (stream != null) {
      stream.closed();
    }
  }

  /** A Quarkus application may put its root path before the paths for peers. */
  private void route(HttpHead head) throws ProtocolException {
    Matcher request = REQUEST_LINE.matcher(head.startLine());
    if (!request.matches()) {
      throw new ProtocolException("the request line is malformed");
    }
    String method = request.group(1);
    String path = request.group(2);
    boolean withBody = !method.equals("HEAD");
    boolean reads =
        StatusPages.PATHS.contains(path) && Set.of("GET", "HEAD", "OPTIONS").contains(method);
    Optional<ElectionMonitor> monitor = node.monitor();
    String otherCluster = refusalOfCluster(head);
    if (otherCluster != null) {
      JsonValue problem =
          JsonValue.object("detail", otherCluster, "reason", ClusterIdentity.REASON);
      reply(HttpReply.of(ClusterIdentity.STATUS, problem), withBody);
    } else if (reads && monitor.isPresent()) {
      reply(read(path, head, monitor.get()), withBody);
    } else if (reads || OperatorPort.ROUTES.matcher(method + " " + path).matches()) {
      operation = new OperatorPort.Request(method, path, head, reads);
      body = ByteBuffer.allocate(contentLength(head));
    } else if (!path.contains("/raft/v1/")) {
      reply(NO_API, withBody);
    } else if (head.isFromBrowser()) {
      reply(HttpReply.problem(403, "this endpoint is for members and refuses browsers"), withBody);
    } else if (method.equals("POST") && path.endsWith("/raft/v1/last-words")) {
      body = ByteBuffer.allocate(contentLength(head));
    } else if (method.equals("GET")
        && path.endsWith(StreamTransport.PATH)
        && head.lists("Upgrade", StreamTransport.PROTOCOL)) {
      upgrade(head);
    } else {
      reply(STREAM_ONLY, withBody);
    }
  }

  private HttpReply read(String path, HttpHead head, ElectionMonitor monitor) {
    return HostHeader.forbidsReading(
            head.header("Host"),
            () -> monitor.status().members().stream().map(MemberStatus::address).toList(),
            () -> node instanceof OperatedNode own && own.isOnLoopback())
        ? HttpReply.problem(403, HostHeader.READING_REFUSED)
        : StatusPages.answer(path, monitor);
  }

  /** K23: returns null unless the client expects another cluster. */
  private @Nullable String refusalOfCluster(HttpHead head) {
    KnownMembers own = node.knownMembers();
    return ClusterIdentity.refusal(
        own.clusterId().orElse(null),
        own.clusterIdentity().orElse(null),
        head.header(ClusterIdentity.ID_HEADER),
        head.header(ClusterIdentity.HEADER));
  }

  private void upgrade(HttpHead head) {
    StreamUpgrade upgrade =
        head.isForwarded() && client.mustBeLocal()
            ? StreamUpgrade.refused(
                403, "a member needs a shared secret or a certificate to come through a proxy")
            : client.negotiate(head.header(StreamTransport.HEADER));
    if (!upgrade.isAccepted()) {
      reply(
          HttpReply.problem(upgrade.status(), upgrade.refusal())
              .with(StreamTransport.HEADER, upgrade.header()),
          true);
      return;
    }
    isRead = true;
    String response =
        "HTTP/1.1 101 Switching Protocols\r\nConnection: upgrade\r\nUpgrade: "
            + StreamTransport.PROTOCOL
            + "\r\n"
            + StreamTransport.HEADER
            + ": "
            + upgrade.header()
            + "\r\n\r\n";
    stream = client.switchProtocols(StandardCharsets.US_ASCII.encode(response), upgrade);
  }

  private static int contentLength(HttpHead head) throws ProtocolException {
    String length = Objects.requireNonNullElse(head.header("Content-Length"), "0");
    if (head.header("Transfer-Encoding") != null
        || !LENGTH.matcher(length).matches()
        || Integer.parseInt(length) > MOST_BODY_BYTES) {
      throw new ProtocolException("Content-Length must be 0 to " + MOST_BODY_BYTES);
    }
    return Integer.parseInt(length);
  }

  private void readBody(ByteBuffer bytes, ByteBuffer json) throws ProtocolException {
    while (json.hasRemaining() && bytes.hasRemaining()) {
      json.put(bytes.get());
    }
    if (json.hasRemaining()) {
      return;
    }
    if (operation != null) {
      isRead = true;
      boolean withBody = !operation.method().equals("HEAD");
      byte[] content = new byte[json.capacity()];
      json.get(0, content);
      client.operate(operation, content).thenAccept(reply -> send(reply, withBody));
      return;
    }
    // The number is the proof, so the sender needs no certificate and no secret (rule H5).
    TransferToken token = lastWords(StandardCharsets.UTF_8.decode(json.flip()).toString());
    isRead = true;
    node.peerRequests()
        .hearLastWords(token)
        .thenAccept(
            stands ->
                client.reply(
                    (stands
                            ? HttpReply.json(200, "{\"accepted\":true}")
                            : HttpReply.problem(409, "this node does not stand for election"))
                        .toBytes(true)));
  }

  private static TransferToken lastWords(String json) throws ProtocolException {
    Matcher fields = LAST_WORDS.matcher(json);
    if (!fields.matches()) {
      throw new ProtocolException("the body is not a crash notification");
    }
    try {
      return new TransferToken(
          Integer.parseInt(fields.group(1)),
          Long.parseLong(fields.group(2)),
          fields.group(3),
          true);
    } catch (IllegalArgumentException outOfBounds) {
      throw new ProtocolException("a value of the crash notification is out of bounds");
    }
  }

  private void reply(HttpReply reply, boolean withBody) {
    isRead = true;
    send(reply, withBody);
  }

  private void send(HttpReply reply, boolean withBody) {
    Optional<String> identity = node.knownMembers().clusterIdentity();
    client.reply(
        identity
            .map(own -> reply.with(ClusterIdentity.HEADER, own))
            .orElse(reply)
            .toBytes(withBody));
  }
}
