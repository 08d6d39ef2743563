package io.election.transport.rest.client;

import io.election.api.Member;
import io.election.api.internal.HostAddress;
import io.election.api.transport.TransportSettings;
import io.election.http.access.Endpoints;
import io.election.transport.rest.security.RequestSignature;
import io.quarkus.tls.TlsConfiguration;
import io.quarkus.tls.runtime.config.TlsConfigUtils;
import io.smallrye.mutiny.Uni;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpClient;
import io.vertx.core.http.HttpClientOptions;
import io.vertx.core.http.HttpClientRequest;
import io.vertx.core.http.HttpClientResponse;
import io.vertx.core.http.HttpConnection;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpVersion;
import io.vertx.core.http.PoolOptions;
import io.vertx.core.http.RequestOptions;
import io.vertx.core.impl.VertxInternal;
import io.vertx.core.net.SocketAddress;
import jakarta.ws.rs.core.MediaType;
import java.net.InetAddress;
import java.net.URI;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * The connections to one peer. It is reached directly, whatever proxy the JVM is told to use.
 *
 * <p>A connection outlives a call that fails on time (rule M6). Otherwise a distant peer would
 * never be heard, because each call would spend its timeout on a new handshake.
 */
final class PeerClient implements AutoCloseable {

  /** A vote, a pre-vote and a hand-over may be under way beside the heartbeats. */
  private static final int CONNECTIONS_BESIDE_HEARTBEATS = 3;

  /**
   * Longer than followers are silent to each other, and shorter than a node waits for a request.
   */
  private static final int UNUSED_SECONDS = 45;

  /** A new or busy peer can need longer for a TLS handshake than for a call (rules M6, N31). */
  private static final long SHORTEST_HANDSHAKE_MILLIS = 3_000;

  /** A connection is silent when its request has been unanswered for so many timeouts. */
  private static final int TIMEOUTS_UNTIL_SILENT = 2;

  /** A call waits so many quarters of its timeout for a look-up if it has another address. */
  private static final int QUARTERS_FOR_A_LOOKUP = 1;

  /** Otherwise it fails just before its timeout, which would hide the cause. */
  private static final int QUARTERS_FOR_THE_FIRST_LOOKUP = 3;

  private final Vertx vertx;
  private final Member peer;
  private final HostAddress host;
  private final LongSupplier lookUpClock;
  private final long timeoutMillis;
  private final long silenceNanos;
  private final Executor eventLoop;
  private final HttpClient http;

  /** Where the peer has answered; null once a call has failed or a connection has closed. */
  private volatile @Nullable SocketAddress answeredAt;

  /** The address that was chosen last; null if the peer has no host name. */
  private volatile HostAddress.@Nullable Found chosenLast;

  /**
   * What a peer answers, an error too.
   *
   * @param type the content type; null if it says none
   * @param signature null if the answer has none
   */
  record Answer(int status, @Nullable String type, @Nullable String signature, byte[] body) {}

