package org.acme;

import static org.acme.Contexts.await;
import static org.acme.Contexts.logged;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.election.api.Elections;
import io.election.api.Exclusive;
import io.election.api.Fenced;
import io.election.api.JobOptions;
import io.election.api.LeaderCall;
import io.election.api.LeaderOnly;
import io.election.api.LeaderOnly.OnFollower;
import io.election.api.LockKey;
import io.election.api.NotLeaderException;
import io.election.api.admin.ElectionAdmin;
import io.election.api.lease.JobHistoryEvent;
import io.election.api.lease.JobRecord;
import io.election.fixtures.servers.PostgreSql;
import io.election.jdbc.JdbcFences;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.io.IOException;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.scheduling.concurrent.ThreadPoolTaskScheduler;
import org.springframework.transaction.annotation.Transactional;
import reactor.core.publisher.Mono;

/** Rules J29 and J32 with Spring's timers, on PostgreSQL. */
@Timeout(120)
@ExtendWith(OutputCaptureExtension.class)
class SpringTimeLimitTest {

  private static PostgreSql server;

  private static final List<LeaderCall> RUNS = new CopyOnWriteArrayList<>();
  private static volatile CompletableFuture<Void> interrupted;
  private static volatile CompletableFuture<Void> end;

  @RegisterExtension final Contexts contexts = new Contexts();

  @EnableScheduling
  static class Threads {
    @Bean
    ThreadPoolTaskScheduler taskScheduler() {
      ThreadPoolTaskScheduler scheduler = new ThreadPoolTaskScheduler();
      scheduler.setPoolSize(2);
      return scheduler;
    }
  }

  /** The first run ignores its interrupt, and goes on until the test ends it. */
  private static void work(DataSource database) {
    RUNS.add(LeaderCall.current());
    int number = RUNS.size();
    new JdbcTemplate(database).update("insert into entry values (?)", number);
    if (number == 1) {
      while (!Thread.interrupted()) {
        LockSupport.park();
      }
      interrupted.complete(null);
      end.join();
    }
  }

  static class EachSecond {
    private final DataSource database;

    EachSecond(DataSource database) {
      this.database = database;
    }

    @Scheduled(cron = "* * * * * *")
    @Exclusive("stock")
    @JobOptions(id = "job", timeout = "${limit}")
    @Fenced
    @Transactional
    void run() {
      work(database);
    }
  }

  static class Daily {
    private final DataSource database;

    Daily(DataSource database) {
      this.database = database;
    }

    @Scheduled(fixedRateString = "24h")
    @LeaderOnly("stock")
    @JobOptions(id = "job", timeout = "${limit}", retries = 3)
    @Fenced
    @Transactional
    void run() {
      work(database);
    }
  }

  static class Entries {
    private final JdbcTemplate sql;

    Entries(DataSource database) {
      this.sql = new JdbcTemplate(database);
    }

    @Exclusive("account")
    @Fenced
    @Transactional
    void underKey(@LockKey int id) {
      sql.update("insert into entry values (?)", id);
    }

    @LeaderOnly(value = "other", onFollower = OnFollower.THROW)
    @Fenced
    @Transactional
    void inOtherElection(int id) {
      sql.update("insert into entry values (?)", id);
    }

    @LeaderOnly(value = "stock", onFollower = OnFollower.THROW)
    void inSameElection() {}
  }

  /** It has no fence of its own, like each job in code. */
  static class Unfenced {
    private final CompletableFuture<List<String>> refusals = new CompletableFuture<>();
    private final Entries entries;

    Unfenced(Entries entries) {
      this.entries = entries;
    }

    @Scheduled(fixedRateString = "24h")
    @LeaderOnly("stock")
    @JobOptions(id = "job", timeout = "${limit}")
    void run() {
      while (!Thread.interrupted()) {
        LockSupport.park();
      }
      end.join();
      refusals.complete(
          List.of(
              refusal(() -> entries.underKey(1)),
              refusal(() -> entries.inOtherElection(2)),
              refusal(entries::inSameElection)));
    }

    List<String> refusals() {
      return refusals.join();
    }

