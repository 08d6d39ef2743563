package io.election.http.events;

import io.election.api.named.NamedResponse.Election;
import io.election.api.named.NamedResponse.Elections;
import io.election.http.connections.ConnectionLimit;
import io.election.http.json.Json;
import io.election.http.named.AnswerWriter;
import io.election.http.named.Inquiry;
import io.smallrye.mutiny.Uni;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpMethod;
import io.vertx.ext.web.RoutingContext;
import jakarta.inject.Singleton;
import jakarta.ws.rs.core.Response;
import java.util.List;
import java.util.Map;

/** Writes a page of named elections in parts, each when the reader has taken the one before. */
@Singleton
public class ElectionLists {

  /** How many elections are written at once. */
  static final int PART = 50;

  private static final Map<String, String> HEADERS =
      Map.of("Content-Type", "application/json", "Cache-Control", "no-store");

  private final OpenStreams open =
      OpenStreams.limitedByHeap(ConnectionLimit.ofThisProcess().lists(), "long lists", HEADERS);

  ElectionLists() {}

  /**
   * Answers a request. To be called on its event loop.
   *
   * @param limit how many elections were asked for
   */
  public Uni<Response> answer(RoutingContext request, Elections page, int limit) {
    if (request.response().closed()) {
      return Uni.createFrom().nullItem();
    }
    if (page.elections().size() <= PART) {
      return Uni.createFrom().item(Inquiry.done(AnswerWriter.elections(page, limit)));
    }
    if (request.request().method().equals(HttpMethod.HEAD)) {
      Response.ResponseBuilder head = Response.ok();
      HEADERS.forEach(head::header);
      return Uni.createFrom().item(head.build());
    }
    return open.open(request, stream -> write(stream, page, limit, 0), closed -> {});
  }

  private static void write(EventStream stream, Elections page, int limit, int from) {
    List<Election> all = page.elections();
    int to = Math.min(all.size(), from + PART);
    Buffer part = Buffer.buffer();
    for (int i = from; i < to; i++) {
      part.appendString(i == 0 ? "{\"elections\":[" : ",")
          .appendBytes(Json.write(AnswerWriter.election(all.get(i))));
    }
    if (to < all.size()) {
      stream.sendPart(part, () -> write(stream, page, limit, to));
    } else {
      // The other fields go on in the same object, so their opening brace is left out.
      byte[] rest = Json.write(AnswerWriter.afterElections(page, limit));
      stream.sendPart(
          part.appendString("],").appendBytes(rest, 1, rest.length - 1), stream::finish);
    }
  }
}