  /**
   * @param vertx has one event loop, on which the peer is called
   * @param host see {@link #hostOf}
   * @param lookUpClock spaces the look-ups that notice a move, in nanoseconds
   * @param tls how TLS is spoken to the peer; empty for plain HTTP
   * @throws IllegalArgumentException if the peer's host cannot stand in a URL
   */
  PeerClient(
      Vertx vertx,
      Member peer,
      HostAddress host,
      LongSupplier lookUpClock,
      TransportSettings settings,
      Optional<TlsConfiguration> tls) {
    this.vertx = vertx;
    this.peer = peer;
    this.host = host;
    this.lookUpClock = lookUpClock;
    silenceNanos = TIMEOUTS_UNTIL_SILENT * settings.rpcTimeout().toNanos();
    eventLoop = task -> runOn(vertx, task);
    timeoutMillis = Math.max(1, settings.rpcTimeout().toMillis());
    long handshakeMillis = Math.max(timeoutMillis, SHORTEST_HANDSHAKE_MILLIS);
    URI address = address(peer, tls.isPresent());
    HttpClientOptions options =
        new HttpClientOptions()
            .setKeepAliveTimeout(UNUSED_SECONDS)
            // A call that is given up does not end this, so each round would leave one behind.
            .setConnectTimeout((int) Math.min(timeoutMillis, Integer.MAX_VALUE))
            .setDefaultHost(address.getHost())
            .setDefaultPort(address.getPort())
            .setSsl(tls.isPresent());
    tls.ifPresent(configuration -> TlsConfigUtils.configure(options, configuration));
    // These come last, because the TLS configuration sets them too.
    options
        .setSslHandshakeTimeout(handshakeMillis)
        .setSslHandshakeTimeoutUnit(TimeUnit.MILLISECONDS)
        // N31: the hello then differs in length from a client's, and waits in another line.
        .setUseAlpn(tls.isPresent())
        .setAlpnVersions(List.of(HttpVersion.HTTP_1_1));
    // A silent peer keeps each connection for so long, and further calls must still find room.
    int timeouts =
        TIMEOUTS_UNTIL_SILENT + (tls.isPresent() ? (int) (handshakeMillis / timeoutMillis) : 0);
    PoolOptions pool =
        new PoolOptions()
            .setHttp1MaxSize(timeouts * CallSpacing.MOST_CALLS + CONNECTIONS_BESIDE_HEARTBEATS)
            // A call that finds no connection free fails at once: queueing sends it out of turn.
            .setMaxWaitQueueSize(0);
    http =
        vertx
            .httpClientBuilder()
            .with(options)
            .with(pool)
            // Vert.x would log a broken connection on the event loop (rule S3). Its call fails.
            .withConnectHandler(
                connection ->
                    connection
                        .exceptionHandler(broken -> {})
                        .closeHandler(closed -> answeredAt = null))
            .build();
  }

  /** Looks a host up as Vert.x does. That can block, so it never runs on the caller's thread. */
  static HostAddress hostOf(Vertx vertx, Member peer) {
    return new HostAddress(
        peer.host(),
        () -> {
          Promise<InetAddress> address = Promise.promise();
          vertx.runOnContext(now -> ((VertxInternal) vertx).resolveAddress(peer.host(), address));
          return address.future().toCompletionStage().toCompletableFuture();
        });
  }

  /**
   * The loop ends some time after the transport was closed; a call still has to learn why it
   * failed.
   */
  private static void runOn(Vertx vertx, Runnable task) {
    try {
      vertx.runOnContext(now -> task.run());
    } catch (RejectedExecutionException ended) {
      task.run();
    }
  }

  /**
   * Where all endpoints of a peer stand: members run the same application, so it is as here.
   *
   * @throws IllegalArgumentException if the peer's host cannot stand in a URL
   */
  static URI address(Member peer, boolean tls) {
    URI address =
        URI.create((tls ? "https" : "http") + "://" + peer.address() + Endpoints.prefix());
    if (address.getHost() == null) {
      throw new IllegalArgumentException(
          String.format(
              Locale.ROOT,
              "node %d: \"%s\" is not a host name; use letters, digits, '-' and '.'",
              peer.id(),
              peer.host()));
    }
    return address;
  }

  /** Asks for nothing and changes nothing. */
  Uni<Answer> options(String path, CompletionStage<?> result) {
    return call(HttpMethod.OPTIONS, path, null, Buffer.buffer(), result);
  }

  /**
   * @param path from the root of the server
   * @param result when it fails, the request is given up
   */
  Uni<Answer> post(
      String path, @Nullable String signature, byte[] body, CompletionStage<?> result) {
    return call(HttpMethod.POST, path, signature, Buffer.buffer(body), result);
  }

