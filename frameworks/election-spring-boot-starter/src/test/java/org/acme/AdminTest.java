package org.acme;

import static org.acme.Contexts.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.election.api.Election;
import io.election.api.Elections;
import io.election.api.Exclusive;
import io.election.api.JobOptions;
import io.election.api.LeaderOnly;
import io.election.api.LockKey;
import io.election.api.LockNames;
import io.election.api.WaitAtMost;
import io.election.api.admin.ElectionAdmin;
import io.election.api.admin.Overview;
import io.election.api.json.JsonValue;
import io.election.framework.admin.AdminRoutes;
import io.election.layers.JobBackend;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import javax.sql.DataSource;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;

/** An operator sees and controls jobs and leaders from any replica (rule J15). */
@Timeout(120)
class AdminTest {

  private static final String JOB = "shop/report";

  @RegisterExtension final Contexts contexts = new Contexts();

  private final String url = "jdbc:h2:mem:" + UUID.randomUUID() + ";DB_CLOSE_DELAY=-1";

  static class Database {
    @Bean
    DataSource database(@Value("${url}") String url) {
      return new DriverManagerDataSource(url);
    }
  }

  static class Runs {
    final AtomicInteger count = new AtomicInteger();
    volatile Callable<?> body = () -> null;
  }

  @EnableScheduling
  static class Work {
    private final Runs runs;

    Work(Runs runs) {
      this.runs = runs;
    }

    @Scheduled(fixedRateString = "24h", initialDelayString = "24h")
    @LeaderOnly
    @JobOptions(id = "report")
    void report() throws Exception {
      runs.count.incrementAndGet();
      runs.body.call();
    }
  }

  private record Replica(ConfigurableApplicationContext context) {
    ElectionAdmin admin() {
      return context.getBean(ElectionAdmin.class);
    }

    Election election() {
      return context.getBean(Election.class);
    }

    Runs runs() {
      return context.getBean(Runs.class);
    }

    JsonValue overview() {
      return JsonValue.parse(new AdminRoutes(admin(), null).overview().body());
    }

    JsonValue first(String list) {
      return overview().get(list).elements().get(0);
    }

    int act(String action, String name, String argument) {
      return new AdminRoutes(admin(), null)
          .act(JsonValue.object("action", action, "name", name, "to", argument, "run", argument))
          .status();
    }

    void awaitOutcome(String outcome) {
      await(outcome, () -> first("jobs").get("result").get("outcome").text().equals(outcome));
    }

    double metric(String name) {
      return context
          .getBean(MeterRegistry.class)
          .get("election.schedule." + name)
          .meter()
          .measure()
          .iterator()
          .next()
          .getValue();
    }
  }

  private Replica start(boolean hasJob, String... keys) {
    List<Class<?>> beans =
        new ArrayList<>(
            List.of(Contexts.Real.class, Database.class, SimpleMeterRegistry.class, Runs.class));
    if (hasJob) {
      beans.add(Work.class);
    }
    List<String> all = new ArrayList<>(List.of(keys));
    all.addAll(List.of("url=" + url, "spring.application.name=shop"));
    return new Replica(contexts.start(beans, all.toArray(String[]::new)));
  }

  private Replica onDatabase(String name, boolean hasJob, String ttl) {
    return start(
        hasJob,
        "election.engine=jdbc",
        "election.client.name=" + name,
        "election.client.ttl=" + ttl);
  }

  private Replica worker(String ttl) {
    Replica worker = onDatabase("worker", true, ttl);
    await("it has a record", () -> worker.admin().overview().jobs().get(0).record() != null);
    return worker;
  }

  @Test
  void replicaWithoutTheJobShowsAndControlsIt() {
    Replica worker = worker("1s");
    Replica web = onDatabase("web", false, "1s");
    web.context.getBean(Elections.class).runOnce("other/report", Instant.now(), () -> {});
    assertThat(web.admin().overview().jobs()).extracting(Overview.Job::id).containsExactly(JOB);
    assertThat(web.act("pause", "other/report", "")).isEqualTo(404);
    assertThat(web.act("pause", "shop/typo", "")).isEqualTo(404);
    assertThat(web.act("release", "other", "")).isEqualTo(404);
    assertThat(web.act("stop", JOB, "")).isEqualTo(400);
    assertThat(web.act("transfer", "shop", " ")).isEqualTo(400);
    assertThat(worker.metric("last.success")).isNaN();

    assertThat(web.act("pause", JOB, "")).isEqualTo(200);
    assertThat(web.act("run", JOB, "")).isEqualTo(409);
    assertThat(web.act("resume", JOB, "")).isEqualTo(200);
    assertThat(web.act("run", JOB, "")).isEqualTo(200);
    web.awaitOutcome("SUCCEEDED");
    assertThat(web.first("jobs").get("lastRun").get("replica").text()).isEqualTo("worker");
    Instant success = Instant.parse(web.first("jobs").get("lastSuccess").text());

    worker.runs().body =
        () -> {
          throw new IOException("no disk");
        };
    web.admin().runNow(JOB);
    web.awaitOutcome("FAILED");
    assertThat(web.first("jobs").get("result").get("error").text()).endsWith("no disk");
    assertThat(worker.runs().count).hasValue(2);
    assertThat(worker.metric("failed")).isOne();
    assertThat(worker.metric("last.success")).isEqualTo(success.toEpochMilli() / 1e3);
  }

