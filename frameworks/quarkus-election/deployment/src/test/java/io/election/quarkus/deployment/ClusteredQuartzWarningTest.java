package io.election.quarkus.deployment;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;

import io.election.api.LeaderOnly;
import io.election.api.log.LogQueue;
import io.quarkus.scheduler.Scheduled;
import io.quarkus.scheduler.ScheduledExecution;
import io.quarkus.test.QuarkusUnitTest;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * A member has no job records. The warning depends on Quartz's key alone, so no Quartz runs here.
 */
class ClusteredQuartzWarningTest {

  private static final int HANG_GUARD_SECONDS = 60;

  @RegisterExtension
  static final QuarkusUnitTest APPLICATION =
      new QuarkusUnitTest()
          .withApplicationRoot(classes -> classes.addClasses(Jobs.class))
          .overrideConfigKey("quarkus.http.test-port", "0")
          .overrideConfigKey("quarkus.quartz.clustered", "true")
          .setLogRecordPredicate(
              line -> String.valueOf(line.getMessage()).contains("clustered Quartz"))
          .assertLogRecords(
              lines -> {
                assertThat(lines).hasSize(1);
                assertThat(lines.get(0).getMessage())
                    .startsWith("clustered loses each firing")
                    .contains("set election.schedule.store=jdbc");
              });

  @Inject Jobs jobs;

  @Singleton
  static class Jobs {

    final Map<String, CountDownLatch> runs =
        Map.of("clustered", new CountDownLatch(2), "simple", new CountDownLatch(2));

    @Scheduled(identity = "clustered", every = "1s")
    @Scheduled(identity = "simple", every = "1s", executeWith = Scheduled.SIMPLE)
    @LeaderOnly
    void run(ScheduledExecution firing) {
      runs.get(firing.getTrigger().getId()).countDown();
    }
  }

  @Test
  void onlyTheScheduleOfQuartzIsWarnedOfAndOnlyOnce() throws InterruptedException {
    for (CountDownLatch twice : jobs.runs.values()) {
      assertThat(twice.await(HANG_GUARD_SECONDS, SECONDS)).isTrue();
    }
    assertThat(LogQueue.shared().flush(Duration.ofSeconds(HANG_GUARD_SECONDS))).isTrue();
  }
}
