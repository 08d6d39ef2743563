package org.acme;

import static io.election.layers.calls.NeighbourTable.KEY;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import io.election.api.Exclusive;
import io.election.api.LockKey;
import io.election.layers.calls.Body;
import io.election.layers.calls.NeighbourTable;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ApplicationContext;
import org.springframework.resilience.annotation.ConcurrencyLimit;
import org.springframework.resilience.annotation.EnableResilientMethods;
import org.springframework.resilience.annotation.Retryable;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;

/** O13: the retries and limits of Spring Framework itself. */
@ExtendWith(OutputCaptureExtension.class)
class ResilienceNeighboursTest {

  private static final String LEAP_DAY = "0 0 0 29 2 *";

  @RegisterExtension final Contexts contexts = new Contexts();

  @EnableResilientMethods(proxyTargetClass = true)
  @EnableScheduling
  static class Shop {
    @Exclusive("retryable")
    @Retryable(delay = 10)
    public void retryable(Body body) {
      body.failOnce();
    }

    @Exclusive("account")
    @Retryable(delay = 10)
    public void retryableWithKey(@LockKey long id, Body body) {
      body.failOnce();
    }

    @Exclusive("limit")
    @ConcurrencyLimit(2)
    public void limited(Body body) {
      body.run();
    }

    @Exclusive("limit")
    @Scheduled(cron = LEAP_DAY)
    public void restock() {}

    @Exclusive("sides")
    @Retryable(maxRetries = 1, delay = 10)
    public void tokens(List<Long> tokens) {
      throw LibraryNeighboursTest.failAfterNoting(tokens);
    }
  }

  @ConcurrencyLimit(1)
  static class SharedLimit {
    @Exclusive("shared")
    public void sell() {}

    @Exclusive("shared")
    @Scheduled(cron = LEAP_DAY)
    public void restock() {}

    @Exclusive("other")
    @Scheduled(cron = LEAP_DAY)
    public void report() {}
  }

  @Test
  void bodiesNeverOverlapOrOneWarningSaysSo(CapturedOutput output) {
    ApplicationContext context =
        contexts.start(
            List.of(
                Contexts.Real.class,
                SpringNeighboursTest.Infrastructure.class,
                Shop.class,
                SharedLimit.class),
            "election.engine=jdbc",
            "election.client.ttl=" + NeighbourTable.TTL,
            "election.call-wait=60s");
    Shop shop = context.getBean(Shop.class);
    NeighbourTable table =
        new NeighbourTable()
            .blocks("@Retryable", "retryable", shop::retryable)
            .blocksKey("@Retryable", "account", body -> shop.retryableWithKey(KEY, body))
            .blocks("@ConcurrencyLimit on a method", "limit", shop::limited)
            .warns("@ConcurrencyLimit on a class", "SharedLimit.restock()", "move that annotation");

    table.assertBodiesNeverOverlap(SpringNeighboursTest.callers(context));
    table.assertWarnings(SpringNeighboursTest.warnings(output));

    // Each attempt has a token of its own, so the retry stands outside the lock.
    List<Long> tokens = new CopyOnWriteArrayList<>();
    assertThatIllegalStateException().isThrownBy(() -> shop.tokens(tokens));
    assertThat(tokens).hasSize(2).doesNotHaveDuplicates();
  }
}
