package io.election.http.named;

import io.election.api.named.NamedRequest.KeepAlive;
import io.election.api.named.NamedRequestHandler;
import io.election.api.named.NamedResponse;
import io.election.api.named.NamedResponse.KeptAlive;
import io.election.http.connections.MessageWatch;
import io.election.http.json.Json;
import io.election.http.json.Problem;
import io.election.http.json.UnreadableMessageException;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.smallrye.mutiny.Uni;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.HttpVersion;
import io.vertx.core.http.ServerWebSocket;
import io.vertx.core.http.WebSocketFrame;
import io.vertx.core.http.impl.Http1xServerConnection;
import io.vertx.ext.web.RoutingContext;
import jakarta.ws.rs.core.Response;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Arrays;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.eclipse.microprofile.config.Config;
import org.jspecify.annotations.Nullable;

/**
 * The WebSocket of one session (rule K12). It takes keep-alives without operations, one at a time,
 * and ends at anything else and at any refusal. The client then sends a request, so names and
 * errors are handled in one place. All of it runs on the connection's event loop.
 */
public final class SessionStream {

  /** Only the handshake checks the login, so a revoked one goes on renewing for at most so long. */
  private static final Duration LIFETIME = Duration.ofMinutes(1);

  private static final int LONGEST_MESSAGE_BYTES = 1024;
  private static final long LONG_WAIT_MILLIS = 500;
  private static final long BATCH_NANOS = 10_000_000;
  private static final int FINAL_TEXT_FRAME = 0x81;
  private static final int LONGEST_SHORT_FRAME_BYTES = 125;
  private static final short NORMAL_CLOSURE = 1000;
  private static final short POLICY_VIOLATION = 1008;

  /** An extension could inflate a short frame beyond every budget. */
  private static final Problem NO_WEB_SOCKET =
      new Problem(400, "this path takes only the handshake of a WebSocket without extensions");

  private static final String SHUTDOWN_TIMEOUT = "quarkus.shutdown.timeout";

  /** Quarkus counts a handshake as a request in progress, even after its connection is closed. */
  private static final Problem DELAYS_SHUTDOWN =
      new Problem(400, "this node sets " + SHUTDOWN_TIMEOUT + ", so send keep-alives as requests");

  private final ServerWebSocket socket;
  private final Channel channel;
  private final MessageWatch watch;
  private final NamedRequestHandler handler;
  private final Supplier<String> membersVersion;
  private final String principal;
  private final UUID session;
  private boolean isAnswering;
  private boolean hasEnded;

  // A session at rest repeats one keep-alive and gets one answer, so neither needs JSON again.
  private byte @Nullable [] lastText;
  private @Nullable KeepAlive lastKeepAlive;
  private @Nullable Answer lastAnswer;

  @SuppressWarnings("ArrayRecordComponent") // It is never compared.
  private record Answer(KeptAlive content, String members, byte[] frame) {}

  private SessionStream(
      ServerWebSocket socket,
      Channel channel,
      MessageWatch watch,
      NamedRequestHandler handler,
      Supplier<String> membersVersion,
      String principal,
      UUID session) {
    this.socket = socket;
    this.channel = channel;
    this.watch = watch;
    this.handler = handler;
    this.membersVersion = membersVersion;
    this.principal = principal;
    this.session = session;
  }

  /**
   * Upgrades a request that has passed the guard.
   *
   * @return completes with a refusal, or with null after the handshake
   */
  public static Uni<Response> open(
      RoutingContext context,
      NamedRequestHandler handler,
      Supplier<String> membersVersion,
      String principal,
      UUID session,
      Config config) {
    HttpServerRequest request = context.request();
    if (request.version() != HttpVersion.HTTP_1_1
        || !(request.connection() instanceof Http1xServerConnection connection)
        || !"websocket".equalsIgnoreCase(request.getHeader(HttpHeaders.UPGRADE))
        || !request.headers().contains("Sec-WebSocket-Key")
        || request.headers().contains("Sec-WebSocket-Extensions")) {
      return Uni.createFrom().item(NO_WEB_SOCKET.toResponse());
    }
    if (config.getOptionalValue(SHUTDOWN_TIMEOUT, String.class).isPresent()) {
      return Uni.createFrom().item(DELAYS_SHUTDOWN.toResponse());
    }
    MessageWatch watch = new MessageWatch(request);
    return Uni.createFrom()
        .emitter(
            done ->
                request
                    .toWebSocket()
                    .onComplete(
                        socket -> {
                          new SessionStream(
                                  socket,
                                  connection.channel(),
                                  watch,
                                  handler,
                                  membersVersion,
                                  principal,
                                  session)
                              .start(context.vertx());
                          done.complete(null);
                        },
                        failure -> done.complete(NO_WEB_SOCKET.toResponse())));
  }

