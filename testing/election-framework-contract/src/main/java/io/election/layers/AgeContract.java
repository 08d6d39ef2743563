package io.election.layers;

import static io.election.fixtures.Awaiting.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.election.api.Election;
import io.election.api.Elections;
import io.election.api.LeaderScheduler;
import io.election.api.Partitions;
import io.election.fixtures.servers.PostgreSql;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.management.ManagementFactory;
import java.lang.management.MemoryType;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * An application on PostgreSQL grows old. Its live heap, threads, connections and meters are the
 * same after N tenants as after 10 N. The property {@code age.tenants} is N.
 */
@Tag("long")
public abstract class AgeContract {

  /** The system property with the URL of the application's database. */
  public static final String URL = "age.url";

  private static final int TENANTS = Integer.getInteger("age.tenants", 1_000);
  private static final int AT_A_TIME = 25;
  private static final int ROUNDS_BETWEEN_FAULTS = 4;
  private static final Duration PATIENCE = Duration.ofMinutes(5);

  /** Caches of the JVM and the libraries still fill. Each tenant that stayed would cost 8 KiB. */
  private static final long SPARE_BYTES = 768 * 1024;

  /** Pools grow and shrink with the load. */
  private static final int SPARE_THREADS = 10;

  private static final int SPARE_CONNECTIONS = 5;

  private record Level(long heap, int threads, long connections, int meters) {
    boolean isAbove(Level earlier) {
      return heap > earlier.heap + SPARE_BYTES
          || threads > earlier.threads + SPARE_THREADS
          || connections > earlier.connections + SPARE_CONNECTIONS
          || meters > earlier.meters;
    }
  }

  private final AtomicInteger standingRuns = new AtomicInteger();
  private int rounds;

  /** Returns the bean of this type, of the replica that stays. */
  protected abstract <T> T bean(Class<T> type);

  /** Counts the meters of that replica whose names begin with {@code election}. */
  protected abstract int meters();

  /** Replaces another replica. */
  protected abstract void replaceOtherReplica();

  /** Starts the server, and sets {@link #URL}. The result stops it. */
  public static Runnable startDatabase() {
    try {
      PostgreSql server = PostgreSql.start(PostgreSql.programs().orElseThrow());
      server.ask("CREATE DATABASE shop");
      System.setProperty(URL, server.url("shop"));
      return server::close;
    } catch (IOException failure) {
      throw new UncheckedIOException(failure);
    }
  }

  @Test
  public void nothingPilesUp() throws Exception {
    bean(LeaderScheduler.class)
        .job("standing")
        .fixedRate(Duration.ofSeconds(1))
        .schedule(standingRuns::incrementAndGet);

    live(TENANTS);
    // The first reading may load the test's HTTP client, which would count as growth.
    meters();
    Level young = level();
    live(9 * TENANTS);
    Level old = level();
    for (long began = System.nanoTime();
        old.isAbove(young) && System.nanoTime() - began < TimeUnit.MINUTES.toNanos(1); ) {
      // Idle threads and connections end after a while.
      old = level();
    }

    System.out.println(
        "after " + TENANTS + " tenants: " + young + "; after ten times as many: " + old);
    assertThat(old.isAbove(young)).as("%s is above %s", old, young).isFalse();
    cleanUpAsTheManualSays();
    assertThat(sql("shop", "SELECT count(*) FROM election_job WHERE name LIKE '%tenant-%'"))
        .isZero();
    assertThat(sql("shop", "SELECT count(*) FROM election_job"))
        .as("a job and its mark")
        .isEqualTo(2);
  }

  private void live(int tenants) throws Exception {
    for (int served = 0; served < tenants; served += AT_A_TIME) {
      if (rounds % ROUNDS_BETWEEN_FAULTS == 0) {
        outage();
        replaceOtherReplica();
      }
      int first = AT_A_TIME * rounds++;
      serve(IntStream.range(first, first + AT_A_TIME).mapToObj(each -> "tenant-" + each).toList());
    }
    await(
        "the cancelled jobs are forgotten",
        PATIENCE,
        () ->
            sql(
                    "shop",
                    "SELECT count(*) FROM election_job WHERE name LIKE 'tenant-%' AND schedule NOT LIKE 'forgotten: %'")
                == 0);
  }

