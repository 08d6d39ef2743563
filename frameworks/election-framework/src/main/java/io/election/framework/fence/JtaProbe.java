package io.election.framework.fence;

import io.election.api.lease.ApplicationResources;
import io.election.api.thread.DaemonThreads;
import jakarta.transaction.NotSupportedException;
import jakarta.transaction.SystemException;
import jakarta.transaction.TransactionManager;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.stream.Stream;
import javax.sql.DataSource;

/**
 * Finds out whether a data source takes part in JTA (rule X7). It has a thread and a transaction of
 * its own, because a query in the caller's would fix its isolation and enlist the data source.
 */
final class JtaProbe {

  private final TransactionManager manager;
  private final DataSource database;
  private volatile boolean hasJoined;

  private JtaProbe(TransactionManager manager, DataSource database) {
    this.manager = manager;
    this.database = database;
  }

  /** Knows the managers of WildFly, Payara and Quarkus. Elsewhere only the commit notices. */
  static Optional<JtaProbe> of(ApplicationResources resources, DataSource database) {
    return Stream.of(
            Optional.of("java:/TransactionManager"),
            Optional.of("java:appserver/TransactionManager"),
            Optional.<String>empty())
        .flatMap(name -> resources.find(TransactionManager.class, name).stream())
        .findFirst()
        .map(manager -> new JtaProbe(manager, database));
  }

  /** Asks the database until the answer has been yes. */
  boolean joins() {
    if (hasJoined) {
      return true;
    }
    FutureTask<Boolean> answer = new FutureTask<>(this::sharesOneSession);
    DaemonThreads.withoutInheritedValues("election-fence-probe", answer).start();
    try {
      if (!answer.get()) {
        return false;
      }
      hasJoined = true;
      return true;
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException("the check of the fence was interrupted", interrupted);
    } catch (ExecutionException failure) {
      throw new IllegalStateException(
          "the fence's data source cannot be checked: " + failure.getCause(), failure);
    }
  }

  /** Auto-commit mode tells nothing: drivers report it during XA, and any pool can turn it off. */
  private boolean sharesOneSession() throws NotSupportedException, SystemException, SQLException {
    manager.begin();
    try (Connection first = database.getConnection();
        Connection second = database.getConnection()) {
      return session(first).equals(session(second));
    } finally {
      manager.rollback();
    }
  }

  private static String session(Connection connection) throws SQLException {
    try (PreparedStatement query =
            connection.prepareStatement(
                switch (connection.getMetaData().getDatabaseProductName()) {
                  // Behind PgBouncer, two transactions may have the same process.
                  case "PostgreSQL" -> "SELECT concat(pg_backend_pid(), ' ', now())";
                  case "H2" -> "SELECT SESSION_ID()";
                  default -> "SELECT CONNECTION_ID()";
                });
        ResultSet row = query.executeQuery()) {
      return row.next() ? row.getString(1) : "";
    }
  }
}
