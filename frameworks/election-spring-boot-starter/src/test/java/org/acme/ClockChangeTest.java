package org.acme;

import static org.assertj.core.api.Assertions.assertThat;

import io.election.api.LeaderOnly;
import io.election.api.LeaderScheduler;
import java.time.ZoneId;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;

/** Daylight saving time skips and repeats firings of Spring's schedules. */
@ExtendWith(OutputCaptureExtension.class)
class ClockChangeTest {

  private static final String BERLIN = "Europe/Berlin";

  @RegisterExtension final Contexts contexts = new Contexts();

  @EnableScheduling
  static class Jobs {
    @Scheduled(cron = "0 0 2 * * *", zone = BERLIN)
    @LeaderOnly
    void nightly() {}
  }

  @Test
  void eachAffectedScheduleHasOneWarning(CapturedOutput output) {
    LeaderScheduler scheduler =
        contexts.start(List.of(Contexts.Fake.class, Jobs.class)).getBean(LeaderScheduler.class);
    List<String> expressions =
        List.of(
            "0 0 2 * * *",
            "0 30 2 25-31 3 *",
            "0 30 2 25-31 3 *",
            "0 0 2 * * MON",
            "0 0 2 1 * *",
            "0 0 3 * * *",
            "0 0 4 * * *",
            "0 0 * * * *",
            "* * * * * *");
    for (String cron : expressions) {
      scheduler
          .job("job-" + scheduler.ids().size())
          .cron(cron)
          .zone(ZoneId.of(BERLIN))
          .schedule(() -> {});
    }
    scheduler.job("in UTC").cron("0 0 2 * * *").zone(ZoneId.of("UTC")).schedule(() -> {});

    assertThat(Contexts.logged(output, "since the clocks change"))
        .satisfiesExactly(
            line ->
                assertThat(line)
                    .contains("Jobs#nightly", "choose another hour, or the zone UTC")
                    .containsPattern("skips its firing of \\d+-03-\\d+T02:00")
                    .containsPattern("fires twice at \\d+-10-\\d+T02:00"),
            line ->
                assertThat(line).containsPattern("job-1 skips .*T02:30").doesNotContain("twice"));
  }
}