  @Test
  @Tag("long")
  void onlyTheNamedRunIsAbandonedAndInterrupted() {
    Replica worker = worker("15s");
    CompletableFuture<InterruptedException> interrupt = new CompletableFuture<>();
    worker.runs().body =
        () -> {
          try {
            return new CompletableFuture<>().get();
          } catch (InterruptedException interrupted) {
            interrupt.complete(interrupted);
            throw interrupted;
          }
        };
    worker.admin().runNow(JOB);
    await("it runs", () -> worker.runs().count.get() == 1);
    worker.admin().pause(JOB);
    assertThat(worker.act("abandon", JOB, "earlier")).isEqualTo(409);
    JsonValue running = worker.first("jobs").get("running");
    assertThat(running.get("alive").scalar()).isEqualTo(true);

    assertThat(worker.act("abandon", JOB, running.get("id").text())).isEqualTo(200);

    await("it is interrupted", interrupt::isDone);
    worker.awaitOutcome("ABANDONED");
    assertThat(worker.metric("failed")).isZero();
    assertThat(worker.metric("abandoned")).isOne();
    assertThat(worker.metric("paused")).isOne();
  }

  @ParameterizedTest
  @CsvSource({"transfer, false", "release, false", "release, true"})
  @Tag("long")
  void leaderKeepsItsLeaseUntilItsRunHasEnded(String action, boolean asksLeader) {
    Replica worker = worker("10s");
    Replica next = onDatabase("next", true, "10s");
    CompletableFuture<Void> end = new CompletableFuture<>();
    worker.runs().body = end::get;
    next.admin().runNow(JOB);
    await("it runs", () -> worker.runs().count.get() == 1);
    JsonValue token = next.first("elections").get("token");

    assertThat((asksLeader ? worker : next).act(action, "shop", "next")).isEqualTo(200);

    await("it drains", () -> !worker.election().isLeader());
    assertThat(next.first("elections").get("token")).isEqualTo(token);
    assertThat(next.election().isLeader()).isFalse();
    end.complete(null);
    await(
        "the next leads",
        () ->
            next.election().isLeader()
                || (action.equals("release") && worker.election().isLeader()));
    assertThat(next.first("elections").get("token")).isNotEqualTo(token);
    next.awaitOutcome("SUCCEEDED");
  }

  static class Accounts {
    @Exclusive("account")
    @WaitAtMost("1ms")
    void deposit(@LockKey String owner, Runnable work) {
      work.run();
    }
  }

  private Replica bank(String name) {
    return new Replica(
        contexts.start(
            List.of(Contexts.Real.class, Database.class, Accounts.class),
            "url=" + url,
            "election.engine=jdbc",
            "election.client.name=" + name,
            "election.client.ttl=3s",
            "election.drain-timeout=100ms"));
  }

  @ParameterizedTest
  @CsvSource({"42, true", "ada@example.org, false"})
  void keyIsReleasedByTheNameInItsRefusal(String owner, boolean asksHolder) {
    Replica holder = bank("holder");
    Replica other = bank("other");
    CompletableFuture<Void> begun = new CompletableFuture<>();
    Runnable hang =
        () -> {
          begun.complete(null);
          while (!Thread.currentThread().isInterrupted()) {
            LockSupport.park();
          }
        };
    Thread call = new Thread(() -> holder.context.getBean(Accounts.class).deposit(owner, hang));
    call.start();
    await("it holds the key", begun::isDone);
    Accounts accounts = other.context.getBean(Accounts.class);
    String refusal = catchThrowable(() -> accounts.deposit(owner, () -> {})).getMessage();
    String name = refusal.replaceFirst(".*?(election-key/\\S+).*", "$1");
    Replica asked = asksHolder ? holder : other;
    assertThat(asked.act("release", LockNames.of("account", "free"), "")).isEqualTo(409);
    assertThat(asked.act("release", LockNames.of("unknown", owner), "")).isEqualTo(404);

    assertThat(asked.act("release", name, "")).isEqualTo(200);

    await("the call is interrupted", () -> !call.isAlive());
    Elections elections = other.context.getBean(Elections.class);
    assertThat(elections.runExclusively(name, Contexts.PATIENCE, () -> {})).isTrue();
  }

