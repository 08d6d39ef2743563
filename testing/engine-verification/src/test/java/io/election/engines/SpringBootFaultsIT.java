package io.election.engines;

import static org.assertj.core.api.Assertions.assertThat;

import io.election.engines.BootBuild.Kind;
import io.election.fixtures.servers.MySql;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Two replicas with a job of 15 seconds are frozen, restarted in turn and killed: on both
 * databases, and with each way to make the schema. The applications on MariaDB initialize lazily.
 * {@code -Dtrials=mariadb.*flyway} chooses trials by a pattern for their database's URL.
 */
@Tag("long")
@Timeout(3600)
class SpringBootFaultsIT {

  /** More would start their JVMs so slowly that the leases of the others run out. */
  private static final int SIDE_BY_SIDE = 3 * Runtime.getRuntime().availableProcessors();

  private static final Pattern CHOSEN = Pattern.compile(System.getProperty("trials", ""));

  @TempDir private Path directory;

  @Test
  void runsNeverOverlapAndAStaleWriterIsRefused() throws Exception {
    Kind[] kinds = {Kind.PLAIN, Kind.FLYWAY, Kind.LIQUIBASE};
    BootBuild build = new BootBuild(directory, kinds);
    ExecutorService threads = Executors.newFixedThreadPool(SIDE_BY_SIDE);
    try (Server.Database postgres = new Server.Database();
        MySql mariaDb = MySql.startMariaDb(MySql.mariaDbProgram().orElseThrow())) {
      List<Callable<String>> trials = new ArrayList<>();
      for (Kind kind : kinds) {
        String name = kind.artifact();
        String mariaDbUrl = "jdbc:mariadb://127.0.0.1:" + mariaDb.port() + "/";
        create(postgres.primary().url("postgres"), name);
        create(mariaDbUrl + "?user=root", name);
        for (String url : List.of(postgres.primary().url(name), mariaDbUrl + name + "?user=root")) {
          if (CHOSEN.matcher(url).find()) {
            trials.add(() -> new Trial(build.jar(kind), kind, url).run());
          }
        }
      }
      assertThat(trials).as("the trials that match %s", CHOSEN).isNotEmpty();
      SoftAssertions all = new SoftAssertions();
      for (Future<String> trial : threads.invokeAll(trials)) {
        all.assertThatCode(() -> System.out.println(trial.get())).doesNotThrowAnyException();
      }
      all.assertAll();
    } finally {
      threads.shutdownNow();
      assertThat(threads.awaitTermination(1, TimeUnit.MINUTES)).isTrue();
    }
  }

  private static void create(String server, String database) throws Exception {
    try (Connection connection = DriverManager.getConnection(server);
        Statement statement = connection.createStatement()) {
      statement.execute("create database " + database);
    }
  }

  private final class Trial {

    private final Path jar;
    private final String url;
    private final List<String> keys;
    private final List<BootReplica> replicas = new ArrayList<>();

    Trial(Path jar, Kind kind, String url) {
      this.jar = jar;
      this.url = url;
      this.keys =
          List.of(
              "job.millis=15000",
              "spring.datasource.url=" + url,
              "spring.main.lazy-initialization=" + url.startsWith("jdbc:mariadb"),
              "spring.datasource.hikari.maximum-pool-size=4",
              "spring.sql.init.mode=" + (kind == Kind.PLAIN ? "always" : "never"));
    }

    private BootReplica start() throws Exception {
      BootReplica replica = new BootReplica(jar, directory, keys);
      replicas.add(replica);
      replica.awaitReady();
      return replica;
    }

    String run() throws Exception {
      try {
        BootReplica first = start();
        first.await(() -> !first.runs().isEmpty());
        BootReplica second = start();

        first.awaitNextRun();
        first.freeze();
        second.awaitNextRun();
        first.thaw();
        first.await(() -> !first.lastRun().outcome().isEmpty());
        assertThat(first.lastRun().outcome()).as(first::output).isEqualTo("refused");

        stopDuringRun(second, first);
        BootReplica third = start();
        stopDuringRun(first, third);
        BootReplica fourth = start();

        third.awaitNextRun();
        third.close();
        fourth.awaitNextRun();

        BootReplica.assertNoOverlap(replicas);
        int runs = replicas.stream().mapToInt(replica -> replica.runs().size()).sum();
        long pause = fourth.runs().get(0).began() - third.lastRun().until();
        return "%s: %d runs, the next began %d ms after the kill".formatted(url, runs, pause);
      } finally {
        replicas.forEach(BootReplica::close);
      }
    }

    /** The run goes on to its end, and its write is accepted. */
    private void stopDuringRun(BootReplica leader, BootReplica successor) throws Exception {
      long token = leader.awaitNextRun();
      leader.stop();
      assertThat(leader.lastRun().outcome()).as(leader::output).isEqualTo("written");
      successor.await(() -> successor.runs().stream().anyMatch(run -> run.token() > token));
    }
  }
}
