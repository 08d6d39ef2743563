package io.election.jdbc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.election.api.Fence;
import io.election.api.LeaderCall;
import io.election.api.NotLeaderException;
import io.election.api.internal.FenceRollbacks;
import io.election.api.internal.LeaderMarks;
import io.election.tasks.internal.JobDriver;
import io.election.tasks.internal.JobThreads;
import io.election.tasks.internal.MemoryJobStore;
import io.election.tasks.internal.SingleFiring;
import io.election.tasks.schedule.JobRunner;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.FutureTask;
import javax.sql.DataSource;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A leader is frozen by not using its connection, which is all that the database can see. */
abstract class FenceContract extends DatabaseTestBase {

  String url;
  JdbcFences ada;
  JdbcFences ben;

  abstract String newDatabase() throws Exception;

  abstract String product();

  @BeforeEach
  void open() throws Exception {
    url = newDatabase();
    Servers.execute(url, "CREATE TABLE entry (token BIGINT)");
    DataSource database = pool(Pool.HIKARI, url, 3, true);
    ada = closedLater(JdbcFences.on(database));
    ben = closedLater(JdbcFences.on(database));
  }

  static void write(Connection connection, long token) throws SQLException {
    Servers.execute(connection, "INSERT INTO entry VALUES (" + token + ")");
  }

  List<String> entries() throws SQLException {
    return column(url, "SELECT token FROM entry ORDER BY token");
  }

  FutureTask<Fence> benTakesOver(long token) {
    FutureTask<Fence> raising = new FutureTask<>(() -> ben.raise("billing", token));
    new Thread(raising).start();
    return raising;
  }

  @Test
  void onlyTheFencePreventsStaleCommitsAtEachIsolationLevel() throws Exception {
    for (int level :
        List.of(
            Connection.TRANSACTION_READ_UNCOMMITTED,
            Connection.TRANSACTION_READ_COMMITTED,
            Connection.TRANSACTION_REPEATABLE_READ,
            Connection.TRANSACTION_SERIALIZABLE)) {
      assertThat(staleCommits(level, true, 50)).as("fenced, level %d", level).isZero();
      assertThat(staleCommits(level, false, 5)).as("not fenced, level %d", level).isPositive();
    }
  }

  /** A refusal of the successor fails the test. */
  private int staleCommits(int level, boolean isFenced, int freezes) throws Exception {
    Random random = new Random(level);
    String name = level + " " + isFenced;
    Servers.execute(url, "DELETE FROM entry");
    Connection frozen = uncommitted(url);
    Connection successor = uncommitted(url);
    frozen.setTransactionIsolation(level);
    successor.setTransactionIsolation(level);
    for (long token = 1; token < 2L * freezes; token += 2) {
      Fence fence = ada.raise(name, token);
      int point = random.nextInt(3);
      for (int step = 0; step < 3; step++) {
        if (step == point) {
          Fence next = ben.raise(name, token + 1);
          write(successor, token + 1);
          next.commit(successor);
        }
        if (step < 2) {
          write(frozen, token);
        }
      }
      if (isFenced) {
        assertThatThrownBy(() -> fence.commit(frozen)).isInstanceOf(NotLeaderException.class);
      }
      frozen.commit();
    }
    assertThat(column(url, "SELECT token FROM entry WHERE MOD(token, 2) = 0")).hasSize(freezes);
    return column(url, "SELECT DISTINCT token FROM entry WHERE MOD(token, 2) = 1").size();
  }

  @Test
  void successorWaitsForACheckedTransactionAndSaysSo() throws Exception {
    Fence fence = ada.raise("billing", 1);
    Connection frozen = uncommitted(url, "INSERT INTO entry VALUES (1)");
    fence.check(frozen);
    FutureTask<Fence> raising = benTakesOver(2);
    eventually(() -> raising.isDone() || logged().toString().contains("waits for a transaction"));
    assertThat(raising).isNotDone();
    ben.raise("other", 2).commit(uncommitted(url));
    frozen.commit();
    raising.get().commit(uncommitted(url, "INSERT INTO entry VALUES (2)"));
    assertThat(entries()).containsExactly("1", "2");
  }

  @Test
  void rollbackIsCountedAndLoggedAndOnlyARefusedHolderIsAdvisedOfTheFloor() throws Exception {
    long before = FenceRollbacks.count();
    Fence fence = ada.raise("billing", 1);
    ben.raise("billing", 2).commit(uncommitted(url));

    for (int time = 0; time < 2; time++) {
      assertThatThrownBy(() -> fence.commit(uncommitted(url)))
          .hasMessageEndingWith("a successor has begun with 2");
    }
    assertThatThrownBy(() -> ben.raise("billing", 1)).hasMessageContaining("election.token-floor");
    FenceTable table = new FenceTable(pool(Pool.HIKARI, url, 2, true), JdbcOptions.defaults());
    try (AutoCloseable closing = table::close) {
      assertThatThrownBy(() -> table.raise("billing", 1, () -> false))
          .as("after the end of the lease")
          .hasMessageEndingWith("a successor has begun with 2");
    }

    assertThat(FenceRollbacks.count() - before).isEqualTo(2);
    assertThat(logged().toString())
        .containsOnlyOnce("rolls a transaction back: the fence of billing refuses the token 1");
  }

