package org.acme;

import static org.acme.Contexts.await;
import static org.acme.Contexts.logged;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.contentOf;

import io.election.api.LeaderCall;
import io.election.api.LeaderScheduler;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalTime;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Locale;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicIntegerArray;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.h2.tools.Server;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;

/** Jobs in code through a kill, and in large numbers. */
@Tag("long")
class TenantJobsTest {

  static {
    System.setProperty("h2.bindAddress", "127.0.0.1");
  }

  @RegisterExtension final Contexts contexts = new Contexts();

  private static ConfigurableApplicationContext replica(
      Contexts contexts, String url, Class<?>... beans) {
    return contexts.start(
        Stream.concat(Stream.<Class<?>>of(JobsInCodeTest.Shop.class), Stream.of(beans)).toList(),
        "url=" + url,
        "election.engine=jdbc",
        "spring.application.name=shop");
  }

  private static String cron(Instant due) {
    LocalTime time = LocalTime.ofInstant(due, ZoneOffset.UTC);
    return time.getSecond() + " " + time.getMinute() + " " + time.getHour() + " * * *";
  }

  /** Reads its cron expression from the database. */
  static class Billing {
    Billing(LeaderScheduler scheduler, DataSource source) {
      JdbcTemplate database = new JdbcTemplate(source);
      for (String id : List.of("report", "bill-a", "bill-b", "bill-c")) {
        scheduler
            .job(id)
            .cron(
                () -> database.queryForObject("select cron from setting", String.class),
                Duration.ofMillis(500))
            .zone(ZoneOffset.UTC)
            .schedule(
                () ->
                    database.update(
                        "insert into run values (?, ?)",
                        id,
                        LeaderCall.current().due().orElseThrow().toEpochMilli()));
      }
    }

    /** Runs a replica until its input ends. */
    public static void main(String[] arguments) throws IOException {
      try (ConfigurableApplicationContext replica =
          replica(new Contexts(), arguments[0], Billing.class)) {
        System.in.readAllBytes();
      }
    }
  }

  @Test
  @ExtendWith(OutputCaptureExtension.class)
  void jobsAreCaughtUpAfterAKillTwoSecondsBeforeTheyAreDue(
      CapturedOutput output, @TempDir Path directory) throws Exception {
    JdbcTemplate database =
        new JdbcTemplate(new DriverManagerDataSource("jdbc:h2:mem:tenants;DB_CLOSE_DELAY=-1"));
    database.execute("create table setting as select cast('0 0 0 29 2 MON' as varchar) cron");
    database.execute("create table run (job varchar, due bigint)");
    Server server = Server.createTcpServer("-tcpPort", "0").start();
    String url = "jdbc:h2:tcp://127.0.0.1:" + server.getPort() + "/mem:tenants";
    Path log = directory.resolve("leader.log");
    Process leader =
        new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:TieredStopAtLevel=1",
                "-cp",
                System.getProperty("java.class.path"),
                Billing.class.getName(),
                url)
            .redirectErrorStream(true)
            .redirectOutput(log.toFile())
            .start();
    try {
      await("the process leads", () -> contentOf(log.toFile()).contains("leads shop"));
      try (ConfigurableApplicationContext follower = replica(contexts, url, Billing.class)) {
        Instant due = Instant.now().plusSeconds(10).truncatedTo(ChronoUnit.SECONDS);
        database.update("update setting set cron = ?", cron(due));
        await("two seconds are left", () -> Instant.now().isAfter(due.minusSeconds(2)));

        leader.destroyForcibly().waitFor();

        await("all have run", () -> count(database, "outcome = 'SUCCEEDED'") == 4);
        assertThat(database.queryForList("select due from run", Long.class))
            .containsOnly(due.toEpochMilli());
      }
      assertThat(database.queryForList("select job from run", String.class))
          .containsExactlyInAnyOrder("report", "bill-a", "bill-b", "bill-c");
      assertThat(logged(output, "catches up on")).hasSize(4);
    } finally {
      leader.destroyForcibly();
      server.stop();
    }
  }

  private static int count(JdbcTemplate database, String condition) {
    return database.queryForObject(
        "select count(*) from election_job where " + condition, Integer.class);
  }

  /** Two replicas whose scheduler would start any number of threads. The first round warms up. */
  @ParameterizedTest
  @ValueSource(ints = {100, 100, 1_000})
  void jobsThatAreDueTogetherRunOnceEach(int tenants) {
    String url = "jdbc:h2:mem:" + UUID.randomUUID() + ";DB_CLOSE_DELAY=-1";
    List<LeaderScheduler> schedulers =
        Stream.generate(
                () ->
                    replica(contexts, url, SchedulingTest.ThreadForEachRun.class)
                        .getBean(LeaderScheduler.class))
            .limit(2)
            .toList();
    AtomicIntegerArray runs = new AtomicIntegerArray(tenants);
    AtomicInteger total = new AtomicInteger();
    long heapBefore = heap();
    ManagementFactory.getThreadMXBean().resetPeakThreadCount();
    int threadsBefore = ManagementFactory.getThreadMXBean().getThreadCount();
    Instant began = Instant.now();
    Instant due = began.plusSeconds(15).truncatedTo(ChronoUnit.SECONDS);
    for (LeaderScheduler scheduler : schedulers) {
      IntStream.range(0, tenants)
          .forEach(
              tenant ->
                  scheduler
                      .job("bill-" + tenant)
                      .cron(cron(due))
                      .zone(ZoneOffset.UTC)
                      .schedule(
                          () -> {
                            runs.incrementAndGet(tenant);
                            total.incrementAndGet();
                          }));
    }
    long scheduling = Duration.between(began, Instant.now()).toMillis();

    await("they are due", () -> Instant.now().isAfter(due));
    long processorBefore = processorMillis();
    while (total.get() < tenants) {
      int before = total.get();
      await("more have run", () -> total.get() > Math.min(before, tenants - 1));
    }

    long processor = processorMillis() - processorBefore;
    long running = Duration.between(due, Instant.now()).toMillis();
    JdbcTemplate database = new JdbcTemplate(new DriverManagerDataSource(url));
    await("all are recorded", () -> count(database, "outcome = 'SUCCEEDED'") == tenants);
    int threads = ManagementFactory.getThreadMXBean().getPeakThreadCount() - threadsBefore;
    long bytes = heap() - heapBefore;
    Instant cancelled = Instant.now();
    schedulers.forEach(scheduler -> scheduler.ids().forEach(scheduler::cancel));
    System.out.printf(
        Locale.ROOT,
        "%d jobs on two replicas: scheduled in %d ms, run in %d ms (processor %d ms), cancelled in %d ms; %d KiB with H2's rows, at most %d more threads%n",
        tenants,
        scheduling,
        running,
        processor,
        Duration.between(cancelled, Instant.now()).toMillis(),
        bytes / 1024,
        threads);
    assertThat(IntStream.range(0, tenants).map(runs::get)).containsOnly(1);
    assertThat(threads).isLessThan(100);
  }

  private static long processorMillis() {
    return ProcessHandle.current().info().totalCpuDuration().orElseThrow().toMillis();
  }

  private static long heap() {
    System.gc();
    return ManagementFactory.getMemoryMXBean().getHeapMemoryUsage().getUsed();
  }
}
