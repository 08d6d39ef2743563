package io.election.spring;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.Collections;
import java.util.Map;
import java.util.WeakHashMap;
import org.springframework.jdbc.datasource.ConnectionHandle;
import org.springframework.jdbc.datasource.ConnectionHolder;
import org.springframework.jdbc.datasource.SimpleConnectionHandle;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/** Finds the isolation of the thread's transaction. Loaded only where {@code spring-jdbc} is. */
final class SpringIsolation {

  /** By data source, since a driver asks the server each time. */
  private final Map<Object, Integer> defaults = Collections.synchronizedMap(new WeakHashMap<>());

  /** Returns a level of {@link Connection}, which is {@code TRANSACTION_NONE} if it is unknown. */
  int ofThisThread() {
    // A listener that runs after the commit has a transaction, but no synchronization.
    if (!TransactionSynchronizationManager.isActualTransactionActive()
        || !TransactionSynchronizationManager.isSynchronizationActive()) {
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
