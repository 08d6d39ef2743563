package io.election.quarkus.runtime;

import io.election.api.internal.LibraryMismatch;
import io.election.api.lease.ApplicationResources;
import io.election.engine.loop.GrantedCall;
import io.election.framework.calls.internal.OuterTransactions;
import io.quarkus.arc.Arc;
import io.quarkus.arc.InjectableBean;
import io.quarkus.arc.InstanceHandle;
import io.quarkus.runtime.LaunchMode;
import jakarta.enterprise.inject.Any;
import jakarta.transaction.Status;
import jakarta.transaction.TransactionSynchronizationRegistry;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Optional;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;

/**
 * Checks the isolation of the connections that the thread's transaction has taken so far. It uses
 * reflection, since an application may have no Agroal.
 */
final class AgroalIsolation {

  private final ApplicationResources resources;
  private final OuterTransactions outer = new OuterTransactions();

  AgroalIsolation(ApplicationResources resources) {
    this.resources = resources;
  }

  /** See {@link OuterTransactions#checkSnapshot}. A test's own transaction is not checked. */
  void check(GrantedCall grant) {
    Object transaction =
        resources
            .find(TransactionSynchronizationRegistry.class, Optional.empty())
            .filter(registry -> registry.getTransactionStatus() == Status.STATUS_ACTIVE)
            .map(TransactionSynchronizationRegistry::getTransactionKey)
            .orElse(null);
    if (transaction == null || isInTestTransaction()) {
      return;
    }
    Arc.container().listAll(DataSource.class, Any.Literal.INSTANCE).stream()
        // Asking for a bean of the application's own might make another pool.
        .filter(handle -> handle.getBean().getKind() == InjectableBean.Kind.SYNTHETIC)
        .filter(handle -> handle.getBean().isActive())
        .map(InstanceHandle::get)
        .filter(AgroalIsolation::isEnlisted)
        .forEach(database -> check(grant, transaction, database));
  }

  private void check(GrantedCall grant, Object transaction, DataSource database) {
    // The pool lends the connection that the transaction has.
    try (Connection enlisted = database.getConnection()) {
      outer.checkSnapshot(grant, transaction, () -> Optional.of(enlisted));
    } catch (SQLException broken) {
      // The application's next statement reports it.
    }
  }

  private static boolean isInTestTransaction() {
    return LaunchMode.current() == LaunchMode.TEST
        && StackWalker.getInstance()
            .walk(
                frames ->
                    frames.anyMatch(
                        frame -> frame.getClassName().endsWith(".TestTransactionInterceptor")));
  }

  private static boolean isEnlisted(DataSource database) {
    try {
      Object keys = get(database, "AgroalDataSource", "getConfiguration");
      Object pool =
          get(keys, "configuration.AgroalDataSourceConfiguration", "connectionPoolConfiguration");
      Object jta =
          get(pool, "configuration.AgroalConnectionPoolConfiguration", "transactionIntegration");
      return get(jta, "transaction.TransactionIntegration", "getTransactionAware") != null;
    } catch (NoSuchMethodException | IllegalAccessException changed) {
      LibraryMismatch.warn(
          "Agroal", changed.toString(), "a lock inside an old snapshot is not refused");
      return false;
    } catch (ReflectiveOperationException | IllegalArgumentException otherPool) {
      return false;
    }
  }

  private static @Nullable Object get(@Nullable Object target, String type, String getter)
      throws ReflectiveOperationException {
    return Class.forName(
            "io.agroal.api." + type, false, Thread.currentThread().getContextClassLoader())
        .getMethod(getter)
        .invoke(target);
  }
}
