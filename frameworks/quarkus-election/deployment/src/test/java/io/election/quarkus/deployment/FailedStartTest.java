package io.election.quarkus.deployment;

import static io.election.fixtures.Awaiting.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.election.api.Election;
import io.election.api.Elections;
import io.election.api.LeaderCall;
import io.election.api.LeaderOnly;
import io.election.api.LeaderOnly.OnFollower;
import io.election.fixtures.servers.LocalHost;
import io.election.fixtures.servers.LoggedProcess;
import io.election.fixtures.servers.Ports;
import io.election.fixtures.servers.PostgreSql;
import io.quarkus.runtime.ShutdownEvent;
import io.quarkus.runtime.StartupEvent;
import io.quarkus.scheduler.Scheduled;
import io.quarkus.test.QuarkusDevModeTest;
import jakarta.enterprise.event.Observes;
import jakarta.enterprise.inject.Disposes;
import jakarta.enterprise.inject.Produces;
import jakarta.inject.Singleton;
import java.io.IOException;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.TimeUnit;
import org.eclipse.microprofile.config.ConfigProvider;
import org.jboss.shrinkwrap.api.asset.StringAsset;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.postgresql.ds.PGSimpleDataSource;

/** An observer of the start throws in dev mode, while the application leads and a call runs. */
@Tag("long")
class FailedStartTest {

  private static final int PORT = Ports.free();

  private static PostgreSql database;

  @RegisterExtension
  static final QuarkusDevModeTest APPLICATION =
      new QuarkusDevModeTest()
          .withApplicationRoot(
              root ->
                  root.addClasses(Shop.class, Farewell.class, Pool.class)
                      .addAsResource(new StringAsset(settings()), "application.properties"));

  /** Lends no connection once it is closed. */
  public static class Pool extends PGSimpleDataSource {

    private static final long serialVersionUID = 1;

    volatile boolean isClosed;

    @Override
    public Connection getConnection() throws SQLException {
      if (isClosed) {
        throw new SQLException("the pool is closed");
      }
      return super.getConnection();
    }
  }

  @Singleton
  public static class Farewell {

    void stop(@Observes ShutdownEvent shutdown, Elections elections) {
      Shop.note("shutdown");
      elections.runExclusively("stock", Duration.ofMinutes(1), () -> Shop.note("locked"));
    }
  }

  @Singleton
  public static class Shop {

    private final CountDownLatch begun = new CountDownLatch(1);

    @Produces
    @Singleton
    static Pool open() {
      Pool pool = new Pool();
      pool.setUrl(key("url"));
      return pool;
    }

    static void close(@Disposes Pool pool) {
      pool.isClosed = true;
      note("disposed");
    }

    void start(
        @Observes StartupEvent startup, Election election, Pool pool, ExecutorService workers)
        throws InterruptedException {
      if (key("edition").startsWith("broken")) {
        election.whenLeader().toCompletableFuture().join();
        workers.execute(this::export);
        begun.await();
        pool.isClosed = key("edition").endsWith("closed");
        throw new IllegalStateException("the start fails");
      }
    }

    /** Gives an early release a second to happen. */
    @LeaderOnly(onFollower = OnFollower.SKIP)
    void export() {
      begun.countDown();
      try {
        TimeUnit.SECONDS.sleep(1);
        note(LeaderCall.current().mayWork() ? "exported" : "exported without a lease");
      } catch (InterruptedException interrupted) {
        note("interrupted");
      }
    }

    @Scheduled(every = "1s")
    @LeaderOnly
    void sweep() {
      if (!key("edition").startsWith("broken")) {
        note("swept");
      }
    }

    static String key(String name) {
      return ConfigProvider.getConfig().getValue("shop." + name, String.class);
    }

    static void note(String event) {
      try (Connection connection = DriverManager.getConnection(key("url"));
          PreparedStatement insert =
              connection.prepareStatement("insert into note values (?, ?)")) {
        insert.setString(1, key("edition"));
        insert.setString(2, event);
        insert.executeUpdate();
      } catch (SQLException failure) {
        throw new IllegalStateException(failure);
      }
    }
  }

  @BeforeAll
  static void startDatabase() throws IOException {
    database = PostgreSql.start(PostgreSql.programs().orElseThrow());
    database.ask("create table note (edition text, event text, id serial)");
  }

  @AfterAll
  static void stopDatabase() {
    database.close();
  }

  private static String settings() {
    return String.join(
        "\n",
        "quarkus.http.port=" + PORT,
        "%dev.election.engine=jdbc",
        "election.client.ttl=15s",
        "shop.url=" + database.url("postgres"),
        "shop.edition=first");
  }

  @Test
  void onlyAnOrdinaryStopReachesTheObserversAndTheyStillGetLocks() {
    edit("ordinary", "swept");

    assertThat(edit("broken-later", "disposed"))
        .doesNotContain("shutdown")
        .containsOnlyOnce("disposed");
    assertThat(events("ordinary")).containsOnlyOnce("shutdown", "locked", "disposed");
  }

  @Test
  void failedApplicationEndsAndTheMendedOneRunsItsJob() {
    assertThat(edit("broken", "disposed")).containsExactly("exported", "disposed");
    assertThat(database.ask("select name from election_lease where holder <> ''")).isEmpty();
    awaitNoThreads();

    edit("broken-closed", "disposed");
    awaitNoThreads();

    edit("mended", "swept");
  }

  /** The thread of the log is shared by all starts in a JVM. */
  private static void awaitNoThreads() {
    await(
        "our threads have ended",
        () ->
            Thread.getAllStackTraces().keySet().stream()
                .noneMatch(thread -> thread.getName().matches("election(?!-log).*")));
  }

  /** Starts an edition, and returns its events once they include this one. */
  private static List<String> edit(String edition, String event) {
    APPLICATION.modifyResourceFile(
        "application.properties", text -> text.replaceFirst("edition=.*", "edition=" + edition));
    await(
        edition + " has " + event,
        LoggedProcess.PATIENCE,
        () -> {
          LocalHost.page(PORT, "/", LoggedProcess.PATIENCE);
          return events(edition).contains(event);
        });
    return events(edition);
  }

  private static List<String> events(String edition) {
    return database
        .ask("select event from note where edition = '" + edition + "' order by id")
        .lines()
        .toList();
  }
}
