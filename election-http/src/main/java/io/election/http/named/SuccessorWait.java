package io.election.http.named;

import io.election.api.named.NamedRequest;
import io.election.api.named.NamedResponse;
import io.smallrye.mutiny.Uni;
import io.vertx.core.Context;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;

/**
 * Holds back the refusal of a waiting keep-alive until this node can name its successor. A
 * hand-over refuses all sessions at once, and each would otherwise search the other members.
 */
final class SuccessorWait {

  /** A leader that has lost its majority never learns of a successor. */
  private static final long LONGEST_MILLIS = 250;

  private static final long BETWEEN_LOOKS_MILLIS = 20;

  private final Context loop;
  private final BooleanSupplier knowsSuccessor;

  /** The answer is due when the wait that the client allows is over. */
  private final long dueNanos;

  /** Creates the wait for a request that has just arrived on this event loop. */
  SuccessorWait(NamedRequest request, Context loop, BooleanSupplier knowsSuccessor) {
    long waitMillis = request instanceof NamedRequest.KeepAlive poll ? poll.waitMillis() : 0;
    this.loop = loop;
    this.knowsSuccessor = knowsSuccessor;
    this.dueNanos = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(waitMillis);
  }

  /** Passes the response on; at once unless it is such a refusal. */
  Uni<NamedResponse> pass(NamedResponse response) {
    if (!(response instanceof NamedResponse.Refused refused)
        || refused.reason() != NamedResponse.Reason.NOT_LEADING) {
      return Uni.createFrom().item(response);
    }
    long lastLookNanos =
        Math.min(dueNanos, System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(LONGEST_MILLIS))
            - TimeUnit.MILLISECONDS.toNanos(BETWEEN_LOOKS_MILLIS);
    return Uni.createFrom().emitter(answer -> look(lastLookNanos, () -> answer.complete(response)));
  }

  private void look(long lastLookNanos, Runnable then) {
    if (System.nanoTime() >= lastLookNanos || knowsSuccessor.getAsBoolean()) {
      then.run();
    } else {
      loop.owner().setTimer(BETWEEN_LOOKS_MILLIS, timer -> look(lastLookNanos, then));
    }
  }
}
