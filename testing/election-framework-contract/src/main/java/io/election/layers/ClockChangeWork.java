package io.election.layers;

import static io.election.fixtures.Awaiting.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.election.api.LeaderCall;
import io.election.api.LeaderScheduler;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;

/**
 * Jobs that meet a change of the clocks on real timers. {@code .ci/long clocks} starts each test in
 * the skipped hour and in both passes of the repeated one. A framework's subclass is a bean whose
 * scheduled methods call {@link #onRun}.
 */
public abstract class ClockChangeWork {

  public static final String ZONE = "Europe/Berlin";

  /** It fills the whole hour, so the time that a start takes does not matter. */
  public static final String NIGHTLY = "*/3 * 2 * * ?";

  /** The schedule of the job {@link #STEADY}, which keeps its rhythm. */
  public static final String ALL_DAY = "*/3 * * * * ?";

  public static final String STEADY = "steady";

  private final Map<String, List<Instant>> runs = new ConcurrentHashMap<>();

  protected void onRun(String job) {
    runs(job).add(LeaderCall.current().due().orElseThrow());
  }

  private List<Instant> runs(String job) {
    return runs.computeIfAbsent(job, _ -> new CopyOnWriteArrayList<>());
  }

  /** Adds a job in code, and checks it together with these jobs of {@link #NIGHTLY}. */
  public void check(LeaderScheduler scheduler, List<String> nightly) {
    int hour = LocalDateTime.now(ZoneOffset.UTC).getHour();
    String start = LocalDateTime.now(ZoneOffset.UTC).toLocalDate() + " " + hour;
    assertThat(start).as("the shifted clock").isIn("2027-03-28 1", "2027-10-31 0", "2027-10-31 1");
    scheduler.job("code").cron(NIGHTLY).zone(ZoneId.of(ZONE)).schedule(() -> onRun("code"));

    await("the steady job runs", () -> runs(STEADY).size() >= 5);
    if (start.equals("2027-10-31 1")) {
      assertThat(runs).containsOnlyKeys(STEADY);
    } else {
      nightly.forEach(job -> await(job + " runs", () -> runs(job).size() >= 4));
      await("the job in code runs", () -> runs("code").size() >= 4);
    }
    runs.forEach(
        (job, dues) ->
            assertThat(List.copyOf(dues))
                .as(job)
                .doesNotHaveDuplicates()
                .allMatch(due -> due.toEpochMilli() % 3_000 == 0));
  }
}
