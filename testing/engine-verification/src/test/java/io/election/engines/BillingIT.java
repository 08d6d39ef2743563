package io.election.engines;

import static io.election.engines.BillingReplica.JOBS;
import static io.election.engines.StoredJobs.FAILING;
import static io.election.engines.StoredJobs.FENCED;
import static io.election.engines.StoredJobs.SCHEDULES;
import static org.assertj.core.api.Assertions.assertThat;

import io.election.api.json.JsonValue;
import io.election.engines.BillingReplica.Run;
import io.election.engines.BootBuild.Kind;
import io.election.fixtures.release.LastRelease;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * A Spring Boot application with each kind of job keeps the ids and records of earlier versions.
 */
@Timeout(900)
class BillingIT {

  private static final String CRON = JOBS + "cron";

  /** A stall of the machine must not end a leadership. */
  private static final String LONG_TTL = "election.client.ttl=20s";

  @TempDir private static Path directory;
  private static Path jar;

  @AutoClose private Server.Database database;
  private final List<BillingReplica> replicas = new ArrayList<>();

  @BeforeAll
  @Timeout(900)
  static void build() throws Exception {
    jar = new BootBuild(directory, Kind.BILLING).jar(Kind.BILLING);
  }

  @BeforeEach
  void startDatabase() throws IOException {
    database = new Server.Database();
  }

  @AfterEach
  void killReplicas() {
    replicas.forEach(BillingReplica::close);
  }

  private BillingReplica start(Path version, String name) throws IOException {
    BillingReplica replica =
        BillingReplica.start(version, name, database.primary().url("postgres"), LONG_TTL);
    replicas.add(replica);
    replica.awaitOutput("READY");
    return replica;
  }

  @Test
  void keepsItsRunsJobIdsRoutesAndGauges() throws Exception {
    BillingReplica replica = start(jar, "fresh");
    SCHEDULES.keySet().forEach(job -> replica.awaitOutput("RUN|" + job + "|"));
    replica.awaitOutput("ACQUIRED");

    assertThat(replica.runs()).doesNotHaveDuplicates().allMatch(run -> run.attempt() == 1);
    assertThat(replica.runs(CRON)).allMatch(run -> run.due().toEpochMilli() % 2000 == 0);
    checkIdsAndFence(replica);
    checkRoutes(replica);
    checkMetrics(replica);
  }

  private void checkIdsAndFence(BillingReplica replica) {
    replica.await(() -> replica.jobs().size() >= SCHEDULES.size());
    assertThat(replica.jobs())
        .containsOnlyKeys(SCHEDULES.keySet())
        .allSatisfy(
            (id, job) -> assertThat(job.get("schedule").text()).isEqualTo(SCHEDULES.get(id)));
    replica.await(
        () ->
            ask("select distinct entry from ledger order by 1").equals(List.of("bill", "order-1")));
    assertThat(
            ask(
                "select name from election_fence where token = "
                    + replica.runs(FENCED).get(0).token()))
        .contains("billing", "job:" + FENCED);
  }

  private List<String> ask(String sql) {
    return database.primary().ask(sql).lines().map(String::strip).toList();
  }

  private static void checkRoutes(BillingReplica replica) throws Exception {
    new ActuatorRoutes(replica.port()).check(true);
    assertThat(replica.get("election").get("leader").text()).isEqualTo("fresh");
    assertThat(replica.get("health/election").get("details").get("role").text())
        .isEqualTo("leader");
    replica.await(() -> replica.jobs().get(FAILING).get("result").isObject());
    JsonValue failing = replica.jobs().get(FAILING);
    assertThat(failing.members())
        .containsKeys(
            "election",
            "recorded",
            "paused",
            "runRequested",
            "mayRun",
            "nextDue",
            "overdue",
            "problem",
            "running",
            "lastSuccess");
    assertThat(failing.get("lastRun").members())
        .containsKeys("replica", "due", "started", "attempt", "token");
    assertThat(failing.get("result").get("outcome").text()).isEqualTo("FAILED");
    assertThat(failing.get("result").get("error").text()).contains("Zürich");

    assertThat(replica.runs(JOBS + "rare")).hasSize(1);
    replica.act("run", JOBS + "rare");
    replica.await(() -> replica.runs(JOBS + "rare").size() == 2);
  }

