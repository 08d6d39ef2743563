package io.election.transport.rest.client;

import io.election.api.internal.PemTls;
import io.election.http.access.Caller;
import io.election.http.connections.RequestWatch;
import io.election.http.json.Problem;
import io.election.transport.stream.StreamTransport;
import io.election.transport.stream.StreamUpgrade;
import io.netty.channel.Channel;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.impl.Http1xServerConnection;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.RoutingContext;
import jakarta.enterprise.event.Observes;
import jakarta.inject.Singleton;
import org.jspecify.annotations.Nullable;

/**
 * Hands an upgraded connection from the HTTP server to the stream transport. The route precedes the
 * application's filters and logins, since members prove themselves in the handshake.
 */
@Singleton
class StreamRoute {

  /** Only {@link RequestWatch} comes earlier. */
  private static final int ORDER = Integer.MIN_VALUE + 1;

  private final PeerLoop peers = new PeerLoop();
  private volatile @Nullable StreamTransport transport;
  private volatile String prefix = "";
  private volatile boolean isLocalOnly;

  void install(@Observes Router router) {
    router.route().order(ORDER).handler(this::route);
  }

  /**
   * Without a transport, the request for an upgrade gets the 404 that older nodes answer.
   *
   * @param prefix precedes the paths of the node's endpoints
   * @param isLocalOnly whether callers are trusted only because they are on this machine
   */
  void serve(@Nullable StreamTransport opened, String prefix, boolean isLocalOnly) {
    this.isLocalOnly = isLocalOnly;
    this.prefix = prefix;
    transport = opened;
  }

  private void route(RoutingContext context) {
    HttpServerRequest request = context.request();
    StreamTransport stream = transport;
    if (stream != null
        && StreamTransport.PROTOCOL.equalsIgnoreCase(request.getHeader(HttpHeaders.UPGRADE))
        && request.method().equals(HttpMethod.GET)
        && isOwnPath(request.path())
        && request.connection() instanceof Http1xServerConnection connection) {
      Caller caller = new Caller(request);
      if (caller.isBrowser()) {
        refuse(context, "this endpoint is for members and refuses browsers");
      } else if (isLocalOnly && !caller.isLocal()) {
        refuse(context, "a member needs a shared secret or a certificate to come through a proxy");
      } else {
        upgrade(context, stream, connection.channel());
      }
    } else {
      context.next();
    }
  }

  private static void refuse(RoutingContext context, String cause) {
    context.request().resume();
    context.response().putHeader(StreamTransport.HEADER, "refused " + cause);
    new Problem(403, cause).end(context);
  }

  /**
   * A proxy may publish the application's other paths, so none of them may lead here. A member in
   * plain Java calls without the prefix.
   */
  private boolean isOwnPath(String path) {
    return path.equals(prefix + StreamTransport.PATH) || path.equals(StreamTransport.PATH);
  }

  /**
   * Ends the response and then takes the channel. With {@code toNetSocket} the request would never
   * end, and a graceful shutdown of Quarkus would wait for it.
   */
  private void upgrade(RoutingContext context, StreamTransport stream, Channel channel) {
    HttpServerRequest request = context.request().resume();
    StreamUpgrade upgrade =
        stream.negotiate(
            request.getHeader(StreamTransport.HEADER),
            request.remoteAddress().hostAddress(),
            PemTls.peerCertificate(request.sslSession()));
    context.response().putHeader(StreamTransport.HEADER, upgrade.header());
    if (!upgrade.isAccepted()) {
      new Problem(upgrade.status(), upgrade.refusal()).end(context);
      return;
    }
    context
        .response()
        .setStatusCode(upgrade.status())
        .putHeader(HttpHeaders.CONNECTION, HttpHeaders.UPGRADE)
        .putHeader("Upgrade", StreamTransport.PROTOCOL)
        .end();
    RequestWatch.release(channel);
    peers.adopt(channel, () -> ChannelWire.attach(channel, upgrade));
  }
}
