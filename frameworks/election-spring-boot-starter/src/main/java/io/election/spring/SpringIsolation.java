package io.election.spring;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.Collections;
import java.util.Map;
import java.util.WeakHashMap;
import javax.sql.DataSource;
import org.springframework.jdbc.datasource.ConnectionHandle;
import org.springframework.jdbc.datasource.ConnectionHolder;
import org.springframework.jdbc.datasource.DataSourceTransactionManager;
import org.springframework.jdbc.datasource.SimpleConnectionHandle;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/** Inspects the thread's JDBC transactions. Loaded only where {@code spring-jdbc} is. */
final class SpringIsolation {

  /** By data source, since a driver asks the server each time. */
  private final Map<Object, Integer> defaults = Collections.synchronizedMap(new WeakHashMap<>());

  /** Returns a level of {@link Connection}, which is {@code TRANSACTION_NONE} if it is unknown. */
  int ofThisThread() {
    if (!SpringTransactionEnd.isAhead()) {
      return Connection.TRANSACTION_NONE;
    }
    Integer stated = TransactionSynchronizationManager.getCurrentTransactionIsolationLevel();
    return stated != null
        ? stated
        : TransactionSynchronizationManager.getResourceMap().entrySet().stream()
            .mapToInt(bound -> defaultOf(bound.getKey(), bound.getValue()))
            .max()
            .orElse(Connection.TRANSACTION_NONE);
  }

  /** Returns whether several data sources have a transaction of their own, as none has in JTA. */
  static boolean hasSeveralTransactions() {
    return SpringTransactionEnd.isAhead()
        && TransactionSynchronizationManager.getResourceMap().entrySet().stream()
                .filter(bound -> isTransaction(bound.getKey(), bound.getValue()))
                .count()
            > 1;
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

  private int defaultOf(Object database, Object resource) {
    ConnectionHandle handle =
        resource instanceof ConnectionHolder holder ? holder.getConnectionHandle() : null;
    try {
      // Spring also binds the connections of other data sources, which stay outside the
      // transaction.
      if (handle == null
          || (handle instanceof SimpleConnectionHandle && handle.getConnection().getAutoCommit())) {
        return Connection.TRANSACTION_NONE;
      }
      Integer known = defaults.get(database);
      if (known == null) {
        known = handle.getConnection().getTransactionIsolation();
        defaults.put(database, known);
      }
      return known;
    } catch (SQLException | RuntimeException broken) {
      // The application's next statement reports it.
      return Connection.TRANSACTION_NONE;
    }
  }
}
