package io.election.contracts.lease;

import io.election.client.lease.RecordBackend;
import io.election.contracts.NamedFollowerContract;
import java.time.Duration;

/** The followers of a server that only stores records, as a database and Kubernetes do. */
class RecordFollowersTest extends NamedFollowerContract {
  private final RecordsInMemory records = new RecordsInMemory();

  @Override
  protected Replica start(int number) {
    return onBackend(
        number, Duration.ofSeconds(1), (clock, ttl) -> new RecordBackend(records, clock));
  }
}
