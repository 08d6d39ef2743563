package io.election.quarkus.deployment;

import static org.assertj.core.api.Assertions.assertThat;

import io.election.api.LeaderOnly;
import io.election.api.log.LogQueue;
import io.election.layers.JobBackend;
import io.quarkus.maven.dependency.Dependency;
import io.quarkus.test.QuarkusUnitTest;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.logging.LogRecord;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.springframework.scheduling.annotation.Scheduled;

/** The extension {@code quarkus-spring-scheduled} fires a guarded method, which is then no job. */
@Tag("long")
class SpringScheduledWarningTest {

  @RegisterExtension
  static final QuarkusUnitTest APPLICATION =
      new QuarkusUnitTest()
          .withApplicationRoot(root -> root.addClasses(JobBackend.class, Billing.class))
          .setForcedDependencies(
              List.of(
                  Dependency.of(
                      "io.quarkus",
                      "quarkus-spring-scheduled",
                      SpringScheduledLockTest.EXTENSION_VERSION)))
          .overrideConfigKey("quarkus.http.test-port", "0")
          .overrideConfigKey("%test.election.engine", "own-jobs")
          .setLogRecordPredicate(
              line -> String.valueOf(line.getMessage()).contains("each replica runs it"))
          .assertLogRecords(
              log ->
                  assertThat(log.stream().map(LogRecord::getMessage))
                      .singleElement()
                      .asString()
                      .contains("Billing.send() has Spring's @Scheduled")
                      .endsWith("schedule it with io.quarkus.scheduler.Scheduled"));

  @Inject Billing billing;

  @Singleton
  static class Billing {
    final CountDownLatch twice = new CountDownLatch(2);

    @Scheduled(fixedRate = 1000)
    @LeaderOnly("billing")
    void send() {
      twice.countDown();
    }
  }

  @Test
  void methodRunsAndOneWarningNamesTheAnnotationOfQuarkus() throws InterruptedException {
    assertThat(billing.twice.await(1, TimeUnit.MINUTES)).isTrue();
    assertThat(LogQueue.shared().flush(Duration.ofMinutes(1))).isTrue();
  }
}
