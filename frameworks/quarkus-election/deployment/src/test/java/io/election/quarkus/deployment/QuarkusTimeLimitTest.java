package io.election.quarkus.deployment;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.election.api.JobOptions;
import io.election.api.LeaderOnly;
import io.election.layers.JobBackend;
import io.election.layers.JobContract;
import io.quarkus.scheduler.Scheduled;
import io.quarkus.test.QuarkusUnitTest;
import io.smallrye.mutiny.Uni;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Rule J29: the scheduler's timer goes on after each kind of run that never ends. */
class QuarkusTimeLimitTest {

  @RegisterExtension
  static final QuarkusUnitTest APPLICATION =
      new QuarkusUnitTest()
          .withApplicationRoot(classes -> classes.addClasses(JobBackend.class, Jobs.class))
          .overrideConfigKey("quarkus.http.test-port", "0");

  static {
    JobContract.KEYS.forEach((key, value) -> APPLICATION.overrideConfigKey("%test." + key, value));
  }

  @Singleton
  static class Jobs {
    final AtomicInteger blocking = new AtomicInteger();
    final AtomicInteger cancelledUnis = new AtomicInteger();
    final AtomicInteger futures = new AtomicInteger();
    final CompletableFuture<Void> end = new CompletableFuture<>();

    @Scheduled(cron = "* * * * * ?")
    @LeaderOnly
    @JobOptions(timeout = "300ms")
    void blocking() {
      blocking.incrementAndGet();
      end.join();
    }

    @Scheduled(cron = "* * * * * ?")
    @LeaderOnly
    @JobOptions(timeout = "300ms")
    Uni<Void> uni() {
      return Uni.createFrom()
          .<Void>nothing()
          .onCancellation()
          .invoke(cancelledUnis::incrementAndGet);
    }

    @Scheduled(every = "1s")
    @LeaderOnly
    @JobOptions(timeout = "300ms")
    CompletionStage<Void> future() {
      futures.incrementAndGet();
      return new CompletableFuture<>();
    }
  }

  @Inject Jobs jobs;

  @Test
  void cancelledRunsGoOnWithoutABoundAndBlockingOnesUpToThree() {
    try {
      await()
          .atMost(Duration.ofMinutes(1))
          .untilAsserted(
              () -> {
                assertThat(jobs.cancelledUnis).hasValueGreaterThan(4);
                assertThat(jobs.futures).hasValueGreaterThan(4);
                assertThat(jobs.blocking).hasValue(3);
              });
    } finally {
      jobs.end.complete(null);
    }
    await().atMost(Duration.ofMinutes(1)).until(() -> jobs.blocking.get() > 3);
  }
}
