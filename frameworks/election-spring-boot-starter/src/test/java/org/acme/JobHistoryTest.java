package org.acme;

import static org.acme.Contexts.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.election.api.JobOptions;
import io.election.api.LeaderOnly;
import io.election.api.admin.ElectionAdmin;
import io.election.api.json.JsonValue;
import io.election.api.lease.JobHistory;
import io.election.api.lease.JobRecord;
import io.election.framework.admin.AdminRoutes;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;

/** An operator finds out what has happened to a job, on replicas that share a database. */
@Timeout(120)
class JobHistoryTest {

  private static final String JOB = "shop/report";
  private static final String ERROR =
      "java.lang.IllegalStateException: export; root cause: java.io.IOException: no disk";

  @RegisterExtension final Contexts contexts = new Contexts();

  private final String url = "jdbc:h2:mem:" + UUID.randomUUID() + ";DB_CLOSE_DELAY=-1";
  private final JdbcTemplate sql = new JdbcTemplate(new DriverManagerDataSource(url));
  private ConfigurableApplicationContext replica;
  private ElectionAdmin admin;
  private AdminRoutes routes;

  @EnableScheduling
  static class FailsOnce {
    private final AtomicInteger runs = new AtomicInteger();

    @Scheduled(cron = "0 0 0 29 2 *", zone = "UTC")
    @LeaderOnly
    @JobOptions(id = "report")
    void report() {
      if (runs.incrementAndGet() == 1) {
        throw new IllegalStateException("export", new IOException("no disk"));
      }
    }
  }

  @EnableScheduling
  static class FailsAtStart {
    @Scheduled(fixedDelayString = "24h")
    @LeaderOnly
    @JobOptions(id = "report")
    void report() {
      throw new IllegalStateException("export", new IOException("no disk"));
    }
  }

  @EnableScheduling
  static class RetriesInAnHour {
    @Scheduled(fixedDelayString = "24h")
    @LeaderOnly
    @JobOptions(id = "report", retries = 1, retryDelay = "1h")
    void report() {
      throw new IllegalStateException("export");
    }
  }

  static class NoJob {}

  private void replaceReplica(String name, Class<?> work, String... keys) {
    if (replica != null) {
      replica.close();
    }
    List<String> all = new ArrayList<>(List.of(keys));
    all.addAll(
        List.of(
            "url=" + url,
            "spring.application.name=shop",
            "election.engine=jdbc",
            "election.client.name=" + name,
            "election.client.ttl=2s"));
    replica =
        contexts.start(
            List.of(Contexts.Real.class, AdminTest.Database.class, work),
            all.toArray(String[]::new));
    admin = replica.getBean(ElectionAdmin.class);
    routes = new AdminRoutes(admin, null);
  }

  private JsonValue job() {
    return JsonValue.parse(routes.overview().body()).get("jobs").elements().get(0);
  }

  private List<String> flags() {
    JsonValue job = job();
    return Stream.of("failed", "missed", "overdue", "paused", "declared", "mayForget", "forgotten")
        .filter(flag -> (Boolean) job.get(flag).scalar())
        .toList();
  }

  /** Checks that the overview only counts the job, and asks for it by its id. */
  private JsonValue retired() {
    JsonValue overview = JsonValue.parse(routes.overview().body());
    assertThat(overview.get("jobs").elements()).isEmpty();
    assertThat(overview.get("retiredJobs")).hasToString("1");
    return JsonValue.parse(routes.history(JOB).body()).get("state");
  }

  private int act(String action) {
    return routes.act(JsonValue.object("action", action, "name", JOB), "alice\n").status();
  }

  private void awaitChart(String outcomes) {
    await(outcomes, () -> job().get("recent").get("outcomes").text().equals(outcomes));
  }

  private void edit(String assignments) {
    sql.update("UPDATE election_job SET version = version + 1, " + assignments);
  }

