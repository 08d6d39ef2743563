package io.election.test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.election.api.Leader;
import io.election.api.PartitionStatus;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.Test;

class FakePartitionsTest {

  private final FakeElections elections = new FakeElections();
  private final FakePartitions orders = elections.partitions("orders", 4);

  @Test
  void taskTellsAHandOverFromALoss() {
    List<String> ends = new CopyOnWriteArrayList<>();
    orders.run(
        (partition, ownership) -> {
          try {
            new CountDownLatch(1).await();
          } finally {
            ends.add(partition + (ownership.isLost() ? " lost" : " stopped"));
          }
        });
    orders.grantAll();

    orders.handOver(0);
    orders.revoke(1);

    assertThat(orders.mine()).containsExactly(2, 3);
    assertThat(orders.owner(0)).map(Leader::id).contains("2");
    assertThat(orders.status()).isEqualTo(new PartitionStatus(2, 2, 1, 4, Optional.empty()));
    orders.close();
    assertThat(ends).containsExactly("0 stopped", "1 lost", "2 stopped", "3 stopped");
    assertThat(orders.failures()).isEmpty();
  }

  @Test
  void groupKeepsItsCountUntilItIsClosed() {
    assertThat(elections.partitions("orders", 4)).isSameAs(orders);
    assertThatIllegalArgumentException().isThrownBy(() -> elections.partitions("orders", 8));
    assertThatIllegalArgumentException().isThrownBy(() -> orders.grant(4));

    orders.close();

    assertThat(elections.partitions("orders", 8).count()).isEqualTo(8);
  }
}
