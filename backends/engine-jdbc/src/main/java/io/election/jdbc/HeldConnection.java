package io.election.jdbc;

import io.election.api.log.QueuedLogger;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.lang.reflect.UndeclaredThrowableException;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.SQLFeatureNotSupportedException;
import java.util.concurrent.Callable;

/**
 * A connection that this module has to close.
 *
 * @param connection runs the statements
 * @param physical the driver's own connection. Only this one is used from a second thread: a
 *     wrapper may answer an abort by borrowing another connection, or by never returning its own
 * @param usualTimeoutMillis its network timeout; negative if the driver or the pool has none
 * @param address its URL without parameters
 */
record HeldConnection(
    Connection connection,
    Connection physical,
    int usualTimeoutMillis,
    String address,
    AutoCloseable closing) {

  private static final Logger LOG = QueuedLogger.create();

  static HeldConnection of(Connection connection) throws SQLException {
    return of(() -> connection, connection);
  }

  /** Blocks until a lazy proxy has fetched its connection. Closes it after a failure. */
  static HeldConnection of(Callable<Connection> opening, AutoCloseable closing)
      throws SQLException {
    HeldConnection held = null;
    try {
      Connection connection = opening.call();
      int timeout = networkTimeout(connection);
      Connection physical = DriverInternals.physical(connection);
      String address = String.valueOf(physical.getMetaData().getURL()).split("[?;]", 2)[0];
      held = new HeldConnection(connection, physical, timeout, address, closing);
      return held;
    } catch (Exception failure) {
      throw SqlFailures.ofDriver(failure);
    } finally {
      if (held == null) {
        quietly(closing);
      }
    }
  }

  private static int networkTimeout(Connection connection) throws SQLException {
    try {
      return connection.getNetworkTimeout();
    } catch (SQLFeatureNotSupportedException | AbstractMethodError none) {
      return -1;
    } catch (SQLException | UndeclaredThrowableException failure) {
      if (SqlFailures.isOfClosedConnection(SqlFailures.ofDriver(failure))) {
        DriverInternals.removeFromPool(connection);
      }
      throw failure;
    }
  }

  /** Returns it for a close that ends the session. On a dead socket, H2 would wait for ever. */
  HeldConnection outsidePool() {
    return new HeldConnection(
        connection,
        physical,
        usualTimeoutMillis,
        address,
        () -> {
          DriverInternals.closeSocketsOfH2(physical);
          closing.close();
        });
  }

  void setNetworkTimeout(long millis) throws SQLException {
    try {
      if (usualTimeoutMillis >= 0) {
        connection.setNetworkTimeout(Runnable::run, (int) millis);
      }
    } catch (SQLFeatureNotSupportedException none) {
      LOG.log(Level.TRACE, "the driver has no network timeout", none);
    }
  }

  boolean isClosed() {
    try {
      return physical.isClosed();
    } catch (SQLException | UndeclaredThrowableException broken) {
      return true;
    }
  }

  /** Closes the socket. Any thread may call this. */
  void abort() {
    DriverInternals.closeSocketsOfH2(physical);
    quietly(() -> physical.abort(Runnable::run));
  }

  /** Closes it so that its pool does not lend it again. */
  void discard() {
    DriverInternals.removeFromPool(connection);
    abort();
    // Most pools drop a connection on which they see a call fail as closed.
    // Drivers differ in which call does that.
    quietly(connection::clearWarnings);
    quietly(() -> connection.setNetworkTimeout(Runnable::run, Math.max(0, usualTimeoutMillis)));
    close();
  }

  void close() {
    quietly(closing);
  }

  private static void quietly(AutoCloseable step) {
    try {
      step.close();
    } catch (Exception failure) {
      LOG.log(Level.DEBUG, "a connection failed while it was closed", failure);
    }
  }
}
