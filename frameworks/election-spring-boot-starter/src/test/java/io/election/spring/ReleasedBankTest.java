package io.election.spring;

import static io.election.api.lease.JobHistoryEvent.Kind.FAILED;
import static io.election.api.lease.JobHistoryEvent.Kind.FORGOTTEN;
import static io.election.api.lease.JobHistoryEvent.Kind.RUN_REQUESTED;
import static io.election.api.lease.JobHistoryEvent.Kind.SUCCEEDED;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.election.api.LeaderCall;
import io.election.api.admin.ElectionAdmin;
import io.election.api.admin.Overview;
import io.election.api.lease.JobHistoryEvent;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;

/**
 * The classes of the application that was compiled against 64e649da run on this version, also on
 * the rows that they wrote then. {@code release} has the sources and the rows.
 */
@Timeout(180)
class ReleasedBankTest {

  private static final Path DUMP = Path.of("../../release/stored/64e649da/postgresql.sql");
  private static final Instant MAIL_DUE = Instant.parse("2020-12-31T06:52:09.987Z");
  private static final Instant ARCHIVE_DUE = Instant.parse("2020-12-31T06:52:15.124Z");

  @RegisterExtension final ReleasedJar bank = new ReleasedJar("64e649da", "org.acme.statements");

  @Test
  void eachCallWaitsAsLongAsItStates() throws Exception {
    assertThat(bank.run("locks")).isEqualTo("[plain=false, holder, patient] later=true");
  }

  @Test
  void jobsAreMovedForgottenAndRetried() throws Exception {
    assertThat(bank.run("jobs"))
        .isEqualTo(
            "jobs=[bank/mail, vault/archive, vault/export] retired=3 paused=true"
                + " cleanup=forgotten: fixed delay PT438000H attempt=2 frame=true");
  }

  @Test
  void itsOwnTestPassesWithTheKit() throws Exception {
    bank.runTest("BankTest", 3);
  }

  @Test
  void continuesOnItsStoredRows() throws Exception {
    String url = ReleasedJar.newDatabase();
    JdbcTemplate database = new JdbcTemplate(new DriverManagerDataSource(url));
    database.execute(storedRows());
    try (ConfigurableApplicationContext replica =
        (ConfigurableApplicationContext)
            bank.load("Stories")
                .getMethod("secondDeployment", String.class, String.class, List.class)
                .invoke(null, "eve", url, List.of())) {
      ElectionAdmin admin = replica.getBean(ElectionAdmin.class);

      assertThat(awaitHistory(admin, "bank/mail", 3))
          .extracting(JobHistoryEvent::kind, JobHistoryEvent::attempt, JobHistoryEvent::due)
          .containsExactly(
              tuple(FAILED, 1, MAIL_DUE),
              tuple(FAILED, 2, MAIL_DUE),
              tuple(SUCCEEDED, 3, MAIL_DUE));
      assertThat(admin.history("bank/mail").events().get(1).detail())
          .endsWith(
              "Zürich is down; at Mailer.connect(Mailer.java:35), Mailer.send(Mailer.java:30)");

      admin.runNow("vault/archive");
      assertThat(awaitHistory(admin, "vault/archive", 4))
          .extracting(JobHistoryEvent::kind)
          .containsExactly(RUN_REQUESTED, SUCCEEDED, RUN_REQUESTED, SUCCEEDED);
      List<?> runs = replica.getBean("runs", List.class);
      assertThat(runs.stream().map(LeaderCall.class::cast))
          .as("no stored firing is repeated")
          .extracting(LeaderCall::job, LeaderCall::previousDue, LeaderCall::token)
          .containsExactly(
              tuple(Optional.of("bank/mail"), Optional.empty(), 3L),
              tuple(Optional.of("vault/archive"), Optional.of(ARCHIVE_DUE), 2L));
      assertThat(
              database.queryForObject(
                  "select replica from election_job where name = 'bank/archive'", String.class))
          .as("the former record is still shared")
          .isEqualTo("eve for the election vault");

      assertThat(admin.overview().jobs())
          .extracting(Overview.Job::id, job -> job.record().paused(), Overview.Job::isOverdue)
          .containsExactly(
              tuple("bank/mail", false, false),
              tuple("vault/archive", false, false),
              tuple("vault/export", true, false));
      assertThat(admin.retiredJobs()).as("one forgotten and two former records").isEqualTo(3);
      assertThat(admin.history("bank/cleanup").events())
          .extracting(JobHistoryEvent::kind)
          .containsExactly(SUCCEEDED, FORGOTTEN);

      admin.resume("vault/export");
      assertThat(database.queryForList("select name from election_job where paused")).isEmpty();
    }
  }

  /**
   * Returns the dump in the dialect of H2. Its day is moved from 2026 to 2020, in the records and
   * in the epoch milliseconds of the histories, so that the rows are years old on every machine.
   */
  private static String storedRows() throws IOException {
    return Files.readString(DUMP)
        .replace(" COLLATE pg_catalog.\"C\"", "")
        .replace(" ONLY ", " ")
        .replace("'2026-12-31 ", "'2020-12-31 ")
        .replace("\":17986999", "\":16093975");
  }

  private static List<JobHistoryEvent> awaitHistory(ElectionAdmin admin, String job, int events)
      throws InterruptedException {
    while (admin.history(job).events().size() < events) {
      Thread.sleep(20);
    }
    return admin.history(job).events();
  }
}
