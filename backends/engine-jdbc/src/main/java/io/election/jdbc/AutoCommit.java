package io.election.jdbc;

import io.election.api.log.QueuedLogger;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import javax.sql.DataSource;

/**
 * Turns auto-commit on, which would commit an open transaction. That transaction may hold the
 * writes of a careless borrower, which must be rolled back. In PostgreSQL it may also hold the
 * pool's {@code SET}, which must survive.
 */
final class AutoCommit {
  private static final Logger LOG = QueuedLogger.create();

  private AutoCommit() {}

  static void turnOn(HeldConnection held, DataSource database) throws SQLException {
    Connection connection = held.connection();
    boolean isOpen = DriverInternals.isInPostgreSqlTransaction(held.physical());
    KnownPool pool = isOpen ? KnownPool.behind(database).orElse(null) : null;
    boolean mayBeSetup =
        pool == null || (pool.rollsBack() && pool.schema().or(pool::initSql).isPresent());
    if (isOpen && mayBeSetup && hasWrittenNothing(held)) {
      connection.setAutoCommit(true);
      return;
    }
    connection.rollback();
    connection.setAutoCommit(true);
    if (pool != null) {
      repeatSetup(connection, pool);
    }
  }

  private static boolean hasWrittenNothing(HeldConnection held) {
    try (Statement statement = held.connection().createStatement();
        ResultSet id = statement.executeQuery("SELECT pg_catalog.txid_current_if_assigned()")) {
      return id.next() && id.getString(1) == null;
    } catch (SQLException failedTransaction) {
      return false;
    }
  }

  static void repeatSetup(Connection connection, KnownPool pool) throws SQLException {
    if (pool.schema().isPresent()) {
      connection.setSchema(pool.schema().get().toString());
    }
    if (pool.initSql().isPresent()) {
      try (Statement statement = connection.createStatement()) {
        statement.execute(pool.initSql().get().toString());
      } catch (SQLException failure) {
        // It may create an object, and have been committed before.
        LOG.log(Level.DEBUG, "the pool's initial SQL cannot run twice", failure);
      }
    }
  }
}
