package io.election.http.events;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.election.http.json.Json;
import io.vertx.core.Context;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpConnection;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpServerResponse;
import io.vertx.core.http.impl.Http1xServerConnection;
import io.vertx.ext.web.RoutingContext;
import java.util.Map;

/**
 * One open answer of server-sent events. To be used on the event loop of its connection, but for
 * {@link #post} and {@link #finish}.
 *
 * <p>What a reader does not take fast enough waits in memory, but only so much of it: then the
 * connection is closed, and the reader may come back and see the present state.
 */
final class EventStream {

  /** The buffers of the operating system, which come first, hold about ten times as much. */
  static final int MOST_UNSENT = 16;

  private static final long PART_MILLIS = 60_000;

  /** The headers that such an answer has. */
  static final Map<String, String> HEADERS =
      Map.of(
          "Content-Type",
          "text/event-stream",
          "Cache-Control",
          "no-store",
          // A reverse proxy that collects an answer before it passes it on would hold events up.
          "X-Accel-Buffering",
          "no");

  /** A comment: whoever reads passes it over, whoever writes learns that the reader is there. */
  static final Buffer COMMENT = Buffer.buffer(":\n\n");

  private final RoutingContext request;
  private final HttpConnection connection;
  private final HttpServerResponse response;
  private final Context context;
  private int unsent;
  private boolean closed;

  /** An answer to this request, which {@link #begin} begins. */
  EventStream(RoutingContext request) {
    this.request = request;
    connection = request.request().connection();
    response = request.response();
    context = Vertx.currentContext();
  }

  /**
   * Begins to answer.
   *
   * @param headers {@link #HEADERS}, unless the answer is something other than events
   * @param whenClosed called on the event loop when the stream is over, whoever ended it
   */
  void begin(Map<String, String> headers, Runnable whenClosed) {
    // A reader that breaks off is its own affair and no line in the log.
    connection.exceptionHandler(broken -> {});
    headers.forEach(response::putHeader);
    response.setChunked(true);
    request.addEndHandler(
        ended -> {
          closed = true;
          whenClosed.run();
        });
    read();
  }

  /**
   * Throws away what comes with the request. Quarkus hands it over paused, and while nobody reads,
   * even an empty body has no end: whoever bounds the time that a client may take to send one would
   * take this client for a slow one.
   */
  private void read() {
    if ("100-continue".equalsIgnoreCase(request.request().getHeader(HttpHeaders.EXPECT))) {
      response.writeContinue();
    }
    request.request().resume();
  }

  /** Writes an event (WHATWG HTML, "Server-sent events"). */
  static Buffer write(EventDocument event) {
    return Buffer.buffer("id: " + event.id() + "\n")
        .appendBuffer(write(event.name(), event.fields()));
  }

  /** The same without an id. Our JSON has no line breaks, so it is one line of data. */
  static Buffer write(String name, ObjectNode data) {
    return Buffer.buffer("event: " + name + "\ndata: ")
        .appendBytes(Json.write(data))
        .appendString("\n\n");
  }

  void send(Buffer bytes) {
    send(bytes, () -> {});
  }

  /**
   * Sends this.
   *
   * @param whenSent called on the event loop when the operating system has taken it
   */
  void send(Buffer bytes, Runnable whenSent) {
    if (closed) {
      return;
    }
    if (unsent == MOST_UNSENT) {
      giveUp();
      return;
    }
    unsent++;
    response
        .write(bytes)
        .onComplete(
            written -> {
              unsent--;
              whenSent.run();
            });
  }

  /**
   * Sends a part of a long answer. A reader that does not take it in time loses its place.
   *
   * @param next called on the event loop when the part is sent and the stream is still open
   */
  void sendPart(Buffer bytes, Runnable next) {
    if (closed) {
      return;
    }
    long timer = context.owner().setTimer(PART_MILLIS, late -> giveUp());
    send(
        bytes,
        () -> {
          context.owner().cancelTimer(timer);
          // Not at once: heartbeats share this loop, and may come between two parts.
          context.runOnContext(
              now -> {
                if (!closed) {
                  next.run();
                }
              });
        });
  }

  /** Gives a reader up that takes nothing, or too slowly. */
  void giveUp() {
    if (!closed) {
      closed = true;
      cutOff();
    }
  }

  /** An orderly end would wait for the reader to take what is unsent. */
  private void cutOff() {
    if (connection instanceof Http1xServerConnection connectionOfItsOwn) {
      connectionOfItsOwn.channelHandlerContext().close();
    } else {
      response.reset();
    }
  }

  /** Sends from any thread. */
  void post(Buffer bytes) {
    context.runOnContext(now -> send(bytes));
  }

  /** Ends the answer, after what was sent. May be called by any thread, twice without harm. */
  void finish() {
    context.runOnContext(
        now -> {
          if (!closed) {
            closed = true;
            response.end();
          }
        });
  }
}
