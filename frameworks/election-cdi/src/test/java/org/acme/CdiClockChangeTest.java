package org.acme;

import static org.assertj.core.api.Assertions.assertThat;

import io.election.api.LeaderOnly;
import io.election.api.LeaderScheduler;
import io.election.fixtures.LogLines;
import jakarta.enterprise.concurrent.Asynchronous;
import jakarta.enterprise.concurrent.Schedule;
import jakarta.inject.Singleton;
import java.time.ZoneId;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Daylight saving time meets each kind of schedule in Jakarta EE. */
class CdiClockChangeTest {
  private static final String BERLIN = "Europe/Berlin";

  @RegisterExtension final Deployments deployments = new Deployments();

  @Singleton
  static class Jobs {
    @Asynchronous(
        runAt = {
          @Schedule(cron = "0 0 12 * * *", zone = BERLIN),
          @Schedule(cron = "0 10 2 * * *", zone = BERLIN)
        })
    @LeaderOnly
    void concurrent() {}

    @jakarta.ejb.Schedule(minute = "20", hour = "2", timezone = BERLIN, persistent = false)
    @LeaderOnly
    public void timer() {}

    @jakarta.ejb.Schedule(hour = "3", timezone = BERLIN, persistent = false)
    @jakarta.ejb.Schedule(hour = "*", timezone = BERLIN, persistent = false)
    @jakarta.ejb.Schedule(hour = "2", timezone = "UTC", persistent = false)
    @LeaderOnly
    public void unaffected() {}
  }

  @Test
  void eachAffectedScheduleHasOneWarning() {
    try (LogLines log = LogLines.open()) {
      LeaderScheduler scheduler =
          deployments.startWithFakes(List.of(Jobs.class)).select(LeaderScheduler.class).get();
      for (String cron : List.of("0 30 2 * * *", "0 30 2 * * *", "0 0 3 * * *", "0 0 * * * *")) {
        scheduler
            .job("job-" + scheduler.ids().size())
            .cron(cron)
            .zone(ZoneId.of(BERLIN))
            .schedule(() -> {});
      }

      assertThat(log.told())
          .filteredOn(line -> line.contains("since the clocks change then"))
          .satisfiesExactlyInAnyOrder(
              line -> assertThat(line).contains("Jobs#concurrent", "skips", "twice", "T02:10"),
              line -> assertThat(line).contains("Jobs.timer() is due at", "T02:20"),
              line -> assertThat(line).contains("job-0", "skips", "twice", "T02:30"));
    }
  }
}
