package io.election.jdbc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.election.api.Fence;
import io.election.api.LockNames;
import io.election.api.NotLeaderException;
import io.election.api.internal.TokenNotSeenException;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Each hold of a key raises its fence, so PostgreSQL does that in one statement. */
class PostgreSqlKeyFenceTest extends DatabaseTestBase {

  private static final String KEY = LockNames.of("account", 1);
  private static final String OTHER = LockNames.of("account", 2);
  private static final String DROP_KEY =
      "ALTER TABLE election_fence DROP CONSTRAINT election_fence_pkey; ";

  private final List<String> statements = new CopyOnWriteArrayList<>();
  private String url;
  private FenceTable fences;

  @BeforeEach
  void open() throws Exception {
    url = Servers.newPostgreSqlDatabase("");
    Spy spy = new Spy(pool(Pool.HIKARI, url, 2, true));
    fences = new FenceTable(spy.source(), JdbcOptions.defaults());
    closedLater(fences::close);
    assertThat(fences.refusal()).isEmpty();
    spy.listen(statements::add);
  }

  /** Gives up after one attempt. */
  private Fence raise(long token) throws SQLException {
    return fences.raise(KEY, token, () -> false);
  }

  private List<String> tokens() throws SQLException {
    return column(url, "SELECT token FROM election_fence");
  }

  @Test
  void newAndReturningKeyCostOneStatementEach() throws Exception {
    raise(1);
    raise(2);

    assertThat(statements).hasSize(2);
    assertThat(tokens()).containsExactly("2");
  }

  @Test
  void callsThatShareAGrantCostOneStatementEachAndWriteOnce() throws Exception {
    raise(1);
    String version = "SELECT xmin FROM election_fence WHERE name = '" + KEY + "'";
    List<String> first = column(url, version);

    raise(1);
    raiseBoth(1);

    assertThat(statements).hasSize(3);
    assertThat(column(url, version)).isEqualTo(first);
  }

  @Test
  void otherNamesAreReadBeforeTheyAreWritten() throws Exception {
    fences.raise("billing", 1, () -> false);

    assertThat(statements).hasSize(3).noneMatch(sql -> sql.contains("ON CONFLICT"));
  }

  @Test
  void checkedTransactionStopsOnlyAHigherToken() throws Exception {
    Connection checked = uncommitted(url);
    raise(2).check(checked);

    raise(2);
    assertThatThrownBy(() -> raise(1)).hasMessageContaining("a successor has begun with 2");
    assertThatThrownBy(() -> raise(3))
        .isInstanceOf(NotLeaderException.class)
        .hasMessageContaining("was locked");
    assertThat(tokens()).containsExactly("2");

    checked.commit();
    raise(3);
    assertThat(tokens()).containsExactly("3");
  }

  private Fence raiseBoth(long token) throws SQLException {
    Map<String, Fence> rows = fences.raiseUnlocked(Map.of(KEY, token, OTHER, token));
    assertThat(rows).hasSize(2);
    return fences.join(List.copyOf(rows.values())).orElseThrow();
  }

  @Test
  void oneCheckLocksEachRowOfASet() throws Exception {
    Connection checked = uncommitted(url);
    raiseBoth(1).check(checked);
    String free = LockNames.of("account", 3);

    assertThat(fences.raiseUnlocked(Map.of(KEY, 2L, OTHER, 2L, free, 2L))).containsOnlyKeys(free);
    assertThat(column(checked, "SHOW idle_in_transaction_session_timeout")).containsExactly("10s");

    checked.commit();
    raiseBoth(2);
    assertThat(fences.raiseUnlocked(Map.of(KEY, 1L, OTHER, 3L))).containsOnlyKeys(OTHER);
  }

  @ParameterizedTest
  @ValueSource(strings = {"READ COMMITTED", "REPEATABLE READ", "SERIALIZABLE"})
  void successorOfAnyKeyRefusesTheSet(String isolation) throws Exception {
    long token = 0;
    for (String lost : List.of(KEY, OTHER)) {
      Fence both = raiseBoth(++token);
      Connection open =
          uncommitted(url, "SET TRANSACTION ISOLATION LEVEL " + isolation, "SELECT 1");
      fences.raise(lost, ++token, () -> false);

      assertThatThrownBy(() -> both.check(open))
          .isInstanceOf(NotLeaderException.class)
          .hasMessageContaining(lost);
      open.rollback();
    }
  }

  @Test
  void setNeedsATransactionAndEachOfItsRows() throws Exception {
    Fence both = raiseBoth(1);
    Connection connection = uncommitted(url);
    connection.setAutoCommit(true);
    assertThatThrownBy(() -> both.check(connection)).hasMessageContaining("needs a transaction");

    fences.delete(Map.of(OTHER, 1L));
    assertThatThrownBy(() -> both.check(uncommitted(url)))
        .isInstanceOf(TokenNotSeenException.class)
        .hasMessageContaining(OTHER);
  }

  @Test
  void nothingIsWrittenWithoutAPrimaryKey() throws Exception {
    Servers.execute(url, DROP_KEY);

    assertThatThrownBy(() -> raise(1)).hasMessageContaining("has no primary key");
    assertThat(tokens()).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        DROP_KEY + "ALTER TABLE election_fence ADD PRIMARY KEY (name) DEFERRABLE",
        "CREATE RULE noted AS ON UPDATE TO election_fence DO ALSO NOTIFY fences",
        "ALTER TABLE election_fence RENAME TO stored;"
            + " CREATE VIEW election_fence AS SELECT * FROM stored"
      })
  void unusualTableIsRaisedToo(String change) throws Exception {
    Servers.execute(url, change);

    raise(1);
    raise(2);

    assertThat(tokens()).containsExactly("2");
  }
}
