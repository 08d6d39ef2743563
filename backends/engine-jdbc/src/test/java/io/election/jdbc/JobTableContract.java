package io.election.jdbc;

import static io.election.api.lease.JobStore.NO_VERSION;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.election.api.JobFailed;
import io.election.api.JobRunEvent;
import io.election.api.lease.JobHistoryEvent;
import io.election.api.lease.JobHistoryEvent.Kind;
import io.election.api.lease.JobHistoryStore;
import io.election.api.lease.JobRecord;
import io.election.api.lease.JobStore;
import io.election.api.lease.LeaseException;
import io.election.client.LeasedElections;
import io.election.client.finder.LeaderSearch.Attempt;
import io.election.contracts.lease.JobHistoryContract;
import io.election.contracts.lease.JobStoreContract;
import io.election.tasks.schedule.JobActions;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TimeZone;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import javax.sql.DataSource;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;

/** The table of jobs in every database. */
abstract class JobTableContract extends DatabaseTestBase {

  /** Clocks in Berlin skip this time of day. */
  static final Instant DUE = Instant.parse("2020-03-29T02:30:00.120Z");

  static final JobRecord RUNNING =
      JobRecord.of("billing", "daily")
          .withRun(
              new JobRecord.Claim(DUE, null, 1, "ada", 7, DUE),
              new JobRecord.Run("run", Duration.ofSeconds(5)));

  static final JdbcOptions NO_DDL = JdbcOptions.defaults().createTable(false);

  String url;

  abstract String newDatabase() throws Exception;

  abstract String product();

  /** Creates a user who can log in and nothing else, and returns the URL. */
  abstract String newUser(String name) throws Exception;

  /** Statements that give a session another time zone, or another unusual mode. */
  abstract List<String> unusualSessions();

  String dropKey() {
    return "ALTER TABLE election_job DROP PRIMARY KEY";
  }

  int statementsOfUpdate() {
    return 1;
  }

  @BeforeEach
  void createDatabase() throws Exception {
    url = newDatabase();
  }

  static JobStore jobs(LeaseTable table) {
    return table.jobStore().orElseThrow();
  }

  static JobStore.Found stored(JobStore store) throws LeaseException {
    return (JobStore.Found) store.read(BILLING).get("billing");
  }

  static String create(JobStore store) throws LeaseException {
    return store.write(RUNNING, NO_VERSION).orElseThrow();
  }

  static void assertFails(Attempt<?> attempt, boolean isPermanent, String words) {
    assertThatThrownBy(attempt::make)
        .hasMessageContaining(words)
        .isInstanceOfSatisfying(
            LeaseException.class,
            failure -> assertThat(failure.isPermanent()).isEqualTo(isPermanent));
  }

  void runScript(String suffix) throws Exception {
    Servers.execute(url, script("schema/" + product() + suffix + ".sql"));
  }

  @Nested
  class AsStore extends JobStoreContract {

    @Override
    protected JobStore newStore() throws Exception {
      LeaseTable table = table(url);
      table.read(BILLING);
      return jobs(table);
    }

    @Override
    protected void delete(String id) throws SQLException {
      Servers.execute(url, "DELETE FROM election_job WHERE name = '" + id + "'");
    }

    @Override
    protected void damage(String id) throws SQLException {
      Servers.execute(url, "UPDATE election_job SET outcome = 'FINE' WHERE name = '" + id + "'");
    }

    @Override
    protected boolean hasJobData() {
      try {
        column(url, "SELECT name FROM election_job");
        return true;
      } catch (SQLException failure) {
        assertThat(SqlFailures.isMissingTable(failure)).isTrue();
        return false;
      }
    }
  }

  @Nested
  class AsHistory extends JobHistoryContract {

    @Override
    protected JobStore newStore() throws Exception {
      return jobs(table(url));
    }

    @Override
    protected void damageHistory(String id) throws SQLException {
      Servers.execute(url, "UPDATE election_job_history SET events = '{'");
    }

