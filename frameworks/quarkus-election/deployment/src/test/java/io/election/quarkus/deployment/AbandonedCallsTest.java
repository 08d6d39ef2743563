package io.election.quarkus.deployment;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;

import io.election.api.Election;
import io.election.api.LeaderOnly;
import io.quarkus.runtime.ShutdownDelayInitiatedEvent;
import io.quarkus.runtime.ShutdownEvent;
import io.quarkus.test.QuarkusUnitTest;
import jakarta.annotation.Priority;
import jakarta.enterprise.event.Observes;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import jakarta.inject.Singleton;
import jakarta.interceptor.Interceptor;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * Rule R3: a stop interrupts the calls that outlast its drain, and not before the drain is over.
 */
class AbandonedCallsTest {

  private static final int HANG_GUARD_SECONDS = 30;
  private static final Duration DRAIN_TIMEOUT = Duration.ofMillis(500);

  /** A system property, since the application has a class loader of its own. */
  private static final String OUTCOME = "abandoned-calls-test.outcome";

  @RegisterExtension
  static final QuarkusUnitTest APPLICATION =
      new QuarkusUnitTest()
          .withApplicationRoot(classes -> classes.addClasses(Reports.class))
          .overrideConfigKey("quarkus.http.test-port", "0")
          .overrideConfigKey("election.drain-timeout", DRAIN_TIMEOUT.toString())
          .setAfterUndeployListener(
              () -> assertThat(System.clearProperty(OUTCOME)).isEqualTo("after the drain"));

  @Inject
  @Named("reports")
  Election election;

  @Inject Reports reports;

  @Singleton
  static class Reports {

    final CountDownLatch started = new CountDownLatch(1);
    private final CompletableFuture<String> interrupted = new CompletableFuture<>();
    private volatile long stopNanos;

    @LeaderOnly("reports")
    void write() {
      started.countDown();
      try {
        new CountDownLatch(1).await();
      } catch (InterruptedException expected) {
        // A busy machine can only make it later.
        boolean isLate = System.nanoTime() - stopNanos >= DRAIN_TIMEOUT.toNanos();
        interrupted.complete(isLate ? "after the drain" : "during the drain");
      }
    }

    void beforeStop(
        @Observes @Priority(Interceptor.Priority.PLATFORM_BEFORE)
            ShutdownDelayInitiatedEvent stop) {
      stopNanos = System.nanoTime();
    }

    void afterStop(@Observes @Priority(Interceptor.Priority.PLATFORM_AFTER) ShutdownEvent stop) {
      System.setProperty(
          OUTCOME, interrupted.completeOnTimeout("never", HANG_GUARD_SECONDS, SECONDS).join());
    }
  }

  @Test
  void callThatNeverEndsIsInterruptedWhenTheApplicationStops() throws Exception {
    assertThat(election.awaitLeadership(Duration.ofSeconds(HANG_GUARD_SECONDS))).isPresent();

    // Not on the pool of Quarkus, which interrupts its threads itself, much later.
    Thread caller = new Thread(reports::write);
    caller.setDaemon(true);
    caller.start();

    assertThat(reports.started.await(HANG_GUARD_SECONDS, SECONDS)).isTrue();
  }
}
