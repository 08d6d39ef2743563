package io.election.framework.fence;

import io.election.api.Fence;
import io.election.api.lease.ApplicationResources;
import jakarta.transaction.Status;
import jakarta.transaction.Synchronization;
import jakarta.transaction.TransactionSynchronizationRegistry;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Optional;
import javax.sql.DataSource;

/** Checks fences in the transactions of Quarkus and Jakarta EE. Loaded only where JTA is. */
public final class JtaHook implements TransactionHook {

  private final TransactionSynchronizationRegistry registry;
  private final DataSource database;

  private JtaHook(TransactionSynchronizationRegistry registry, DataSource database) {
    this.registry = registry;
    this.database = database;
  }

  /** Returns the hook; empty if the application has no transaction manager. */
  public static Optional<TransactionHook> of(ApplicationResources resources, DataSource database) {
    Class<TransactionSynchronizationRegistry> type = TransactionSynchronizationRegistry.class;
    return resources
        .find(type, Optional.of("java:comp/TransactionSynchronizationRegistry"))
        .or(() -> resources.find(type, Optional.empty()))
        .map(registry -> new JtaHook(registry, database));
  }

  @Override
  public boolean enlist(Fence fence) {
    int status = registry.getTransactionStatus();
    if (status == Status.STATUS_ACTIVE && registry.getResource(fence) == null) {
      registry.registerInterposedSynchronization(new FenceCheck(fence, database));
      registry.putResource(fence, true);
    }
    return status == Status.STATUS_ACTIVE || status == Status.STATUS_MARKED_ROLLBACK;
  }

  private record FenceCheck(Fence fence, DataSource database) implements Synchronization {

    /** The data source lends the transaction's connection. An exception causes a rollback. */
    @Override
    public void beforeCompletion() {
      try (Connection connection = database.getConnection()) {
        fence.check(connection);
      } catch (SQLException failure) {
        throw new IllegalStateException(
            "the fence cannot be checked: " + failure.getMessage(), failure);
      }
    }

    @Override
    public void afterCompletion(int status) {}
  }
}
