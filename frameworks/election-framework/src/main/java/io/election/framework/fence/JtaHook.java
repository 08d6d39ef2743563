package io.election.framework.fence;

import io.election.api.Fence;
import io.election.api.lease.ApplicationResources;
import io.election.api.log.QueuedLogger;
import jakarta.transaction.Status;
import jakarta.transaction.Synchronization;
import jakarta.transaction.TransactionSynchronizationRegistry;
import java.lang.System.Logger.Level;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import javax.sql.DataSource;

/** Checks fences in the transactions of Quarkus and Jakarta EE. Loaded only where JTA is. */
public final class JtaHook implements TransactionHook {

  private final TransactionSynchronizationRegistry registry;
  private final DataSource database;
  private final AtomicBoolean hasProbed = new AtomicBoolean();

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
      registry.registerInterposedSynchronization(new FenceCheck(fence, this));
      registry.putResource(fence, true);
    }
    return status == Status.STATUS_ACTIVE || status == Status.STATUS_MARKED_ROLLBACK;
  }

  private void check(Fence fence) throws SQLException {
    try (Connection connection = database.getConnection()) {
      fence.check(connection);
      if (!hasProbed.getAndSet(true) && !isShared(connection)) {
        QueuedLogger.create()
            .log(
                Level.WARNING,
                "the fence's data source lends a connection that is not the JTA transaction's, so the writes of fenced methods are not fenced; name a JTA data source in election.fence.datasource");
      }
    }
  }

  /** The check notices auto-commit mode, but not a pool that ignores JTA and has it turned off. */
  private boolean isShared(Connection first) throws SQLException {
    String session = session(first);
    Connection second;
    try {
      second = database.getConnection();
    } catch (SQLException exhausted) {
      return false;
    }
    try (second) {
      return session.equals(session(second));
    }
  }

  private static String session(Connection connection) throws SQLException {
    try (PreparedStatement query =
            connection.prepareStatement(
                switch (connection.getMetaData().getDatabaseProductName()) {
                  case "PostgreSQL" -> "SELECT pg_backend_pid()";
                  case "H2" -> "SELECT SESSION_ID()";
                  default -> "SELECT CONNECTION_ID()";
                });
        ResultSet row = query.executeQuery()) {
      return row.next() ? row.getString(1) : "";
    }
  }

  private record FenceCheck(Fence fence, JtaHook hook) implements Synchronization {

    /** The data source lends the transaction's connection. An exception causes a rollback. */
    @Override
    public void beforeCompletion() {
      try {
        hook.check(fence);
      } catch (SQLException failure) {
        throw new IllegalStateException(
            "the fence cannot be checked: " + failure.getMessage(), failure);
      }
    }

    @Override
    public void afterCompletion(int status) {}
  }
}
