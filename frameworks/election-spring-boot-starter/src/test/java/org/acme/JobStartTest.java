package org.acme;

import static org.acme.Contexts.await;
import static org.acme.Contexts.logged;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.election.api.Election;
import io.election.api.JobOptions;
import io.election.api.LeaderOnly;
import io.election.api.LeaderScheduler;
import io.election.api.admin.ElectionAdmin;
import io.election.fixtures.servers.Ports;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicInteger;
import javax.sql.DataSource;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.ApplicationArguments;
import org.springframework.boot.ApplicationRunner;
import org.springframework.boot.context.event.ApplicationReadyEvent;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.boot.test.util.TestPropertyValues;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.context.event.EventListener;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;

/** Rule J19: the start refuses jobs that would lose firings, and accepts their neighbours. */
@ExtendWith(OutputCaptureExtension.class)
class JobStartTest {

  private static final String CHOICE = "election.schedule.store";
  private static final String SHARE = "election.schedule.share-former-records";

  @RegisterExtension final Contexts contexts = new Contexts();

  private final String url = "jdbc:h2:mem:" + UUID.randomUUID() + ";DB_CLOSE_DELAY=-1";
  private final JdbcTemplate sql = new JdbcTemplate(new DriverManagerDataSource(url));

  @EnableScheduling
  static class Scheduling {}

  static class Nightly {
    @Scheduled(cron = "${cron:0 0 5 * * *}")
    @LeaderOnly
    @JobOptions(catchUp = "${catch-up:10m}")
    void send() {}
  }

  static class Hourly {
    static final AtomicInteger RUNS = new AtomicInteger();

    @Scheduled(fixedRate = 3_600_000)
    @LeaderOnly
    void send() {
      RUNS.incrementAndGet();
    }
  }

  static class Retried {
    @Scheduled(fixedRateString = "${rate:3600000}")
    @LeaderOnly
    @JobOptions(retries = 1, retryDelay = "1s")
    void send() {}
  }

  static class Limited {
    @Scheduled(fixedRate = 3_600_000)
    @LeaderOnly
    @JobOptions(timeout = "30m")
    void send() {}
  }

  record Injects(LeaderScheduler scheduler) {}

  record InjectsProvider(ObjectProvider<LeaderScheduler> scheduler) {}

  record Leads(Election election) {}

  static class OfDefault {
    @Scheduled(fixedRate = 3_600_000)
    @LeaderOnly
    @JobOptions(id = "sync")
    void sync() {}
  }

  static class OfNamed {
    @Scheduled(fixedRateString = "${rate:3600000}")
    @LeaderOnly("eu")
    @JobOptions(id = "sync")
    void sync() {}
  }

  private static List<Class<?>> with(Class<?>... beans) {
    List<Class<?>> all = new ArrayList<>(List.of(Contexts.Real.class, Scheduling.class));
    all.addAll(List.of(beans));
    return all;
  }

  /** No node has to answer. */
  private static String[] raft(String... more) {
    return keys(List.of("election.client.urls=http://127.0.0.1:" + Ports.free()), more);
  }

  private String[] database(String... more) {
    return keys(List.of("url=" + url, "election.engine=jdbc", "election.client.ttl=1m"), more);
  }

  private static String[] keys(List<String> first, String... more) {
    List<String> all = new ArrayList<>(List.of("spring.application.name=shop"));
    // The first value of a key counts.
    all.addAll(List.of(more));
    first.stream()
        .filter(key -> all.stream().noneMatch(own -> own.startsWith(key.split("=", 2)[0] + "=")))
        .forEach(all::add);
    return all.toArray(String[]::new);
  }

  private static List<Class<?>> onDatabase(Class<?> bean) {
    return with(LifecycleTest.Database.class, bean);
  }

  private void create(String script) {
    create(sql, script);
  }

  private static void create(JdbcTemplate sql, String script) {
    sql.execute("RUNSCRIPT FROM 'classpath:io/election/jdbc/schema/" + script + ".sql'");
  }

  @ParameterizedTest
  @ValueSource(classes = {Nightly.class, Injects.class, InjectsProvider.class})
  void raftNeedsTheChoiceOfAStore(Class<?> bean) {
    assertThat(contexts.refusal(with(bean), raft()))
        .contains("a change of leader", CHOICE + "=jdbc", CHOICE + "=none")
        .hasLineCount(1);
  }

  @ParameterizedTest
  @ValueSource(strings = {CHOICE + "=none", "catch-up=none", "cron=-", "election.campaign=never"})
  void cronJobThatOwesNothingStartsOnRaft(String key, CapturedOutput output) {
    assertThat(contexts.start(with(Nightly.class, Hourly.class), raft(key)).isRunning()).isTrue();
    assertThat(logged(output, "@JobOptions")).isEmpty();
  }