  /** Each tenant has an election, a job and a lock. Some jobs fail. */
  private void serve(List<String> tenants) {
    Elections elections = bean(Elections.class);
    LeaderScheduler scheduler = bean(LeaderScheduler.class);
    Set<String> served = ConcurrentHashMap.newKeySet();
    for (String tenant : tenants) {
      scheduler
          .job(tenant)
          .election(tenant)
          .fixedDelay(Duration.ofSeconds(5))
          .schedule(
              () -> {
                elections.runExclusively("stock-" + tenant, PATIENCE, () -> served.add(tenant));
                if (tenant.endsWith("00")) {
                  throw new IllegalStateException("the test lets it fail");
                }
              });
    }
    try (Partitions group = elections.partitions("orders-" + tenants.get(0), 2)) {
      await("it has its partitions", PATIENCE, () -> group.mine().size() == 2);
      await("all tenants are served", PATIENCE, () -> served.containsAll(tenants));
    }
    tenants.forEach(scheduler::cancel);
    tenants.forEach(elections::leave);
  }

  private void outage() {
    await(
        "the table of jobs exists",
        PATIENCE,
        () -> sql("shop", "SELECT count(to_regclass('election_job'))") == 1);
    sql("postgres", "ALTER DATABASE shop ALLOW_CONNECTIONS false");
    sql(
        "postgres",
        "SELECT count(pg_terminate_backend(pid)) FROM pg_stat_activity WHERE datname = 'shop'");
    await("no name is led", PATIENCE, () -> !bean(Election.class).isLeader());
    sql("postgres", "ALTER DATABASE shop ALLOW_CONNECTIONS true");
    int before = standingRuns.get();
    await("the standing job runs again", PATIENCE, () -> standingRuns.get() > before);
  }

  private Level level() throws InterruptedException {
    long heap = Long.MAX_VALUE;
    // The least of some samples has no run and no request in it.
    for (int sample = 0; sample < 3; sample++) {
      TimeUnit.SECONDS.sleep(2);
      ManagementFactory.getMemoryMXBean().gc();
      heap = Math.min(heap, liveHeap());
    }
    return new Level(
        heap,
        ManagementFactory.getThreadMXBean().getThreadCount(),
        sql("postgres", "SELECT count(*) FROM pg_stat_activity WHERE datname = 'shop'"),
        meters());
  }

  /** The present use would also count what other threads have allocated since the collection. */
  private static long liveHeap() {
    return ManagementFactory.getMemoryPoolMXBeans().stream()
        .filter(pool -> pool.getType() == MemoryType.HEAP)
        .mapToLong(pool -> pool.getCollectionUsage().getUsed())
        .sum();
  }

  private static void cleanUpAsTheManualSays() throws IOException {
    Path root = Path.of("").toAbsolutePath();
    while (!Files.isDirectory(root.resolve("docs/applications"))) {
      root = root.resolve("..").normalize();
    }
    String page = Files.readString(root.resolve("docs/applications/operate.md"));
    String section = page.substring(page.indexOf("## Delete retired jobs"));
    for (String block : List.of(section.split("```sql", -1)).subList(1, 3)) {
      sql("shop", block.substring(0, block.indexOf("```")));
    }
  }

  /** Returns the first value of the result; zero if there is none. */
  private static long sql(String database, String text) {
    String url = System.getProperty(URL, "").replace("/shop?", "/" + database + "?");
    try (Connection connection = DriverManager.getConnection(url);
        Statement statement = connection.createStatement()) {
      if (!statement.execute(text)) {
        return 0;
      }
      try (ResultSet rows = statement.getResultSet()) {
        return rows.next() ? rows.getLong(1) : 0;
      }
    } catch (SQLException failure) {
      throw new IllegalStateException(text, failure);
    }
  }
}