  private Uni<Answer> call(
      HttpMethod method,
      String path,
      @Nullable String signature,
      Buffer body,
      CompletionStage<?> result) {
    RequestOptions request = new RequestOptions().setMethod(method).setURI(path);
    return Uni.createFrom()
        .completionStage(
            () ->
                withServer(request, result)
                    .compose(chosen -> exchange(chosen, signature, body, result))
                    .onSuccess(answer -> answeredAt = hasMoved(answer) ? null : request.getServer())
                    .toCompletionStage())
        // A moment later the connection is free for the next call.
        .emitOn(eventLoop);
  }

  /** M7: a stranger at a former address answers too, and would keep this node there for good. */
  private boolean hasMoved(Answer answer) {
    HostAddress.Found found = chosenLast;
    return found != null
        && (!found.isCurrent() || answer.status() >= 400)
        && host.hasLeft(found.address(), lookUpClock.getAsLong());
  }

  /** M7: chooses the IP address. The host name stays in the request and in TLS. */
  private Future<RequestOptions> withServer(RequestOptions request, CompletionStage<?> result) {
    if (!HostAddress.needsDns(peer.host())) {
      return Future.succeededFuture(request);
    }
    SocketAddress known = answeredAt;
    result.exceptionally(
        failure -> {
          answeredAt = null;
          return null;
        });
    request.setHost(peer.host()).setPort(peer.port());
    if (known != null) {
      return Future.succeededFuture(request.setServer(known));
    }
    CompletableFuture<HostAddress.Found> lookup = host.lookUp();
    if (!lookup.isDone()) {
      int quarters = host.isKnown() ? QUARTERS_FOR_A_LOOKUP : QUARTERS_FOR_THE_FIRST_LOOKUP;
      vertx.setTimer(
          Math.max(1, timeoutMillis * quarters / 4), timer -> host.stopWaitingFor(lookup));
    }
    return Future.fromCompletionStage(lookup)
        .map(
            found -> {
              chosenLast = found;
              return found.address().getHostAddress();
            })
        .map(address -> request.setServer(SocketAddress.inetSocketAddress(peer.port(), address)));
  }

  /**
   * Only the client's own future runs its next step on the event loop. On the caller's thread, that
   * step could ask for the body after it has passed, and would then wait for ever.
   */
  private Future<Answer> exchange(
      RequestOptions request, @Nullable String signature, Buffer body, CompletionStage<?> result) {
    return http.request(request).compose(opened -> send(opened, signature, body, result));
  }

  private Future<Answer> send(
      HttpClientRequest request,
      @Nullable String signature,
      Buffer body,
      CompletionStage<?> result) {
    if (result.toCompletableFuture().isDone()) {
      // The connection came too late, and serves the next call. Vert.x would log the reset.
      request.exceptionHandler(reset -> {}).reset();
      return Future.failedFuture("the call was given up");
    }
    request.putHeader(HttpHeaders.CONTENT_TYPE, MediaType.APPLICATION_JSON);
    if (signature != null) {
      request.putHeader(RequestSignature.HEADER, signature);
    }
    long silentAtNanos = System.nanoTime() + silenceNanos;
    Future<Answer> answer = request.send(body).compose(PeerClient::read);
    result.exceptionallyAsync(
        failure -> {
          closeUnlessAnswered(request.connection(), answer, silentAtNanos);
          return null;
        },
        eventLoop);
    return answer;
  }

  private void closeUnlessAnswered(HttpConnection connection, Future<?> answer, long atNanos) {
    vertx.setTimer(
        Math.max(1, TimeUnit.NANOSECONDS.toMillis(atNanos - System.nanoTime())),
        timer -> {
          if (!answer.isComplete()) {
            // No reset: one in the backlog of a starting peer fails its accept under Wine.
            connection.close();
          }
        });
  }

  private static Future<Answer> read(HttpClientResponse response) {
    return response
        .body()
        .map(
            body ->
                new Answer(
                    response.statusCode(),
                    response.getHeader(HttpHeaders.CONTENT_TYPE),
                    response.getHeader(RequestSignature.HEADER),
                    body.getBytes()));
  }

  /** Calls that are under way fail. */
  @Override
  public void close() {
    http.close();
  }
}
