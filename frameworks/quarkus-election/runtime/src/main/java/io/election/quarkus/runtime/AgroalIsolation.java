package io.election.quarkus.runtime;

import io.election.api.lease.ApplicationResources;
import io.quarkus.arc.Arc;
import io.quarkus.arc.InjectableBean;
import io.quarkus.arc.InstanceHandle;
import jakarta.enterprise.inject.Any;
import jakarta.transaction.Status;
import jakarta.transaction.TransactionSynchronizationRegistry;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;

/**
 * Finds the isolation of the connections that the thread's transaction has taken so far. It uses
 * reflection, since an application may have no Agroal.
 */
final class AgroalIsolation {

  private final ApplicationResources resources;

  /** By data source, since a driver asks the server each time. */
  private final Map<DataSource, Integer> known = new ConcurrentHashMap<>();

  AgroalIsolation(ApplicationResources resources) {
    this.resources = resources;
  }

  /** Returns a level of {@link Connection}, which is {@code TRANSACTION_NONE} if it is unknown. */
  int ofThisThread() {
    if (resources
        .find(TransactionSynchronizationRegistry.class, Optional.empty())
        .filter(registry -> registry.getTransactionStatus() == Status.STATUS_ACTIVE)
        .isEmpty()) {
      return Connection.TRANSACTION_NONE;
    }
    return Arc.container().listAll(DataSource.class, Any.Literal.INSTANCE).stream()
        // Asking for a bean of the application's own might make another pool.
        .filter(handle -> handle.getBean().getKind() == InjectableBean.Kind.SYNTHETIC)
        .filter(handle -> handle.getBean().isActive())
        .mapToInt(this::of)
        .max()
        .orElse(Connection.TRANSACTION_NONE);
  }

  private int of(InstanceHandle<DataSource> bean) {
    try {
      DataSource database = bean.get();
      if (!isEnlisted(database)) {
        return Connection.TRANSACTION_NONE;
      }
      Integer level = known.get(database);
      if (level == null) {
        // The pool lends the connection that the transaction has.
        try (Connection enlisted = database.getConnection()) {
          level = enlisted.getTransactionIsolation();
        }
        known.put(database, level);
      }
      return level;
    } catch (ReflectiveOperationException | SQLException | RuntimeException unknown) {
      // It is another pool, or the application's next statement reports it.
      return Connection.TRANSACTION_NONE;
    }
  }

  private static boolean isEnlisted(DataSource database) throws ReflectiveOperationException {
    Object keys = get(database, "AgroalDataSource", "getConfiguration");
    Object pool =
        get(keys, "configuration.AgroalDataSourceConfiguration", "connectionPoolConfiguration");
    Object jta =
        get(pool, "configuration.AgroalConnectionPoolConfiguration", "transactionIntegration");
    return get(jta, "transaction.TransactionIntegration", "getTransactionAware") != null;
  }

  private static @Nullable Object get(@Nullable Object target, String type, String getter)
      throws ReflectiveOperationException {
    return Class.forName(
            "io.agroal.api." + type, false, Thread.currentThread().getContextClassLoader())
        .getMethod(getter)
        .invoke(target);
  }
}
