package io.election.framework.calls.internal;

import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import io.election.engine.loop.GrantedCall;
import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.sql.DatabaseMetaData;
import java.sql.SQLException;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A failed probe does not show that a transaction has no snapshot (rule O7). */
class FailedProbeTest {

  @ParameterizedTest
  @ValueSource(strings = {"MySQL", "MariaDB"})
  void transactionThatCannotBeProbedIsRefused(String product) {
    Connection connection =
        answering(
            Connection.class,
            Map.of(
                "getMetaData",
                about(product),
                "getTransactionIsolation",
                Connection.TRANSACTION_REPEATABLE_READ));

    assertThatIllegalStateException()
        .isThrownBy(() -> check(connection))
        .withMessageContainingAll("createStatement is forbidden", "use READ COMMITTED");
  }

  @Test
  void failedTransactionOfPostgreSqlAndClosedConnectionAreLeftToTheApplication() {
    Connection failed = answering(Connection.class, Map.of("getMetaData", about("PostgreSQL")));

    assertThatCode(() -> check(failed)).doesNotThrowAnyException();
    assertThatCode(() -> check(answering(Connection.class, Map.of()))).doesNotThrowAnyException();
  }

  private static void check(Connection connection) {
    new OuterTransactions()
        .checkSnapshot(
            new GrantedCall("stock", "Shop.sell()", false),
            new Object(),
            () -> Optional.of(connection));
  }

  private static DatabaseMetaData about(String product) {
    return answering(DatabaseMetaData.class, Map.of("getDatabaseProductName", product));
  }

  /** Returns an object whose other methods fail. */
  private static <T> T answering(Class<T> type, Map<String, Object> answers) {
    return type.cast(
        Proxy.newProxyInstance(
            FailedProbeTest.class.getClassLoader(),
            new Class<?>[] {type},
            (_, method, _) ->
                Optional.ofNullable(answers.get(method.getName()))
                    .orElseThrow(() -> new SQLException(method.getName() + " is forbidden"))));
  }
}
