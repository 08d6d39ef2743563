package io.election.jdbc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.election.api.Fence;
import io.election.api.NotLeaderException;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import org.junit.jupiter.api.Test;

class PostgreSqlFenceTest extends FenceContract {

  @Override
  String newDatabase() throws Exception {
    return Servers.newPostgreSqlDatabase("");
  }

  @Override
  String product() {
    return "postgresql";
  }

  @Test
  void checkSharesItsLockAndLimitsTheIdleTimeOfItsTransactionAlone() throws Exception {
    String limit = "idle_in_transaction_session_timeout";
    Fence fence = ada.raise("billing", 1);
    Connection usual = uncommitted(url);
    Connection strict = uncommitted(url, "SET " + limit + " = '9s'");
    fence.check(usual);
    fence.check(strict);
    assertThat(column(strict, "SHOW " + limit)).containsExactly("9s");
    assertThat(column(usual, "SHOW " + limit)).containsExactly("10s");
    usual.commit();
    assertThat(column(usual, "SHOW " + limit)).containsExactly("0");
  }

  @Test
  void ignoredReadOnlyFlagDoesNotSkipTheCheck() throws Exception {
    Fence fence = ada.raise("billing", 1);
    Connection connection = uncommitted(url + "&readOnlyMode=ignore");
    connection.setReadOnly(true);
    write(connection, 1);
    ben.raise("billing", 2);
    assertThatThrownBy(() -> fence.commit(connection)).isInstanceOf(NotLeaderException.class);
  }

  /** Newer drivers begin an XA transaction in this way, and go on reporting auto-commit. */
  @Test
  void transactionThatTheDriverDoesNotReportIsFenced() throws Exception {
    Fence fence = ada.raise("billing", 1);
    Connection connection = closedLater(DriverManager.getConnection(url));
    Servers.execute(connection, "BEGIN", "INSERT INTO entry VALUES (1)");
    fence.check(connection);
    assertThat(column(url, "SELECT token FROM election_fence FOR UPDATE SKIP LOCKED")).isEmpty();
    Servers.execute(connection, "COMMIT", "BEGIN", "INSERT INTO entry VALUES (2)");
    ben.raise("billing", 2);
    assertThatThrownBy(() -> fence.check(connection)).isInstanceOf(NotLeaderException.class);

    assertThatThrownBy(() -> Servers.execute(connection, "SELECT 1 / 0"))
        .isInstanceOf(SQLException.class);
    assertThatThrownBy(() -> fence.check(connection)).hasMessageContaining("is aborted");
    assertThat(entries()).containsExactly("1");
  }

  @Test
  void snapshotFromBeforeTheRaiseIsASerializationFailure() throws Exception {
    ada.raise("billing", 1);
    Connection early =
        uncommitted(url, "SET TRANSACTION ISOLATION LEVEL REPEATABLE READ", "SELECT 1");
    assertThatThrownBy(() -> ben.raise("billing", 2).commit(early))
        .isInstanceOfSatisfying(
            SQLException.class, failure -> assertThat(failure.getSQLState()).isEqualTo("40001"));
  }
}
