package io.election.quarkus.deployment;

import static io.election.fixtures.Awaiting.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.election.api.Elections;
import io.election.api.LeaderOnly;
import io.election.fixtures.servers.LocalHost;
import io.election.fixtures.servers.Ports;
import io.election.fixtures.servers.PostgreSql;
import io.quarkus.scheduler.Scheduled;
import io.quarkus.test.QuarkusDevModeTest;
import jakarta.enterprise.inject.Produces;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import javax.sql.DataSource;
import org.eclipse.microprofile.config.ConfigProvider;
import org.jboss.shrinkwrap.api.asset.StringAsset;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.postgresql.ds.PGSimpleDataSource;

/** An application on PostgreSQL keeps no more after 10 N live reloads than after N. */
@Tag("long")
class ReloadAgeTest {

  private static final int RELOADS = Integer.getInteger("age.reloads", 3);
  private static final Duration PATIENCE = Duration.ofMinutes(2);

  /** A thread or a connection that each start left behind would exceed this. */
  private static final int SPARE = 5;

  private static final int PORT = Ports.free();
  private static PostgreSql database;

  @RegisterExtension
  static final QuarkusDevModeTest APPLICATION =
      new QuarkusDevModeTest()
          .withApplicationRoot(
              root ->
                  root.addClass(Shop.class)
                      .addAsResource(new StringAsset(settings()), "application.properties"));

  private int edition;

  @Singleton
  @Path("/edition")
  public static class Shop {
    @Inject Elections elections;
    private volatile String shown = "";

    @Produces
    @Singleton
    static DataSource database() {
      PGSimpleDataSource source = new PGSimpleDataSource();
      source.setUrl(ConfigProvider.getConfig().getValue("shop.url", String.class));
      return source;
    }

    @Scheduled(every = "1s")
    @LeaderOnly
    void publish() {
      String edition = ConfigProvider.getConfig().getValue("shop.edition", String.class);
      elections.runExclusively("stock", Duration.ofMinutes(1), () -> shown = edition);
    }

    @GET
    public String shown() {
      return shown;
    }
  }

  private record Level(long runtimes, long threads, long connections) {
    boolean isAbove(Level earlier) {
      return runtimes > earlier.runtimes + 1
          || threads > earlier.threads + SPARE
          || connections > earlier.connections + SPARE;
    }
  }

  @BeforeAll
  static void startDatabase() throws IOException {
    database = PostgreSql.start(PostgreSql.programs().orElseThrow());
  }

  @AfterAll
  static void stopDatabase() {
    database.close();
  }

  private static String settings() {
    return String.join(
        "\n",
        "quarkus.http.port=" + PORT,
        "quarkus.thread-pool.max-threads=8",
        "%dev.election.engine=jdbc",
        "shop.url=" + database.url("postgres"),
        "shop.edition=0");
  }

  @Test
  void nothingPilesUp() throws InterruptedException {
    reload(RELOADS);
    Level young = level();
    reload(9 * RELOADS);
    Level old = level();

    System.out.println(
        "after " + RELOADS + " reloads: " + young + "; after ten times as many: " + old);
    assertThat(young.runtimes()).as("the histogram shows the running application").isPositive();
    assertThat(old.isAbove(young)).as("%s is above %s", old, young).isFalse();
  }

  private void reload(int times) {
    for (int time = 0; time < times; time++) {
      String next = String.valueOf(++edition);
      APPLICATION.modifyResourceFile(
          "application.properties", text -> text.replaceFirst("edition=\\d+", "edition=" + next));
      await(
          "the job of edition " + next + " has run under its lock",
          PATIENCE,
          () -> LocalHost.page(PORT, "/edition").equals(next));
    }
  }

  /** Quarkus keeps some of each start itself, so it counts our runtimes and not the whole heap. */
  private static Level level() throws InterruptedException {
    // The threads of the last start end in the background.
    TimeUnit.SECONDS.sleep(10);
    return new Level(
        LocalHost.jcmd(ProcessHandle.current().pid(), "GC.class_histogram")
            .lines()
            .filter(line -> line.endsWith(" io.election.framework.ElectionRuntime"))
            .mapToLong(line -> Long.parseLong(line.strip().split(" +", -1)[1]))
            .sum(),
        Thread.getAllStackTraces().keySet().stream()
            .filter(thread -> thread.getName().startsWith("election"))
            .count(),
        Long.parseLong(database.ask("SELECT count(*) FROM pg_stat_activity")));
  }
}
