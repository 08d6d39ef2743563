package io.election.framework;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.election.api.Partitions;
import io.election.member.keys.KeySource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
class RestartablePartitionsTest {

  private final ElectionRuntime runtime =
      ElectionRuntime.builder(KeySource.of(Map.of()), "shop").inProcess().build();

  @AfterEach
  void stop() {
    runtime.stop();
  }

  @Test
  void groupThatIsOpenedBeforeTheStartRunsInEachStart() throws InterruptedException {
    List<Partitions> observed = new ArrayList<>();
    runtime.elections().observePartitions(observed::add);
    Partitions orders = runtime.elections().partitions("orders", 1);
    BlockingQueue<Long> tokens = new LinkedBlockingQueue<>();
    orders.run((partition, ownership) -> tokens.add(ownership.term()));
    assertThat(orders.mine()).isEmpty();

    runtime.start();
    long first = tokens.take();
    runtime.stop();
    assertThat(orders.mine()).isEmpty();
    runtime.start();

    assertThat(tokens.take()).isGreaterThan(first);
    assertThat(observed).containsExactly(orders);
    assertThatIllegalArgumentException()
        .isThrownBy(() -> runtime.elections().partitions("orders", 2));
    orders.close();
    assertThat(runtime.elections().partitions("orders", 2)).isNotSameAs(orders);
  }
}