    private static String refusal(Runnable call) {
      try {
        call.run();
        return "none";
      } catch (NotLeaderException refused) {
        return String.valueOf(refused.getMessage());
      }
    }
  }

  static class Nesting {
    private final CompletableFuture<List<String>> refusals = new CompletableFuture<>();
    private final Entries entries;
    private final Elections elections;
    private final DataSource database;

    Nesting(Entries entries, Elections elections, DataSource database) {
      this.database = database;
      this.entries = entries;
      this.elections = elections;
    }

    @Scheduled(fixedRateString = "24h")
    @LeaderOnly("stock")
    @JobOptions(id = "job", timeout = "${limit}")
    void run() {
      once("in time", () -> entries.underKey(1));
      elections.runOnce("own in time", Instant.now(), this::raiseOwnFence);
      while (!Thread.interrupted()) {
        LockSupport.park();
      }
      refusals.complete(
          List.of(
              once("key", () -> entries.underKey(2)),
              once("other", () -> entries.inOtherElection(3)),
              once("own", this::raiseOwnFence)));
    }

    private void raiseOwnFence() {
      try (JdbcFences fences = JdbcFences.on(database)) {
        fences.raise(LeaderCall.current());
      } catch (SQLException failure) {
        throw new IllegalStateException(failure);
      }
    }

    private String once(String id, Runnable task) {
      return Unfenced.refusal(() -> elections.runOnce(id, Instant.now(), task));
    }

    List<String> refusals() {
      return refusals.join();
    }
  }

  static class Reactive {
    @Scheduled(fixedRateString = "24h")
    @LeaderOnly("stock")
    @JobOptions(id = "job", timeout = "${limit}", retries = 1)
    Mono<Void> run() {
      return Mono.<Void>never().doOnCancel(() -> interrupted.complete(null));
    }
  }

  static class Overlapping {
    @Scheduled(fixedRateString = "24h")
    @LeaderOnly
    @JobOptions(timeout = "1h", overlap = true)
    void run() {}
  }

  @BeforeAll
  static void startServer() throws IOException {
    assumeTrue(PostgreSql.programs().isPresent(), "PostgreSQL is not installed");
    server = PostgreSql.start(PostgreSql.programs().orElseThrow());
  }

  @AfterAll
  static void stopServer() {
    if (server != null) {
      server.close();
    }
  }

  @BeforeEach
  void reset() {
    RUNS.clear();
    interrupted = new CompletableFuture<>();
    end = new CompletableFuture<>();
    server.ask("drop schema public cascade; create schema public; create table entry (id int)");
  }

  @AfterEach
  void endRun() {
    end.complete(null);
  }

  private static List<Class<?>> with(Class<?> job) {
    return List.of(
        Contexts.Real.class,
        LifecycleTest.Database.class,
        SpringFenceTest.Transactions.class,
        SimpleMeterRegistry.class,
        Threads.class,
        job);
  }

  private static String[] keys(String... more) {
    return Stream.concat(
            Stream.of(
                "url=" + server.url("postgres"),
                "election.engine=jdbc",
                "election.schedule.max-clock-skew=1ms",
                "election.drain-timeout=10m",
                "spring.application.name=shop"),
            Stream.of(more))
        .toArray(String[]::new);
  }

  private static JobRecord record(ConfigurableApplicationContext replica) {
    return Objects.requireNonNull(
        replica.getBean(ElectionAdmin.class).overview().jobs().getFirst().record());
  }

  private static List<JobHistoryEvent> abandoned(ConfigurableApplicationContext replica) {
    return replica.getBean(ElectionAdmin.class).history("stock/job").events().stream()
        .filter(event -> event.kind() == JobHistoryEvent.Kind.ABANDONED)
        .toList();
  }