    @Test
    void batchLeavesOutOnlyALockedRow() throws Exception {
      JobHistoryStore histories = newHistories();
      Map<String, List<JobHistoryEvent>> batch = new HashMap<>();
      for (int round = 0; round < 2; round++) {
        for (int number = 0; number < 100; number++) {
          batch.put("job-" + number, List.of(event(Kind.SUCCEEDED, 100 * round + number)));
        }
        assertThat(histories.appendAll(batch)).isEqualTo(batch.keySet());
      }
      batch.replaceAll((id, events) -> List.of(event(Kind.FAILED, 200)));
      try (Connection operator = DriverManager.getConnection(url);
          Statement statement = operator.createStatement()) {
        operator.setAutoCommit(false);
        statement.execute("UPDATE election_job_history SET version = 1 WHERE name = 'job-7'");
        assertThat(histories.appendAll(batch)).hasSize(99).doesNotContain("job-7");
        operator.rollback();
      }
      assertThat(histories.read(batch.keySet()))
          .hasSize(100)
          .allSatisfy(
              (id, found) -> assertThat(found.events()).hasSize(id.equals("job-7") ? 2 : 3));
    }

    @Test
    void userWithoutDdlRightsKeepsTheRecordsAndNeedsNoDelete() throws Exception {
      String user = Servers.newName();
      String login = newUser(user);
      runScript("");
      runScript("-job");
      String grant = "GRANT SELECT, INSERT, UPDATE ON election_";
      Servers.execute(url, grant + "lease TO " + user, grant + "job TO " + user);
      JobStore store = jobs(table(login));
      JobHistoryStore histories = store.history().orElseThrow();
      assertFails(() -> read(histories), true, product() + "-job-history.sql");
      assertThat(store.write(RUNNING, create(store))).isPresent();

      runScript("-job-history");
      Servers.execute(url, grant + "job_history TO " + user);
      List<JobHistoryEvent> longest =
          IntStream.range(0, 25)
              .mapToObj(
                  number ->
                      event(number < 5 ? Kind.FAILED : Kind.PAUSED, number, 1, "€".repeat(255)))
              .toList();
      histories.append(JOB, List.of(event(Kind.SUCCEEDED, 0)));
      histories.append(JOB, longest);
      assertThat(read(histories).events()).isEqualTo(longest);
    }
  }

  @Test
  void twoReplicasRunEachFiringOnce() throws Exception {
    LeasedElections ada = closedLater(JdbcElections.on(pool(url)).name("ada").ttl(PATIENT).open());
    LeasedElections bob = closedLater(JdbcElections.on(pool(url)).name("bob").ttl(PATIENT).open());
    List<String> runs = new ArrayList<>();
    assertThat(ada.runOnce("billing", DUE, () -> runs.add("first"))).isTrue();
    assertThat(bob.runOnce("billing", DUE, () -> runs.add("repeated"))).isFalse();
    assertThat(bob.runOnce("billing", DUE.plusMillis(1), () -> runs.add("second"))).isTrue();
    assertThat(runs).containsExactly("first", "second");
    String ended =
        "SELECT replica FROM election_job WHERE run_id IS NULL AND outcome = 'SUCCEEDED'";
    eventually(() -> column(url, ended).equals(List.of("bob")));
  }

  @Test
  void closeWaitsForTheListenerOfAFailedRun() throws Exception {
    LeasedElections ada = closedLater(JdbcElections.on(pool(url)).name("ada").ttl(PATIENT).open());
    IllegalStateException failure = new IllegalStateException("no stock");
    CompletableFuture<Boolean> returned = new CompletableFuture<>();
    List<JobRunEvent> heard = new CopyOnWriteArrayList<>();
    ada.subscribeToJobs(
        event -> {
          returned.join();
          heard.add(event);
        });
    Runnable failing =
        () -> {
          throw failure;
        };

    assertThatThrownBy(() -> ada.runOnce("billing", DUE, failing)).isSameAs(failure);
    assertThat(ada.runOnce("billing", DUE.plusMillis(1), () -> {})).isTrue();
    CompletableFuture.delayedExecutor(200, TimeUnit.MILLISECONDS)
        .execute(() -> returned.complete(true));
    ada.close();

    assertThat(heard).extracting(JobRunEvent::due).containsExactly(DUE, DUE.plusMillis(1));
    assertThat(heard.getFirst())
        .isInstanceOfSatisfying(
            JobFailed.class, run -> assertThat(run.failure()).isSameAs(failure));
  }

