package io.election.spring;

import static io.election.api.lease.JobHistoryEvent.Kind.FAILED;
import static io.election.api.lease.JobHistoryEvent.Kind.RUN_REQUESTED;
import static io.election.api.lease.JobHistoryEvent.Kind.SUCCEEDED;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.election.api.LeaderCall;
import io.election.api.admin.ElectionAdmin;
import io.election.api.lease.JobHistoryEvent;
import io.election.fixtures.Awaiting;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;

/**
 * The classes of the application that was compiled against d2e7d531 run on this version, also on
 * the rows that they wrote then. Each expected text is what its part printed on that release.
 */
@Timeout(180)
class ReleasedTicketsTest {

  private static final Path DUMP = Path.of("../../release/stored/d2e7d531/postgresql.sql");
  private static final Instant REMIND_DUE = Instant.parse("2021-01-01T06:53:52.269Z");
  private static final String ERROR = "java.lang.IllegalStateException: Zürich is down";

  @RegisterExtension final ReleasedJar tickets = new ReleasedJar("d2e7d531", "org.acme.tickets");

  @Test
  void itsOwnImplementationsNeedNoNewMethod() throws Exception {
    assertThat(tickets.run("alone"))
        .isEqualTo("[enter seats, LEADER 7, token 7, alone, no partitions, leave seats]");
  }

  @Test
  void locksReturnResultsThroughItsWrapper() throws Exception {
    assertThat(tickets.run("locks"))
        .isEqualTo(
            "[lock seats, lock seats within PT0S, BUSY, sold with token 1, lock printer, no paper]");
  }

  @Test
  void leadersLeaveAndResign() throws Exception {
    assertThat(tickets.run("leaders"))
        .isEqualTo(
            "[enter seats, enter seats, leave seats] before=ada/1 after=bob left=true"
                + " heard=[acquired 2, lost 2, acquired 3] tasks=[2, 3]");
  }

  @Test
  void retryMarksStayHidden() throws Exception {
    assertThat(tickets.run("jobs"))
        .isEqualTo("retries=[tickets/remind] errors=" + List.of(ERROR, ERROR));
  }

  /** Without its mark, each of these old failures would be reported as missed (rule J20). */
  @Test
  void onlyTheStoredFailureThatIsOwedARetryIsRepeated() throws Exception {
    String url = ReleasedJar.newDatabase();
    new JdbcTemplate(new DriverManagerDataSource(url)).execute(storedRows());
    try (ConfigurableApplicationContext replica =
        (ConfigurableApplicationContext)
            tickets
                .load("Stories")
                .getMethod("secondDeployment", String.class, String.class)
                .invoke(null, "eve", url)) {
      ElectionAdmin admin = replica.getBean(ElectionAdmin.class);

      assertThat(awaitHistory(admin, "tickets/remind", 2))
          .extracting(JobHistoryEvent::kind, JobHistoryEvent::attempt, JobHistoryEvent::due)
          .containsExactly(tuple(FAILED, 1, REMIND_DUE), tuple(SUCCEEDED, 2, REMIND_DUE));
      assertThat(admin.job("tickets/refund").orElseThrow().record().result().error())
          .isEqualTo(ERROR);

      admin.runNow("tickets/refund");
      assertThat(awaitHistory(admin, "tickets/refund", 3))
          .extracting(JobHistoryEvent::kind)
          .containsExactly(FAILED, RUN_REQUESTED, SUCCEEDED);
      List<?> runs = replica.getBean("runs", List.class);
      assertThat(runs.stream().map(LeaderCall.class::cast))
          .extracting(call -> call.job().orElseThrow(), LeaderCall::attempt, LeaderCall::token)
          .containsExactly(tuple("tickets/remind", 2, 2L), tuple("tickets/refund", 1, 2L));
    }
  }

  /** Returns the dump in the dialect of H2, dated six years back. */
  private static String storedRows() throws IOException {
    return Files.readString(DUMP)
        .replace(" COLLATE pg_catalog.\"C\"", "")
        .replace(" ONLY ", " ")
        .replace("'2027-01-01 ", "'2021-01-01 ")
        .replace("\":17987864", "\":16094840");
  }

  private static List<JobHistoryEvent> awaitHistory(ElectionAdmin admin, String job, int events) {
    Awaiting.await("the history of " + job, () -> admin.history(job).events().size() >= events);
    return admin.history(job).events();
  }
}