  @Test
  void deadHolderAndDamagedRecordAndFailingStoreAreShown() {
    Replica worker = worker("1s");
    worker.context.stop();
    assertThat(worker.act("pause", JOB, "")).isEqualTo(503);
    JdbcTemplate sql = new JdbcTemplate(new DriverManagerDataSource(url));
    sql.update("UPDATE election_lease SET holder = 'dead', instance = 'dead', ttl_millis = 300");
    sql.update("UPDATE election_job SET outcome = 'FINE'");
    Replica web = onDatabase("web", false, "20s");

    await("nobody leads", () -> web.first("elections").get("state").text().equals("FREE"));
    assertThat(web.first("jobs").get("problem").text()).contains("damaged");
    assertThat(web.act("pause", JOB, "")).isEqualTo(409);
    assertThat(web.first("jobs").get("recordUnknown").scalar()).isEqualTo(false);

    sql.execute("ALTER TABLE election_job ALTER COLUMN paused RENAME TO other");
    assertThat(web.admin().overview().problems()).singleElement().asString().contains("job store");
    assertThat(web.act("pause", JOB, "")).isEqualTo(503);
  }

  @Test
  void longRunOfASilentReplicaIsToldBeforeItExpires() {
    Replica worker = worker("2s");
    JdbcTemplate sql = new JdbcTemplate(new DriverManagerDataSource(url));
    assertThat(worker.first("jobs").get("silentMs").isNull()).isTrue();

    sql.update(
        """
        UPDATE election_job SET due = now(), started = now(), attempt = 1, replica = 'dead',
          token = 1, run_id = 'run-1', run_ttl_millis = 600000, version = version + 1
        """);

    await("it is told", () -> !worker.first("jobs").get("silentMs").isNull());
    assertThat(worker.first("jobs").get("running").get("alive").scalar()).isEqualTo(true);
  }

  @Test
  void recordIsUnknownWhileTheStoreFails() {
    Replica worker = worker("20s");

    new JdbcTemplate(new DriverManagerDataSource(url))
        .execute("ALTER TABLE election_job ALTER COLUMN paused RENAME TO other");

    assertThat(worker.first("jobs").get("recordUnknown").scalar()).isEqualTo(true);
  }

  static class StallingDatabase extends DriverManagerDataSource {
    volatile CompletableFuture<Void> answers = CompletableFuture.completedFuture(null);

    StallingDatabase(@Value("${url}") String url) {
      super(url);
    }

    @Override
    public Connection getConnection() throws SQLException {
      answers.join();
      return super.getConnection();
    }
  }

  @Test
  void overviewTellsOfASilentJobDatabaseBesideAnotherEngine() {
    Replica replica =
        new Replica(
            contexts.start(
                List.of(
                    Contexts.Real.class,
                    StallingDatabase.class,
                    JobBackend.class,
                    Runs.class,
                    Work.class),
                "url=" + url,
                "spring.application.name=shop",
                "election.engine=own-jobs",
                "election.schedule.store=jdbc",
                "election.client.ttl=60s"));
    await("it has a record", () -> replica.admin().overview().jobs().get(0).record() != null);
    StallingDatabase database = replica.context.getBean(StallingDatabase.class);

    database.answers = new CompletableFuture<>();
    try {
      assertThat(CompletableFuture.supplyAsync(() -> replica.admin().overview().problems()))
          .succeedsWithin(Duration.ofSeconds(8))
          .isEqualTo(List.of("the job store fails: the database does not answer"));
    } finally {
      database.answers.complete(null);
    }
    await("it answers again", () -> replica.admin().overview().problems().isEmpty());
  }

  @Test
  void memberShowsItsNamesAndPartitionsAndReleasesAName(@TempDir Path data) throws Exception {
    int port;
    try (ServerSocket free = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      port = free.getLocalPort();
    }
    Replica member =
        start(
            true, "node.id=1", "election.members.1=127.0.0.1:" + port, "election.data-dir=" + data);
    Elections elections = member.context.getBean(Elections.class);
    Election mail = elections.election("mail");
    elections.partitions("tenants", 2);
    long token = mail.awaitLeadership(Contexts.PATIENCE).orElseThrow().term();

    await(
        "both names are held",
        () ->
            member.admin().overview().elections().stream()
                .filter(name -> name.mayRelease() && name.holder() != null)
                .map(Overview.Name::name)
                .toList()
                .equals(List.of("shop", "mail")));
    assertThat(member.first("members").get("address").text()).isEqualTo("127.0.0.1:" + port);
    assertThat(member.first("partitions").get("owners").elements()).hasSize(2);
    assertThatThrownBy(() -> member.admin().pause(JOB)).hasMessageContaining("without a record");
    assertThatThrownBy(() -> member.admin().transfer("shop", "2"))
        .hasMessage("node 2 is not a member");
    assertThat(member.act("transfer", "mail", "2")).isEqualTo(409);

    member.admin().release("mail");
    assertThat(mail.awaitLeadership(Contexts.PATIENCE).orElseThrow().term()).isGreaterThan(token);
  }
}