  @Test
  void zonesAndModesChangeNothing() throws Exception {
    JobStore usual = jobs(table(url));
    String version = create(usual);
    TimeZone before = TimeZone.getDefault();
    try {
      TimeZone.setDefault(TimeZone.getTimeZone("Europe/Berlin"));
      for (String setting : unusualSessions()) {
        Pool.Opened pool = Pool.HIKARI.open(url, 1, true, setting);
        closedLater(pool.closing()::run);
        JobStore unusual = jobs(table(pool.source(), PATIENT));
        assertThat(stored(unusual).record()).isEqualTo(RUNNING);
        version = unusual.write(RUNNING, version).orElseThrow();
        assertThat(unusual.write(JobRecord.of(setting, ""), NO_VERSION)).isPresent();
      }
    } finally {
      TimeZone.setDefault(before);
    }
    assertThat(stored(usual)).isEqualTo(new JobStore.Found(RUNNING, version));
  }

  @Test
  void operatorsUpdateIsValidAndIsNotOverwritten() throws Exception {
    JobStore store = jobs(table(url));
    String version = create(store);
    Servers.execute(
        url,
        "UPDATE election_job SET run_id = NULL, paused = TRUE, run_requested = TRUE, version = version + 1");
    assertThat(store.write(RUNNING, version)).isEmpty();
    assertThat(stored(store).record())
        .isEqualTo(RUNNING.withRun(RUNNING.claim(), null).withFlags(true, true));
    assertThat(store.write(RUNNING, stored(store).version())).isPresent();
  }

  @Test
  void statementsOfTheManualEqualTheOperatorsActions() throws Exception {
    JobStore store = jobs(table(url));
    create(store);
    assertStatement(store, "reset", "", record -> record);
    assertStatement(store, "pause", "", JobActions::pause);
    assertStatement(store, "run now", "", record -> record);
    assertStatement(store, "resume", "", record -> JobActions.resume(record, null, DUE));
    assertStatement(store, "run now", "", record -> JobActions.run(record, record, null));
    assertStatement(store, "abandon", "earlier", record -> record);
    assertStatement(store, "abandon", "run", record -> JobActions.abandon(record, "run", DUE));
    Servers.execute(url, statementOfManual("reset"));
    assertThat(store.ids()).isEmpty();
  }

  private void assertStatement(
      JobStore store, String comment, String run, UnaryOperator<JobRecord> action)
      throws Exception {
    JobStore.Found before = stored(store);
    Servers.execute(url, statementOfManual(comment).replace("'RUN'", "'" + run + "'"));
    JobStore.Found after = stored(store);
    assertThat(after.record()).as(comment).isEqualTo(action.apply(before.record()));
    assertThat(after.version().equals(before.version()))
        .as(comment)
        .isEqualTo(after.record().equals(before.record()));
  }

  private static String statementOfManual(String comment) throws IOException {
    String page = Files.readString(Path.of("../../docs/applications/operate.md"));
    Matcher statement = Pattern.compile("-- " + comment + "\\R([^;]+);").matcher(page);
    assertThat(statement.find()).as(comment).isTrue();
    return statement.group(1).replace("'ID'", "'billing'");
  }

  @Test
  void readsAndUpdatesNeedNoFurtherStatements() throws Exception {
    Spy spy = new Spy(pool(url));
    JobStore store = jobs(table(spy.source(), PATIENT));
    String version = create(store);
    List<String> statements = new CopyOnWriteArrayList<>();
    spy.listen(statements::add);
    store.read(shards(500));
    assertThat(store.write(RUNNING, version)).isPresent();
    // The first look for the lease table may still be under way.
    assertThat(statements)
        .filteredOn(sql -> sql.matches("(?i).*election_job.*"))
        .hasSize(1 + statementsOfUpdate());
  }

