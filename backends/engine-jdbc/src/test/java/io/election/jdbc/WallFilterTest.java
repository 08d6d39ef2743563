package io.election.jdbc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.alibaba.druid.filter.FilterChain;
import com.alibaba.druid.pool.DruidDataSource;
import com.alibaba.druid.proxy.jdbc.ConnectionProxy;
import com.alibaba.druid.proxy.jdbc.PreparedStatementProxy;
import com.alibaba.druid.wall.WallConfig;
import com.alibaba.druid.wall.WallFilter;
import io.election.api.Fence;
import io.election.api.internal.keys.KeyEncoding;
import io.election.api.lease.JobRecord;
import io.election.api.lease.JobStore;
import io.election.api.lease.LeaseException;
import io.election.api.lease.Owner;
import io.election.client.lease.LeaseRecords;
import io.election.client.lease.RecordBackend;
import io.election.fixtures.servers.Ports;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import javax.sql.DataSource;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Test;

/** Druid with its filter {@code wall}, which rejects some of our statements. */
class WallFilterTest extends DatabaseTestBase {

  private static final String LEASES_REMEDY =
      "a data source without that filter in election.jdbc.datasource";
  private static final String RELAXING = "functionCheck, selectUnionCheck and strictSyntaxCheck";

  @Test
  void leasesAreRefusedBeforeATableIsCreated() throws Exception {
    for (String url : List.of(postgreSql(), mariaDb())) {
      LeaseTable table = table(Wrapping.OBSERVED.around(walled(url, _ -> {})), PATIENT);

      assertRefused(() -> table.read(BILLING), LEASES_REMEDY);
      eventually(table.firstLook::isDone);
      assertThatThrownBy(table::requireSupported)
          .isInstanceOf(IllegalArgumentException.class)
          .hasMessageContainingAll("Druid's filter wall", LEASES_REMEDY);
      assertThatThrownBy(() -> column(url, "SELECT name FROM election_lease"))
          .isInstanceOfSatisfying(
              SQLException.class,
              missing -> assertThat(SqlFailures.isMissingTable(missing)).isTrue());

      assertThat(renew(table(druid(url), PATIENT))).isTrue();
    }
  }

  /** In a new JVM, the filter loads its parser during our first statement. */
  @Test
  void startIsRefusedAlthoughTheFirstStatementIsGivenUp() throws Exception {
    DruidDataSource pool = druid(mariaDb());
    CompletableFuture<Void> isLoaded = new CompletableFuture<>();
    CompletableFuture<Void> isLoading = new CompletableFuture<>();
    pool.setProxyFilters(
        List.of(
            new WallFilter() {
              @Override
              public PreparedStatementProxy connection_prepareStatement(
                  FilterChain chain, ConnectionProxy connection, String sql) throws SQLException {
                isLoading.complete(null);
                isLoaded.join();
                return super.connection_prepareStatement(chain, connection, sql);
              }
            }));
    LeaseTable table = table(pool, Duration.ofSeconds(5));
    eventually(() -> isLoading.isDone() && table.firstLook.isCancelled());
    isLoaded.complete(null);

    assertThatThrownBy(table::requireSupported)
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageContainingAll("Druid's filter wall", RELAXING, "without @Fenced");
  }

  @Test
  void laterStatementThatIsRejectedIsPermanentToo() throws Exception {
    DataSource lenient = walled(postgreSql(), wall -> wall.setStrictSyntaxCheck(false));
    LeaseTable table = table(lenient, PATIENT);

    assertThat(table.read(BILLING)).isEmpty();
    assertRefused(
        () -> table.write(held("billing", "ada"), LeaseRecords.NO_VERSION), LEASES_REMEDY);
  }

  @Test
  void jobRecordsOfAnotherEngineAreRefusedOnlyWhereTheyAreRejected() throws Exception {
    DataSource rejecting = walled(postgreSql(), _ -> {});
    assertThatThrownBy(() -> jobs(rejecting).read(List.of("shop/sync")))
        .hasMessageContainingAll("Druid's filter wall", "job records", LEASES_REMEDY);

    JobStore jobs = jobs(walled(mariaDb(), _ -> {}));
    JobRecord job = JobRecord.of("shop/sync", "daily");
    String version = jobs.write(job, JobStore.NO_VERSION).orElseThrow();
    assertThat(jobs.write(job.withFlags(true, false), version)).isPresent();
  }