  private static void checkMetrics(BillingReplica replica) {
    assertThat(replica.get("metrics").get("names").elements())
        .extracting(JsonValue::text)
        .contains(
            "election.leader",
            "election.has.leader",
            "election.term",
            "election.lease.remaining",
            "election.impediment",
            "election.partitions.owned");
    for (String name : List.of("missed", "overdue", "failed", "abandoned", "paused")) {
      assertThat(replica.metric(name, "cron")).as(name).isZero();
    }
    long firstDue = replica.runs(CRON).get(0).due().getEpochSecond();
    replica.await(() -> replica.metric("last.success", "cron") >= firstDue);
    assertThat(replica.metric("last.success", "cron"))
        .isLessThan(Instant.now().getEpochSecond() + 1.0);
    replica.await(() -> replica.metric("failed", "export") > 0);
    assertThat(replica.metric("last.success", "export")).isNaN();
    replica.act("pause", CRON);
    replica.await(() -> replica.metric("paused", "cron") > 0);
  }

  @Test
  @Tag("long")
  void continuesOnTheTablesOfItsCrashedPredecessor() throws Exception {
    StoredJobs.load("postgresql.sql", database.primary().url("postgres"));
    BillingReplica replica = start(jar, "successor");
    List<String> notDue = List.of(FAILING, JOBS + "rare", "billing/opening");
    SCHEDULES.keySet().stream()
        .filter(job -> !notDue.contains(job))
        .forEach(job -> replica.awaitOutput("RUN|" + job + "|"));
    replica.awaitMoreRuns(CRON, 2);

    assertThat(replica.runs())
        .allMatch(run -> run.token() > 101)
        .extracting(Run::job)
        .doesNotContainAnyElementsOf(notDue);
    assertThat(replica.runs(JOBS + "archive")).extracting(Run::attempt).containsExactly(2);
    checkIdsAndFence(replica);
    replica.act("resume", FAILING);
    replica.awaitMoreRuns(FAILING, 1);
  }

  /** Each replica leads in its turn, beside the next one, and pauses another job. */
  @Test
  @Tag("long")
  void rollingUpdateAndBackRepeatsNoFiringAndKeepsEachPause(@TempDir Path build) throws Exception {
    Path old =
        new BootBuild(build, new OutsideBuild(build, LastRelease.checkout()), Kind.BILLING)
            .jar(Kind.BILLING);
    List<Path> versions = List.of(jar, jar, old, old);
    List<String> pauses =
        List.of(
            "billing/org.acme.billing.Region#sum/south",
            JOBS + "twice/2",
            JOBS + "lambda/fixed rate PT2S",
            JOBS + "registered");
    List<String> paused = new ArrayList<>(List.of(FAILING));
    BillingReplica leader = start(old, "rolling-0");
    for (String job : SCHEDULES.keySet()) {
      leader.awaitOutput("RUN|" + job + "|");
    }
    leader.act("pause", FAILING);

    for (int step = 0; step < versions.size(); step++) {
      leader.act("pause", pauses.get(step));
      paused.add(pauses.get(step));
      BillingReplica next = start(versions.get(step), "rolling-" + (step + 1));
      // A stop right after a firing is the likeliest to repeat it.
      leader.awaitMoreRuns(CRON, 1);
      leader.stop();
      leader = next;
      leader.awaitMoreRuns(CRON, 4);
      leader.awaitOutput("RUN|" + FENCED);

      assertThat(leader.jobs()).containsOnlyKeys(SCHEDULES.keySet());
      assertThat(paused).allMatch(leader::isPaused);
      assertThat(leader.runs())
          .extracting(Run::job)
          .doesNotContainAnyElementsOf(paused)
          .doesNotContain(JOBS + "rare", JOBS + "archive", "billing/opening");
    }
    for (String job : paused) {
      leader.act("resume", job);
    }
    for (String job : paused) {
      leader.awaitOutput("RUN|" + job + "|");
    }
    for (String job : SCHEDULES.keySet()) {
      assertThat(replicas.stream().flatMap(replica -> replica.runs(job).stream()).map(Run::due))
          .as(job)
          .doesNotHaveDuplicates();
    }
  }
}