  @Test
  void lockedRowHoldsNoConnectionAndFailsAlone() throws Exception {
    LeaseTable table = table(pool(Pool.HIKARI, url, 1, true), Duration.ofSeconds(32));
    JobStore store = jobs(table);
    String version = create(store);
    JobRecord other = JobRecord.of("other", "");
    String otherVersion = store.write(other, NO_VERSION).orElseThrow();
    Connection operator =
        uncommitted(url, "UPDATE election_job SET paused = TRUE WHERE name = 'billing'");
    // A statement that waited would be cancelled, with other words.
    assertFails(() -> store.write(RUNNING, version), false, "is locked by another transaction");
    assertLeads(table);
    assertThat(store.write(other, otherVersion)).isPresent();
    operator.rollback();
    assertThat(store.write(RUNNING, version)).isPresent();
  }

  @Test
  void fullPoolStopsNeitherTheFirstClaimNorTheNext() throws Exception {
    DataSource database = pool(Pool.HIKARI, url, 1, true);
    LeaseTable table = table(database, Duration.ofSeconds(4));
    eventually(() -> renew(table));
    closedLater(database.getConnection());
    JobStore store = jobs(table);
    eventually(() -> stored(store) != null || store.write(RUNNING, NO_VERSION).isPresent());
    eventually(() -> store.write(RUNNING, stored(store).version()).isPresent());
  }

  @Test
  void nothingIsWrittenDuringARestore() throws Exception {
    String version = create(jobs(table(url)));
    JobStore store = jobs(table(url, NO_DDL));
    Servers.execute(url, dropKey());
    assertFails(() -> store.write(RUNNING, version), false, "has no primary key");
    assertFails(() -> create(store), false, "has no primary key");
    assertThat(column(url, "SELECT version FROM election_job")).containsExactly(version);
    Servers.execute(url, "DROP TABLE election_job");
    assertFails(() -> stored(store), false, "was dropped");
    assertFails(() -> stored(store), false, "does not exist");
  }

  @Test
  void missingTableIsARefusalOnlyOnceTheLeaseTableExists() throws Exception {
    JobStore store = jobs(table(url, NO_DDL));
    assertFails(() -> stored(store), false, product() + ".sql");
    runScript("");
    assertFails(() -> stored(store), true, product() + "-job.sql");
    runScript("-job");
    assertThat(create(store)).isNotEmpty();
  }

  @Test
  void userWithoutRightsIsRefusedAndStillLeads() throws Exception {
    String user = Servers.newName();
    String login = newUser(user);
    runScript("");
    Servers.execute(url, "GRANT SELECT, INSERT, UPDATE ON election_lease TO " + user);
    LeaseTable table = table(login);
    JobStore store = jobs(table);
    assertFails(() -> stored(store), true, "-job.sql");
    assertLeads(table);
    runScript("-job");
    assertFails(() -> stored(store), true, "grant SELECT, INSERT and UPDATE");
    Servers.execute(url, "GRANT SELECT ON election_job TO " + user);
    assertFails(() -> create(store), true, "on the table of job records");
    Servers.execute(url, "GRANT INSERT, UPDATE ON election_job TO " + user);
    assertThat(store.write(RUNNING, create(store))).isPresent();
  }

  @Test
  void nameAndSchemaFollowTheLeaseTable() throws Exception {
    String schema = Servers.newName();
    Servers.execute(url, "CREATE SCHEMA " + schema);
    for (String name : List.of("locks", "x".repeat(63), "x".repeat(62))) {
      create(jobs(table(url, JdbcOptions.defaults().schema(schema).table(name))));
    }
    assertThat(column(url, "SELECT name FROM " + schema + ".locks_job")).isEqualTo(BILLING);
  }

  @Test
  void applicationsOwnTableOfThatNameIsARefusal() throws Exception {
    Servers.execute(url, "CREATE TABLE election_job (name VARCHAR(9) PRIMARY KEY)");
    JobStore store = jobs(table(url));
    assertFails(() -> store.read(BILLING), true, "rename it");
  }
}