  @Test
  void jobInCodeIsNeverRefusedAfterTheStart() {
    LeaderScheduler scheduler = contexts.start(with(), raft()).getBean(LeaderScheduler.class);

    scheduler.job("late").cron("0 0 5 * * *").schedule(() -> {});

    assertThat(scheduler.ids()).containsExactly("late");
  }

  @Test
  void timeLimitNeedsAStore() {
    assertThat(contexts.refusal(with(Limited.class), raft(CHOICE + "=none")))
        .contains("Limited#send", "remove timeout");
  }

  @Test
  void retriesThatCannotWorkAreRefused() {
    assertThat(contexts.refusal(with(Retried.class), raft(CHOICE + "=none")))
        .contains("Retried#send", "remove retries");
    assertThat(contexts.refusal(onDatabase(Retried.class), database("rate=999")))
        .contains("Retried#send", "remove retryDelay");
    assertThat(contexts.start(onDatabase(Retried.class), database("rate=1000")).isRunning())
        .isTrue();
  }

  @Test
  void missingJobTableBesideAWorkingLeaseTableIsRefused() {
    String[] keys = database("election.jdbc.create-table=false");
    create("h2");

    assertThat(contexts.refusal(onDatabase(Nightly.class), keys)).contains("h2-job.sql");
    assertThat(contexts.start(onDatabase(Leads.class), keys).isRunning()).isTrue();

    create("h2-job");
    assertThat(contexts.start(onDatabase(Nightly.class), keys).isRunning()).isTrue();
  }

  record MigratesInARunner(DataSource database) implements ApplicationRunner {
    @Override
    public void run(ApplicationArguments arguments) {
      create(new JdbcTemplate(database), "h2-job");
    }
  }

  record MigratesWhenReady(DataSource database) {
    @EventListener(ApplicationReadyEvent.class)
    void migrate() {
      create(new JdbcTemplate(database), "h2-job");
    }
  }

  @ParameterizedTest
  @ValueSource(classes = {MigratesInARunner.class, MigratesWhenReady.class})
  void startUpCodeMayCreateTheJobTable(Class<?> migration) {
    Hourly.RUNS.set(0);
    create("h2");

    contexts.start(
        with(LifecycleTest.Database.class, Hourly.class, migration),
        database("election.jdbc.create-table=false", "election.client.ttl=2s"));

    await("the job runs", () -> Hourly.RUNS.get() == 1);
  }

  @Test
  void contextWithoutRunnersIsRefusedByItsRefresh() {
    create("h2");
    try (var plain = new AnnotationConfigApplicationContext()) {
      TestPropertyValues.of(database("election.jdbc.create-table=false")).applyTo(plain);
      onDatabase(Nightly.class).forEach(plain::register);

      assertThatThrownBy(plain::refresh).rootCause().hasMessageContaining("h2-job.sql");
    }
  }

  @Test
  void jobWaitsForTablesThatAMigrationCreatesLater() {
    Hourly.RUNS.set(0);
    contexts.start(
        onDatabase(Hourly.class),
        database("election.jdbc.create-table=false", "election.client.ttl=2s"));

    create("h2-job");
    create("h2");

    await("the job runs", () -> Hourly.RUNS.get() == 1);
  }

  @Test
  void databaseThatIsDownIsNoReasonToRefuse() {
    String[] keys =
        database("url=jdbc:h2:tcp://127.0.0.1:" + Ports.free() + "/x", "election.client.ttl=1s");

    assertThat(contexts.start(onDatabase(Nightly.class), keys).isRunning()).isTrue();
  }

  private ConfigurableApplicationContext roleThatHasRun() {
    var role = contexts.start(onDatabase(OfDefault.class), database("election.client.ttl=2s"));
    ElectionAdmin admin = role.getBean(ElectionAdmin.class);
    await(
        "its job has run",
        () ->
            admin.overview().jobs().stream()
                .anyMatch(job -> job.record() != null && job.record().result() != null));
    return role;
  }

  @Test
  void namesakeOfALiveJobNeedsTheKey() {
    roleThatHasRun();
    String ttl = "election.client.ttl=2s";

    assertThat(contexts.refusal(onDatabase(OfNamed.class), database(ttl)))
        .contains("eu/sync", "shop/sync", SHARE + "=true", SHARE + "=false")
        .hasLineCount(1);
    assertThat(sql.queryForList("SELECT name FROM election_job", String.class))
        .containsExactly("shop/sync");
    for (String key : List.of(SHARE + "=true", SHARE + "=false", "rate=60000")) {
      contexts.start(onDatabase(OfNamed.class), database(ttl, key)).close();
    }
  }

  @Test
  void jobThatMovesAfterTheOldReplicasHaveCrashedNeedsNoKey() {
    roleThatHasRun().close();
    sql.update(
        "UPDATE election_lease SET holder = 'old', instance = 'old', ttl_millis = 2000, beat = beat + 1 WHERE name = 'shop'");

    var moved = contexts.start(onDatabase(OfNamed.class), database("election.client.ttl=2s"));

    assertThat(moved.isRunning()).isTrue();
  }
}