  @Test
  void fenceNamesTheRemedyThatKeepsItsDataSource() throws Exception {
    assertThat(fences(walled(postgreSql(), _ -> {})).refusal().orElseThrow())
        .contains("Druid's filter wall", RELAXING)
        .doesNotContain("election.jdbc.datasource");

    FenceTable onMariaDb = fences(walled(mariaDb(), _ -> {}));
    onMariaDb.raise(SweepContract.key(1), 1, () -> true);
    assertRefused(() -> sweep(onMariaDb), RELAXING);
  }

  @Test
  void relaxedFilterLetsAllTablesWork() throws Exception {
    for (String url : List.of(postgreSql(), mariaDb())) {
      DataSource database =
          walled(
              url,
              wall -> {
                wall.setFunctionCheck(false);
                wall.setSelectUnionCheck(false);
                wall.setStrictSyntaxCheck(false);
              });
      LeaseTable leases = table(database, PATIENT);
      JobStore jobs = leases.jobStore().orElseThrow();
      FenceTable fences = fences(database);
      String version = JobStore.NO_VERSION;

      // So many that some connection prepares its statements.
      for (int round = 0; round < 2 * PreparingSessions.UNPREPARED_STATEMENTS; round++) {
        assertThat(renew(leases)).isTrue();
        version = jobs.write(JobRecord.of("shop/sync", "daily"), version).orElseThrow();
        commit(fences.raise(SweepContract.key(round), 1, () -> true), database);
      }
      RecordBackend backend = new RecordBackend(leases, () -> 0);
      for (int key = 0; key < 3; key++) {
        assertThat(
                backend.acquire(List.of(SweepContract.key(key)), new Owner("ada", "", "1"), HASTY))
            .hasSize(1);
      }
      Map<String, Fence> set =
          fences.raiseUnlocked(Map.of(SweepContract.key(0), 2L, SweepContract.key(1), 2L));
      commit(fences.join(List.copyOf(set.values())).orElse(_ -> {}), database);
      commit(fences.raise("billing", 1, () -> true), database);
      sweep(fences);
      leases.delete(List.copyOf(leases.list("billing").values()));

      assertThat(fences.tokens()).isEqualTo(Map.of("billing", 1L));
      assertThat(leases.read(BILLING)).isEmpty();
    }
  }

  @Test
  void outageIsNoRefusal() {
    DruidDataSource away = walled("jdbc:postgresql://127.0.0.1:" + Ports.free() + "/x", _ -> {});
    away.setMaxWait(100);
    LeaseTable table = table(away, PATIENT).requireSupported();

    assertThatThrownBy(() -> table.read(BILLING))
        .isInstanceOfSatisfying(
            LeaseException.class, outage -> assertThat(outage.isPermanent()).isFalse());
  }

  private static void sweep(FenceTable fences) throws LeaseException {
    fences.delete(fences.tokensOfKeys(KeyEncoding.prefixOf("my_lock"), 100));
  }

  private static void commit(Fence fence, DataSource database) throws SQLException {
    try (Connection connection = database.getConnection()) {
      connection.setAutoCommit(false);
      fence.commit(connection);
    }
  }

  private FenceTable fences(DataSource database) {
    FenceTable fences =
        new FenceTable(
            database,
            JdbcOptions.defaults(),
            MigrationWait.byClassPath(),
            JdbcTimeouts.of(PATIENT));
    closedLater(fences::close);
    return fences;
  }

  private JobStore jobs(DataSource database) {
    var opened =
        JobTable.open(database, PATIENT, JdbcOptions.defaults(), MigrationWait.byClassPath());
    closedLater(opened.close()::run);
    return opened.store();
  }

  private static void assertRefused(ThrowingCallable call, String remedy) {
    assertThatThrownBy(call)
        .hasMessageContainingAll("Druid's filter wall", remedy)
        .isInstanceOfSatisfying(
            LeaseException.class, refusal -> assertThat(refusal.isPermanent()).isTrue());
  }

  private static String postgreSql() throws Exception {
    return Servers.newPostgreSqlDatabase("");
  }

  private static String mariaDb() throws Exception {
    return Servers.newDatabase(Servers.mariaDb(), "mariadb");
  }

  private DruidDataSource druid(String url) {
    DruidDataSource pool = closedLater(new DruidDataSource());
    pool.setUrl(url);
    pool.setTestWhileIdle(false);
    return pool;
  }

  /** The filter has its default rules, and then the changes. */
  private DruidDataSource walled(String url, Consumer<WallConfig> changes) {
    WallConfig rules =
        new WallConfig(
            "META-INF/druid/wall/" + (url.contains("postgresql") ? "postgres" : "mysql"));
    changes.accept(rules);
    WallFilter wall = new WallFilter();
    wall.setConfig(rules);
    DruidDataSource pool = druid(url);
    pool.setProxyFilters(List.of(wall));
    return pool;
  }
}
