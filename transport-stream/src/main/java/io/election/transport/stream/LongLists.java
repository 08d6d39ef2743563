package io.election.transport.stream;

import io.election.api.named.NamedRequest.Browse;
import io.election.api.named.NamedRequestHandler;
import io.election.api.named.NamedResponse;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Semaphore;

/** Limits how many long pages of named elections the node is asked for at once. Thread-safe. */
final class LongLists {

  /** The most elections of a page that needs no place, as in the HTTP API. */
  private static final int SHORT = 50;

  private static final long RETRY_MILLIS = 100;

  private final int most;
  private final Semaphore places;

  LongLists(int most) {
    this.most = most;
    places = new Semaphore(most);
  }

  /** Callers always ask for a full page, so a short one first shows whether it needs a place. */
  CompletionStage<NamedResponse> answer(NamedRequestHandler node, String principal, Browse asked) {
    if (asked.limit() <= SHORT) {
      return node.handle(principal, asked);
    }
    return node.handle(principal, new Browse(asked.prefix(), asked.after(), SHORT + 1))
        .thenCompose(
            first ->
                first instanceof NamedResponse.Elections page && page.elections().size() > SHORT
                    ? answerLong(node, principal, asked)
                    : CompletableFuture.completedStage(first));
  }

  private CompletionStage<NamedResponse> answerLong(
      NamedRequestHandler node, String principal, Browse asked) {
    if (!places.tryAcquire()) {
      String detail = "there are " + most + " long lists open, the limit for this node's heap";
      return CompletableFuture.completedStage(
          new NamedResponse.Refused(NamedResponse.Reason.LIMIT, detail, 0, RETRY_MILLIS));
    }
    return node.handle(principal, asked).whenComplete((page, failure) -> places.release());
  }
}