  @Test
  void missFailureAndPauseOutliveLaterRunsAndTheReplica() {
    replaceReplica("first", FailsOnce.class);
    await("it has a record", () -> admin.overview().jobs().get(0).record() != null);
    edit("next_due = '2024-02-29 00:00:00Z'");
    awaitChart("M");
    act("run");
    awaitChart("MF");
    act("run");
    awaitChart("MFS");
    assertThat(act("forget")).isEqualTo(409);
    act("pause");

    replaceReplica("second", NoJob.class);

    JsonValue history = JsonValue.parse(routes.history(JOB).body());
    assertThat(history.get("stored").scalar()).isEqualTo(true);
    List<JsonValue> events = history.get("events").elements();
    assertThat(events)
        .allMatch(event -> event.get("replica").text().equals("first"))
        .map(event -> event.get("login").text() + event.get("kind").text())
        .containsExactly(
            "alice PAUSED",
            "SUCCEEDED",
            "alice RUN_REQUESTED",
            "FAILED",
            "alice RUN_REQUESTED",
            "MISSED");
    assertThat(events.get(3).get("detail").text()).startsWith(ERROR + "; at JobHistoryTest$");
    assertThat(events.get(5).get("firstDue").text()).isEqualTo("2024-02-29T00:00:00Z");
    assertThat(job().get("lastFailure")).isEqualTo(events.get(3).get("time"));
    assertThat(flags()).containsExactly("missed", "paused", "mayForget");
    assertThat(routes.history("shop/typo").status()).isEqualTo(404);
    assertThat(routes.history("").status()).isEqualTo(400);
    assertThat(admin.histories(Set.of("other/report"))).isEmpty();

    assertThat(act("forget")).isEqualTo(200);
    assertThat(retired().get("paused").scalar()).isEqualTo(true);
    act("resume");
    assertThat(retired().get("paused").scalar()).isEqualTo(false);
  }

  @Test
  void historyNamesAGapAndShowsADeadRunThatWasAbandoned() {
    replaceReplica("first", FailsAtStart.class, "election.schedule.history=false");
    await("it fails", () -> flags().contains("failed"));
    replaceReplica("second", NoJob.class);
    edit("previous_due = '2024-02-29 00:00:00Z', run_id = 'run', run_ttl_millis = 1000");
    assertThat(admin.history(JOB).note()).contains("lacks the latest runs");

    admin.abandon(JOB, "run");

    assertThat(admin.history(JOB).events())
        .map(event -> event.replica() + " " + event.kind())
        .containsExactly("first ABANDONED", "second ABANDON_REQUESTED");
  }

  @Test
  void overviewShowsTheFailingLineAndARetryThatNoPauseHolds() {
    replaceReplica("first", RetriesInAnHour.class);
    await("it awaits its retry", () -> !job().get("nextRetry").isNull());
    assertThat(Instant.parse(job().get("nextRetry").text()))
        .isAfter(Instant.now())
        .isBefore(Instant.parse(job().get("nextDue").text()));
    await(
        "it has the failing line",
        () -> job().get("failureDetail").text().contains("report(JobHistoryTest.java:"));
    act("pause");
    assertThat(job().get("nextRetry").isNull()).isTrue();
  }

  @Test
  void removedJobIsForgottenAlsoWithoutAHistory() {
    replaceReplica("first", FailsAtStart.class, "election.schedule.history=false");
    await("it fails", () -> job().get("result").get("error").text().equals(ERROR));
    assertThat(admin.history(JOB).events()).isEmpty();
    assertThat(routes.overview().body()).contains("the history is off");
    replaceReplica("second", NoJob.class, "election.schedule.history=false");
    edit("next_due = '2024-02-29 00:00:00Z', run_id = 'run', run_ttl_millis = 1000");
    assertThat(act("forget")).isEqualTo(409);
    edit("run_id = NULL");
    assertThat(flags()).containsExactly("failed", "overdue", "mayForget");
    assertThat(job().get("location").text())
        .isEqualTo("the row 'shop/report' of the table PUBLIC.ELECTION_JOB");
    JobRecord before = admin.overview().jobs().get(0).record();

    assertThat(act("forget")).isEqualTo(200);

    assertThat(retired().get("overdue").scalar()).isEqualTo(false);
    assertThat(admin.job(JOB).orElseThrow().record())
        .isEqualTo(before.withPlan("forgotten: " + before.schedule(), null));
    assertThat(sql.queryForList("SELECT table_name FROM information_schema.tables", String.class))
        .contains("ELECTION_JOB")
        .doesNotContain("ELECTION_JOB_HISTORY");
  }

  @ParameterizedTest
  @CsvSource({
    "election.jdbc.create-table=false, h2-job-history.sql",
    "election.schedule.store=none, without a record"
  })
  void replicaShowsWhatItHasSeenIfNothingIsStored(String key, String cause) {
    sql.execute("RUNSCRIPT FROM 'classpath:io/election/jdbc/schema/h2.sql'");
    sql.execute("RUNSCRIPT FROM 'classpath:io/election/jdbc/schema/h2-job.sql'");
    replaceReplica("first", FailsAtStart.class, key);
    await("it fails", () -> flags().contains("failed"));

    JobHistory history = admin.history(JOB);
    assertThat(history.isStored()).isFalse();
    assertThat(history.note()).contains("only what this replica has seen", cause);
    assertThat(history.events())
        .map(event -> event.replica() + " " + event.detail())
        .singleElement()
        .asString()
        .startsWith("first " + ERROR + "; at JobHistoryTest$");
    assertThat(admin.overview().problems()).isEmpty();
  }
}