  @Test
  void transactionCostsOneStatement() throws Exception {
    Spy spy = new Spy(pool(Pool.HIKARI, url, 2, false));
    JdbcFences fences = closedLater(JdbcFences.on(spy.source()));
    fences.raise("billing", 1);
    List<String> statements = new CopyOnWriteArrayList<>();
    spy.listen(statements::add);
    fences.raise("billing", 1).commit(closedLater(spy.source().getConnection()));
    assertThat(statements).hasSize(1);
  }

  @Test
  void rowNeverFallsAndReturnsAfterADeletion() throws Exception {
    String name = "€".repeat(300);
    Fence fence = ben.raise(name, 2);
    assertThatThrownBy(() -> ada.raise(name, 1)).isInstanceOf(NotLeaderException.class);
    Servers.execute(url, "DELETE FROM election_fence");
    assertThatThrownBy(() -> fence.commit(uncommitted(url, "INSERT INTO entry VALUES (2)")))
        .hasMessageContaining("was reset");
    ben.raise(name, 2).commit(uncommitted(url, "INSERT INTO entry VALUES (2)"));
    assertThat(entries()).containsExactly("2");
  }

  @Test
  void autoCommitIsRefusedAndReadingIsNot() throws Exception {
    Fence fence = ada.raise("billing", 1);
    Connection connection = closedLater(DriverManager.getConnection(url));
    assertThatThrownBy(() -> fence.check(connection)).hasMessageContaining("auto-commit");
    connection.setAutoCommit(false);
    connection.setReadOnly(true);
    assertThat(column(connection, "SELECT token FROM entry")).isEmpty();
    fence.commit(connection);
  }

  @Test
  void shippedScriptIsTheTable() throws Exception {
    FenceTable table =
        new FenceTable(pool(Pool.HIKARI, url, 2, true), JdbcOptions.defaults().createTable(false));
    closedLater(table::close);
    assertThat(table.refusal().orElseThrow()).contains(product() + "-fence.sql");
    String script = script("schema/" + product() + "-fence.sql");
    Servers.execute(url, script);
    assertThat(table.refusal()).isEmpty();
    RowFence fence = (RowFence) table.raise("billing", 1, () -> true);
    assertThat(FenceTable.KIND.definition(fence.table().dialect(), "election_fence"))
        .isEqualTo(script);
  }

  @Test
  void exclusionWaitsForACheckedTransactionOfTheSameToken() throws Exception {
    FenceTable table = new FenceTable(pool(Pool.HIKARI, url, 3, true), JdbcOptions.defaults());
    closedLater(table::close);
    Fence fence = ada.raise("job:billing", 1);
    Connection checked = uncommitted(url, "INSERT INTO entry VALUES (1)");
    fence.check(checked);
    assertThatThrownBy(() -> table.exclude("job:billing", 1))
        .hasMessageContaining("has locked the fence");
    checked.commit();
    table.exclude("job:billing", 1);
    fence.commit(uncommitted(url));

    table.exclude("job:billing", 3);
    table.exclude("job:billing", 2);
    assertThatThrownBy(() -> fence.commit(uncommitted(url))).hasMessageContaining("begun with 3");
  }

  @Test
  void runOnceCommitsUntilItIsAbandoned() throws Exception {
    JobDriver driver =
        new JobDriver(
            new MemoryJobStore(),
            LeaderMarks.NONE,
            new JobRunner("ada", Duration.ofMinutes(1), 0.05, () -> "run"),
            new JobThreads(System::nanoTime));
    FutureTask<Boolean> task =
        new FutureTask<>(
            () -> {
              Fence fence = ada.raise(LeaderCall.current());
              fence.commit(uncommitted(url, "INSERT INTO entry VALUES (1)"));
              driver.abandoned("billing", "run");
              Thread.interrupted();
              fence.commit(uncommitted(url, "INSERT INTO entry VALUES (2)"));
              return true;
            });
    assertThat(SingleFiring.run(driver, "billing", Instant.now(), task)).isTrue();
    assertThatThrownBy(task::get).hasCauseInstanceOf(NotLeaderException.class);
    assertThat(entries()).containsExactly("1");
  }
}
