package io.election.quarkus.deployment;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;

import io.election.api.Elections;
import io.election.api.LeaderOnly;
import io.election.api.LeaderScheduler;
import io.election.api.Leadership;
import io.quarkus.scheduler.Scheduled;
import io.quarkus.scheduler.ScheduledExecution;
import io.quarkus.test.QuarkusUnitTest;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Rules J2 and F1 with a real node and the real scheduler. */
class CronJobOnANodeTest {

  private static final int HANG_GUARD_SECONDS = 60;
  private static final Duration SKEW = Duration.ofSeconds(2);
  private static final long FLOOR = 4_400_000_000_000L;

  @RegisterExtension
  static final QuarkusUnitTest APPLICATION =
      new QuarkusUnitTest()
          .withApplicationRoot(classes -> classes.addClasses(Reports.class, Script.class))
          // A stall must not end the leadership of the lone node.
          .overrideConfigKey("election.timeout.min", "1m")
          .overrideConfigKey("election.timeout.max", "2m")
          .overrideConfigKey("quarkus.http.test-port", "0")
          .overrideConfigKey("quarkus.application.name", "shop")
          .overrideConfigKey("election.schedule.max-clock-skew", SKEW.toString())
          .overrideConfigKey("election.named.token-floor", Long.toString(FLOOR));

  @Inject Elections elections;
  @Inject Reports reports;
  @Inject LeaderScheduler scheduler;

  @Singleton
  static class Reports {

    final CompletableFuture<Instant> firstRun = new CompletableFuture<>();

    @Scheduled(cron = "* * * * * ?")
    @LeaderOnly("reports")
    void write(ScheduledExecution firing) {
      firstRun.complete(firing.getScheduledFireTime());
    }
  }

  @Test
  void nextLeadershipBeginsAfterTheFiringWasDueOnEveryClock() throws Exception {
    Instant due = reports.firstRun.get(HANG_GUARD_SECONDS, SECONDS);

    elections.leave("reports");
    Leadership next =
        elections
            .election("reports")
            .awaitLeadership(Duration.ofSeconds(HANG_GUARD_SECONDS))
            .orElseThrow();

    // A busy machine can only make it later.
    assertThat(Instant.now()).isAfterOrEqualTo(due.plus(SKEW));
    assertThat(next.term()).isGreaterThan(FLOOR);
  }

  @Test
  void clientsMayLeadTheApplicationsNameUntilAJobUsesTheDefaultElection() throws Exception {
    reports.firstRun.get(HANG_GUARD_SECONDS, SECONDS);
    assertThat(Script.standFor("shop")).isEqualTo(200);

    scheduler.job("export").fixedDelay(Duration.ofDays(1)).schedule(() -> {});

    assertThat(Script.standFor("shop")).isEqualTo(403);
  }
}
