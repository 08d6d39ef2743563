package io.election.http.events;

import io.election.http.json.Problem;
import io.quarkus.vertx.http.runtime.security.QuarkusHttpUser;
import io.smallrye.mutiny.Uni;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpHeaders;
import io.vertx.ext.web.RoutingContext;
import jakarta.ws.rs.core.Response;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;

/** The open streams of one kind, and how many of them there may be. Safe for use by any thread. */
final class OpenStreams {

  private final int most;
  private final int mostOfOne;
  private final Problem full;
  private final Map<EventStream, String> clients = new ConcurrentHashMap<>();

  /**
   * @param most how many there may be
   * @param mostOfOne how many of them one client may have, so that others find a place
   */
  OpenStreams(int most, int mostOfOne) {
    this(
        most,
        mostOfOne,
        new Problem(
            503, "this node serves at most " + most + " streams at once; ask another node"));
  }

  private OpenStreams(int most, int mostOfOne, Problem full) {
    this.most = most;
    this.mostOfOne = mostOfOne;
    this.full = full;
  }

  /** Returns places for answers that only the leader gives, so that no other node would help. */
  static OpenStreams limitedByHeap(int most, String kind) {
    String detail = "there are " + most + " " + kind + " open, the limit for this node's heap";
    return new OpenStreams(most, most, new Problem(429, detail));
  }

  /**
   * Begins to answer a request, on its event loop, or refuses it if there are too many already.
   *
   * @param opened called before this returns, unless it is refused
   * @param closed called when the stream is over
   * @return completes with a refusal, or when the stream is over
   */
  Uni<Response> open(
      RoutingContext request, Consumer<EventStream> opened, Consumer<EventStream> closed) {
    // Where nobody is counted apart, ten thousand names are not kept either.
    String client = mostOfOne < most ? clientOf(request) : "";
    EventStream stream = new EventStream(request);
    synchronized (this) {
      if (clients.size() >= most) {
        return Uni.createFrom().item(full.toResponse());
      }
      if (mostOfOne < most
          && clients.values().stream().filter(client::equals).count() >= mostOfOne) {
        return refuse("a client may have at most %d open streams; close one first", mostOfOne);
      }
      clients.put(stream, client);
    }
    return Uni.createFrom()
        .emitter(
            end -> {
              stream.begin(
                  EventStream.HEADERS,
                  () -> {
                    clients.remove(stream);
                    closed.accept(stream);
                    end.complete(null);
                  });
              opened.accept(stream);
            });
  }

  private static Uni<Response> refuse(String detail, int most) {
    return Uni.createFrom()
        .item(new Problem(503, String.format(Locale.ROOT, detail, most)).toResponse());
  }

  /**
   * Who has logged in, or else what a program calls itself at its address: whatever else runs on
   * one machine has places of its own.
   */
  private static String clientOf(RoutingContext request) {
    return request.user() instanceof QuarkusHttpUser user
            && !user.getSecurityIdentity().isAnonymous()
        ? "user " + user.getSecurityIdentity().getPrincipal().getName()
        : request.request().remoteAddress().hostAddress()
            + " "
            + request.request().getHeader(HttpHeaders.USER_AGENT);
  }

  /** Sends this to each of them. */
  void post(Buffer bytes) {
    clients.keySet().forEach(stream -> stream.post(bytes));
  }

  /** Ends all of them. */
  void finish() {
    clients.keySet().forEach(EventStream::finish);
  }
}
