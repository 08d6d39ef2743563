package io.election.cli.run;

import io.election.client.NodeAccess;
import io.election.client.NodeClient;
import io.election.client.NodeReply.Answered;
import io.election.client.NodeReply.Unanswered;
import java.net.URI;
import java.time.Duration;
import java.util.function.LongSupplier;

/**
 * Asks the node for its lease again and again, several times a lease, and tells the permit. Nothing
 * else happens on its thread that could take long.
 */
final class LeaseWatch extends LeaseSource {

  private static final int TRIES_A_LEASE = 4;
  private static final Duration SHORTEST_PATIENCE = Duration.ofMillis(50);
  private static final Duration LONGEST_PATIENCE = Duration.ofSeconds(1);

  private final URI url;
  private final NodeAccess access;
  private final LongSupplier clock;
  private volatile String failure = "no answer";

  /**
   * @param access as whom the node is asked
   * @param clock that the permit's instants are read from
   */
  LeaseWatch(URI url, NodeAccess access, WorkPermit permit, LongSupplier clock) {
    super("lease watch", permit);
    this.url = url;
    this.access = access;
    this.clock = clock;
  }

  /** Why the latest question without an answer had none. */
  @Override
  String failure() {
    return failure;
  }

  @Override
  void read(Runnable afterAnswer) {
    long askedNanos = clock.getAsLong();
    switch (new NodeClient(url, access, patience()).ask()) {
      case Answered answered -> {
        permit.answered(answered.status(), askedNanos, clock.getAsLong());
        afterAnswer.run();
      }
      case Unanswered unanswered -> failure = unanswered.reason();
    }
  }

  /** A question that got lost may not keep the next one waiting for too long. */
  private Duration patience() {
    return permit.leaseNanos() == 0
        ? LONGEST_PATIENCE
        : partOfLease(TRIES_A_LEASE, SHORTEST_PATIENCE, LONGEST_PATIENCE);
  }
}