  private void start(Vertx vertx) {
    long timer =
        vertx.setTimer(LIFETIME.toMillis(), fired -> end(NORMAL_CLOSURE, "open another stream"));
    socket.closeHandler(
        closed -> {
          hasEnded = true;
          vertx.cancelTimer(timer);
        });
    socket.exceptionHandler(failure -> end(POLICY_VIOLATION, "the frame is unreadable"));
    socket.frameHandler(this::receive);
    watch.answered();
  }

  private void receive(WebSocketFrame frame) {
    if (hasEnded || frame.isClose()) {
      return;
    }
    KeepAlive keepAlive = isAnswering || socket.writeQueueFull() ? null : read(frame);
    if (keepAlive == null) {
      end(POLICY_VIOLATION, "send one keep-alive without operations, and read its answer");
      return;
    }
    isAnswering = true;
    watch.received();
    askSoon(keepAlive, lastAnswer != null && keepAlive.waitMillis() >= LONG_WAIT_MILLIS);
  }

  /**
   * The thread that decides wakes once for many keep-alives: for all that the loop reads in one
   * round, and for those of sessions at rest that arrive within a few milliseconds.
   */
  @SuppressWarnings("FutureReturnValueIgnored") // The task reports its own outcome.
  private void askSoon(KeepAlive keepAlive, boolean isAtRest) {
    if (isAtRest) {
      long delayNanos = BATCH_NANOS - Math.floorMod(System.nanoTime(), BATCH_NANOS);
      channel.eventLoop().schedule(() -> ask(keepAlive), delayNanos, TimeUnit.NANOSECONDS);
    } else {
      channel.eventLoop().execute(() -> ask(keepAlive));
    }
  }

  private void ask(KeepAlive keepAlive) {
    // The thread that decides elections writes no JSON.
    handler
        .handle(principal, keepAlive)
        .whenComplete((response, failure) -> channel.eventLoop().execute(() -> answer(response)));
  }

  private @Nullable KeepAlive read(WebSocketFrame frame) {
    if (!frame.isText() || !frame.isFinal()) {
      return null;
    }
    byte[] text = frame.binaryData().getBytes();
    if (!Arrays.equals(text, lastText)) {
      lastKeepAlive = read(text);
      lastText = lastKeepAlive == null ? null : text;
    }
    return lastKeepAlive;
  }

  private @Nullable KeepAlive read(byte[] text) {
    try {
      KeepAlive keepAlive =
          RequestReader.keepAlive(session, Json.read(text, LONGEST_MESSAGE_BYTES));
      return keepAlive.operations().isEmpty() ? keepAlive : null;
    } catch (UnreadableMessageException unreadable) {
      return null;
    }
  }

  private void answer(@Nullable NamedResponse response) {
    isAnswering = false;
    if (!(response instanceof KeptAlive keptAlive)) {
      end(NORMAL_CLOSURE, "refused; send it as a request to learn why");
    } else if (!hasEnded) {
      write(keptAlive);
      watch.answered();
    }
  }

  /** K9: the version of the members spares the client a request for their list. */
  @SuppressWarnings("FutureReturnValueIgnored") // A failure reaches the exception handler.
  private void write(KeptAlive content) {
    String members = membersVersion.get();
    Answer last = lastAnswer;
    if (last != null && last.content().equals(content) && last.members().equals(members)) {
      channel.writeAndFlush(Unpooled.wrappedBuffer(last.frame()), channel.voidPromise());
      return;
    }
    byte[] json = Json.write(AnswerWriter.keptAlive(content).put("members", members));
    socket.writeTextMessage(new String(json, StandardCharsets.UTF_8));
    lastAnswer =
        content.events().isEmpty() && json.length <= LONGEST_SHORT_FRAME_BYTES
            ? new Answer(content, members, frame(json))
            : null;
  }

  /** RFC 6455 §5.2. */
  private static byte[] frame(byte[] text) {
    return ByteBuffer.allocate(2 + text.length)
        .put((byte) FINAL_TEXT_FRAME)
        .put((byte) text.length)
        .put(text)
        .array();
  }

  private void end(short status, String reason) {
    if (!hasEnded) {
      hasEnded = true;
      socket.close(status, reason);
      watch.ended();
    }
  }
}
