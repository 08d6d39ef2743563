package org.acme;

import static io.election.api.Exclusive.OnBusy.SKIP;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.election.api.Election;
import io.election.api.Exclusive;
import io.election.api.Fenced;
import io.election.api.LeaderOnly;
import io.election.api.LeaderOnly.OnFollower;
import io.election.api.NotLeaderException;
import io.election.spring.test.AutoConfigureFakeScheduler;
import io.election.test.FakeElection;
import io.election.test.FakeElections;
import io.election.test.FakeRun;
import io.election.test.FakeScheduler;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import javax.sql.DataSource;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.test.annotation.DirtiesContext;
import org.springframework.transaction.annotation.Transactional;

/** The contexts of a test suite share a database, while the tokens of each begin at 1. */
@SpringBootTest(
    classes = {
      Contexts.Real.class,
      TestsOnOneDatabaseTest.Ledger.class,
      SpringFenceTest.Transactions.class
    },
    properties = {"spring.application.name=suite", "url=" + TestsOnOneDatabaseTest.SHARED})
@AutoConfigureFakeScheduler
@DirtiesContext
class TestsOnOneDatabaseTest {

  static final String SHARED = "jdbc:h2:mem:suite;DB_CLOSE_DELAY=-1";

  @RegisterExtension final Contexts contexts = new Contexts();

  @Autowired ApplicationContext inProcess;

  @EnableScheduling
  static class Ledger {
    @Bean
    static DataSource database(@Value("${url}") String url) {
      DataSource database = new DriverManagerDataSource(url);
      new JdbcTemplate(database).execute("create table if not exists entry (id int)");
      return database;
    }

    @LeaderOnly(onFollower = OnFollower.SKIP)
    @Fenced
    @Transactional
    void fenced(Runnable work) {
      work.run();
    }

    @Exclusive(value = "stock", onBusy = SKIP)
    @Fenced
    @Transactional
    void locked(Runnable work) {
      work.run();
    }
  }

  private ApplicationContext faked(String url) {
    return contexts.start(
        List.of(Contexts.Fake.class, Ledger.class, SpringFenceTest.Transactions.class),
        "spring.application.name=suite",
        "url=" + url);
  }

  private static String ownDatabase() {
    return "jdbc:h2:mem:" + UUID.randomUUID() + ";DB_CLOSE_DELAY=-1";
  }

  private static JdbcTemplate jdbc(ApplicationContext context) {
    return new JdbcTemplate(context.getBean(DataSource.class));
  }

  private static void write(ApplicationContext context) {
    jdbc(context).update("insert into entry values (1)");
  }

  private static void assertCommits(ApplicationContext context) {
    context.getBean(Ledger.class).fenced(() -> write(context));
    assertThat(jdbc(context).update("delete from entry")).isOne();
  }

  @Test
  void contextCommitsAfterAnotherHasUsedHigherTokens() throws InterruptedException {
    assertThat(inProcess.getBean(Election.class).awaitLeadership(Contexts.PATIENCE)).isPresent();
    ApplicationContext faked = faked(SHARED);
    assertCommits(inProcess);

    faked.getBean(FakeElection.class).grant(7);
    assertCommits(faked);

    assertCommits(inProcess);
  }

  @Test
  void rowFromBeforeTheStartIsPassedButOneThatTheTestRaisesRefuses() {
    String url = ownDatabase();
    jdbc(faked(url)).update("insert into election_fence (name, token) values ('suite', 4711)");
    ApplicationContext later = faked(url);
    later.getBean(FakeElection.class).grant();
    assertCommits(later);

    jdbc(later).update("update election_fence set token = token + 1");

    assertThatThrownBy(() -> assertCommits(later)).isInstanceOf(NotLeaderException.class);
  }

  @Test
  void callCommitsAfterTheSuiteHasEmptiedTheTable() {
    ApplicationContext context = faked(ownDatabase());
    context.getBean(FakeElection.class).grant();
    assertCommits(context);

    jdbc(context).execute("truncate table election_fence");
    assertCommits(context);

    jdbc(context).update("update election_fence set token = token + 1 where name = 'suite'");
    assertThatThrownBy(() -> assertCommits(context)).isInstanceOf(NotLeaderException.class);
  }

  @Test
  void callCommitsAfterAnotherContextHasRefilledTheTableWithALowerToken() {
    String url = ownDatabase();
    ApplicationContext higher = faked(url);
    ApplicationContext lower = faked(url);
    higher.getBean(FakeElection.class).grant(7);
    lower.getBean(FakeElection.class).grant(1);
    assertCommits(higher);

    jdbc(lower).execute("truncate table election_fence");
    assertCommits(lower);

    assertCommits(higher);
  }

  @Test
  void freedLockCommitsAfterAGrantWithAHigherToken() {
    ApplicationContext context = faked(ownDatabase());
    FakeElections elections = context.getBean(FakeElections.class);
    Runnable call = () -> context.getBean(Ledger.class).locked(() -> write(context));
    call.run();
    assertThat(jdbc(context).update("delete from entry")).as("it is free at first").isOne();

    elections.election("stock").grant(9);
    call.run();
    elections.freeLock("stock");
    call.run();

    assertThat(jdbc(context).update("delete from entry")).isEqualTo(2);
  }

  @Test
  void firedRunThatLosesItsLeaseIsRolledBack() {
    FakeScheduler scheduler = inProcess.getBean(FakeScheduler.class);
    FakeRun run = new FakeRun("late", Instant.EPOCH);
    Runnable work =
        () -> {
          write(inProcess);
          run.loseLease();
        };
    scheduler
        .job("late")
        .cron("0 0 2 * * *")
        .schedule(() -> inProcess.getBean(Ledger.class).fenced(work));

    assertThatThrownBy(() -> scheduler.fire(run)).isInstanceOf(NotLeaderException.class);
    assertThat(jdbc(inProcess).update("delete from entry")).isZero();

    assertThat(scheduler.fire("late", Instant.EPOCH)).isTrue();
    assertThat(jdbc(inProcess).update("delete from entry")).isOne();
  }
}
