package io.election.spring.internal.transactions;

import io.election.api.internal.OwnedConnections;
import io.election.engine.loop.GrantedCall;
import io.election.framework.calls.internal.OuterTransactions;
import io.election.spring.internal.LibraryObjects;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import javax.sql.DataSource;
import org.springframework.jdbc.datasource.ConnectionHandle;
import org.springframework.jdbc.datasource.ConnectionHolder;
import org.springframework.jdbc.datasource.ConnectionProxy;
import org.springframework.jdbc.datasource.DataSourceTransactionManager;
import org.springframework.jdbc.datasource.SimpleConnectionHandle;
import org.springframework.test.context.transaction.TestTransaction;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/** Inspects the thread's JDBC transactions. Loaded only where {@code spring-jdbc} is. */
public final class JdbcTransactions {

  private static final boolean HAS_TESTS =
      LibraryObjects.isPresent("org.springframework.test.context.transaction.TestTransaction");

  private JdbcTransactions() {}

  /**
   * Checks each connection of the thread's transactions, unless a test has begun one for itself.
   */
  public static void checkSnapshots(OuterTransactions outer, GrantedCall grant) {
    if (!SpringTransactionEnd.isAhead() || (HAS_TESTS && TestTransaction.isActive())) {
      return;
    }
    // A copy, since a wrapper of a connection may bind another one.
    for (Object bound : List.copyOf(TransactionSynchronizationManager.getResourceMap().values())) {
      ConnectionHandle handle =
          bound instanceof ConnectionHolder holder ? holder.getConnectionHandle() : null;
      if (handle != null) {
        outer.checkSnapshot(grant, bound, () -> inTransaction(handle.getConnection()));
      }
    }
  }

  private static Optional<Connection> inTransaction(Connection connection) throws SQLException {
    // A lazy connection tells only by its text that it has no target yet. Opening it here would
    // choose a routing data source's target before the body has set the key.
    boolean isUnopened = connection.toString().contains("Lazy Connection proxy");
    // Spring also binds the connections of other data sources, which stay outside the transaction.
    return isUnopened || connection.getAutoCommit() ? Optional.empty() : Optional.of(connection);
  }

  /**
   * Returns the holder of each connection that has a transaction of its own, as none has in JTA.
   */
  static List<Object> open() {
    return !SpringTransactionEnd.isAhead()
        ? List.of()
        : TransactionSynchronizationManager.getResourceMap().entrySet().stream()
            .filter(bound -> isTransaction(bound.getKey(), bound.getValue()))
            .map(Map.Entry::getValue)
            .toList();
  }

  /** A template or a transaction-aware data source wraps the connection that it lends. */
  private static boolean isInOpen(Connection connection) {
    List<Connection> owned =
        open().stream().map(holder -> ((ConnectionHolder) holder).getConnection()).toList();
    return !owned.isEmpty()
        && (owned.contains(connection)
            || Wrappers.all(connection, ConnectionProxy.class, ConnectionProxy::getTargetConnection)
                .anyMatch(
                    proxy -> owned.contains(proxy) || owned.contains(proxy.getTargetConnection())));
  }

  /** Tells {@code Fence.commit} which connections Spring commits. It also loads without Spring. */
  public static final class Owner implements OwnedConnections.Owner {
    private static final boolean HAS_JDBC =
        Owner.class.getResource("/org/springframework/jdbc/datasource/ConnectionHolder.class")
            != null;

    @Override
    public boolean owns(Connection connection) {
      return HAS_JDBC && isInOpen(connection);
    }
  }

  private static boolean isTransaction(Object key, Object resource) {
    if (!(key instanceof DataSource database && resource instanceof ConnectionHolder holder)) {
      return false;
    }
    // Only the transaction managers for JPA and Hibernate bind handles of another class.
    ConnectionHandle handle = holder.getConnectionHandle();
    return handle instanceof SimpleConnectionHandle
        ? new JdbcTransaction(database).exists()
        : handle != null;
  }

  /**
   * Only a manager can tell a transaction from a bound connection of a pool without auto-commit.
   */
  private static final class JdbcTransaction extends DataSourceTransactionManager {
    JdbcTransaction(DataSource database) {
      super(database);
    }

    boolean exists() {
      return isExistingTransaction(doGetTransaction());
    }
  }
}