  @Test
  void runThatIgnoresItsInterruptCommitsNothingAndFreesItsJobAndItsLock(CapturedOutput output) {
    ConfigurableApplicationContext replica =
        contexts.start(with(EachSecond.class), keys("limit=2s"));
    interrupted.join();

    await("a later firing commits", () -> !server.ask("select id from entry").isEmpty());
    assertThat(
            replica
                .getBean(Elections.class)
                .runExclusively("stock", Duration.ofMinutes(1), () -> {}))
        .isTrue();
    assertThat(abandoned(replica).getFirst().detail())
        .endsWith("the run reached its time limit of 2s");
    assertThat(
            replica
                .getBean(MeterRegistry.class)
                .get("election.schedule.abandoned")
                .functionCounter()
                .count())
        .isPositive();
    assertThat(logged(output, "abandons and interrupts its run")).isNotEmpty();
    assertThat(logged(output, "SpringTimeLimitTest.work(")).as("the stack").isNotEmpty();

    end.complete(null);
    await(
        "its commit is refused",
        () -> !logged(output, "a fence rolls a transaction back").isEmpty());
    assertThat(server.ask("select id from entry where id = 1")).isEmpty();
  }

  @Test
  void handOverDoesNotWaitForTheRunButTheRetryOnTheNextLeaderDoes() {
    ConfigurableApplicationContext first = contexts.start(with(Daily.class), keys("limit=2s"));
    interrupted.join();
    ConfigurableApplicationContext second = contexts.start(with(Daily.class), keys("limit=1h"));
    first.getBean(Elections.class).leave("stock");
    await("the second leads", second.getBean(Elections.class).election("stock")::isLeader);

    for (int renewals = 0; renewals < 2; renewals++) {
      String version = server.ask("select version from election_job");
      await("a renewal", () -> !server.ask("select version from election_job").equals(version));
    }
    assertThat(RUNS).hasSize(1);

    end.complete(null);
    await("the retry succeeds", () -> record(second).lastSuccess() != null);
    assertThat(RUNS).map(LeaderCall::attempt).containsExactly(1, 2);
    assertThat(server.ask("select id from entry")).isEqualTo("2");
    assertThat(abandoned(second)).hasSize(1);
  }

  @Test
  void runBeyondItsLimitBeginsNoFencedCallOfAnyName() {
    ConfigurableApplicationContext replica =
        contexts.start(
            Stream.concat(with(Unfenced.class).stream(), Stream.of(Entries.class)).toList(),
            keys("limit=2s"));
    await("it leads", replica.getBean(Elections.class).election("other")::isLeader);
    end.complete(null);

    assertThat(replica.getBean(Unfenced.class).refusals())
        .allSatisfy(
            refusal ->
                assertThat(refusal)
                    .endsWith("does not run: the run of job stock/job has reached its time limit"));
    replica.getBean(Entries.class).underKey(1);
    assertThat(server.ask("select id from entry")).as("only the direct call").isEqualTo("1");
  }

  @Test
  void runOnceCommitsOnlyWithinTheLimitOfTheRunAroundIt() {
    ConfigurableApplicationContext replica =
        contexts.start(
            Stream.concat(with(Nesting.class).stream(), Stream.of(Entries.class)).toList(),
            keys("limit=5s"));

    List<String> refusals = replica.getBean(Nesting.class).refusals();

    assertThat(server.ask("select id from entry")).isEqualTo("1");
    assertThat(refusals)
        .allMatch(text -> text.endsWith("the run of job stock/job has reached its time limit"));
  }

  @Test
  void publisherIsCancelledAndNotRepeated(CapturedOutput output) {
    ConfigurableApplicationContext replica = contexts.start(with(Reactive.class), keys("limit=2s"));
    interrupted.join();

    await("the run is over", () -> record(replica).run() == null);
    assertThat(server.ask("select * from election_job")).contains("its firing is not repeated");
    assertThat(logged(output, "the work of a cancelled result may go on")).hasSize(1);
  }

  @Test
  void wrongLimitsAreRefused() {
    assertThat(contexts.refusal(with(Daily.class), keys("limit=soon")))
        .contains("Daily#run", "timeout = 'soon' is no duration");
    assertThat(contexts.refusal(with(Daily.class), keys("limit=0s")))
        .contains("Daily#run", "is not from 1 ms to 365 days");
    assertThat(contexts.refusal(with(Overlapping.class), keys()))
        .contains("Overlapping#run", "cannot have a timeout");
  }
}
