package io.election.contracts.lease;

import static org.assertj.core.api.Assertions.assertThat;

import io.election.api.Election;
import io.election.client.LeasedElections;
import io.election.client.lease.RecordBackend;
import io.election.fixtures.LogLines;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/** The log explains why a follower does nothing. */
class FollowerLogTest {

  private final RecordsInMemory records = new RecordsInMemory();

  private LeasedElections open(String name) {
    return LeasedElections.on(clock -> new RecordBackend(records, clock))
        .name(name)
        .ttl(Duration.ofSeconds(30))
        .open();
  }

  @Test
  void followerSaysThatItWaitsAndNamesTheLeader() throws Exception {
    try (LeasedElections ada = open("ada");
        LogLines log = LogLines.open();
        LeasedElections bob = open("bob")) {
      assertThat(ada.election("orders").awaitLeadership(Duration.ofMinutes(1))).isPresent();
      CountDownLatch known = new CountDownLatch(1);
      Election follower = bob.observedElection("orders");
      follower.subscribe(event -> follower.leader().ifPresent(leader -> known.countDown()));
      assertThat(known.await(1, TimeUnit.MINUTES)).isTrue();

      assertThat(log.told())
          .filteredOn(line -> line.contains("client bob:"))
          .containsSubsequence(
              "INFO client bob: keeps its leases in memory (ttl 30000 ms)",
              "INFO client bob: joins the election orders, and waits for its turn",
              "INFO client bob: the leader of orders is ada (token 1)");
    }
  }
}
