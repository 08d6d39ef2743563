package io.election.client.named;

import io.election.api.named.NamedRequest;
import io.election.api.named.NamedRequest.KeepAlive;
import io.election.api.named.Operation;

/** Reads and shortens the time for which the leader may hold back the answer to a request. */
public final class Polls {

  private Polls() {}

  /** How long the leader may hold the answer back. A reassertion is always answered at once. */
  public static long waitNanos(NamedRequest request) {
    return request instanceof KeepAlive poll
            && poll.operations().stream().noneMatch(Operation.Reassert.class::isInstance)
        ? poll.waitMillis() * 1_000_000
        : 0;
  }

  /** K6: a copy of a request differs from it in nothing but the wait. */
  public static NamedRequest copy(NamedRequest request, long waitNanos) {
    return request instanceof KeepAlive poll
        ? new KeepAlive(
            poll.session(),
            poll.incarnation(),
            poll.firstOperation(),
            poll.operations(),
            poll.acknowledged(),
            (waitNanos + 999_999) / 1_000_000)
        : request;
  }
}
