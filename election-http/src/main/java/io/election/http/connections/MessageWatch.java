package io.election.http.connections;

import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.impl.Http1xServerConnection;
import org.jspecify.annotations.Nullable;

/**
 * Gives the messages of an upgraded connection the limits of requests, but no timer: the caller
 * bounds the life of the connection. It does nothing in an application, which bounds its HTTP
 * server itself. For the connection's event loop only.
 */
public final class MessageWatch {

  private @Nullable RequestDeadline deadline;
  private @Nullable BufferMeter meter;

  /** Watches the connection of this request. */
  public MessageWatch(HttpServerRequest upgrade) {
    if (upgrade.connection() instanceof Http1xServerConnection connection) {
      deadline = RequestDeadline.of(connection.channel());
      meter = connection.channel().pipeline().get(BufferMeter.class);
    }
  }

  /** A whole message has arrived, and the client waits for the answer. */
  public void received() {
    if (deadline != null) {
      deadline.waitsForClient(false);
    }
  }

  /** The node waits for the client again. */
  public void answered() {
    if (deadline != null && meter != null) {
      deadline.waitsForClient(true);
      meter.answerEnds();
    }
  }

  /** The node has said its last, and the client has the time of a request to close. */
  public void ended() {
    if (deadline != null && meter != null) {
      deadline.answerEnds();
      meter.answerEnds();
    }
  }
}
