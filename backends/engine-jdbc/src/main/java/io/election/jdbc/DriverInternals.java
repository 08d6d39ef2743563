package io.election.jdbc;

import io.election.api.log.QueuedLogger;
import java.io.Closeable;
import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.lang.reflect.Field;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.SQLWarning;
import java.sql.Statement;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Reaches by reflection what JDBC does not offer, since this module depends on no driver. Each
 * method has a safe result where the driver is another one.
 */
final class DriverInternals {

  private static final Logger LOG = QueuedLogger.create();

  private DriverInternals() {}

  /** A class of the application, or of this module's class path. */
  static Optional<Class<?>> find(String name) {
    return find(name, Thread.currentThread().getContextClassLoader())
        .or(() -> find(name, DriverInternals.class.getClassLoader()));
  }

  private static Optional<Class<?>> find(String name, @Nullable ClassLoader loader) {
    try {
      return Optional.of(Class.forName(name, false, loader));
    } catch (ClassNotFoundException | LinkageError absent) {
      return Optional.empty();
    }
  }

  /**
   * Keeps PostgreSQL's driver from preparing a statement under a name. That would stay in the
   * session, which fails behind PgBouncer, and keep a plan that was made for an empty table.
   */
  static void keepUnnamed(Statement statement, Class<?> pgStatement) {
    try {
      pgStatement
          .getMethod("setPrepareThreshold", int.class)
          .invoke(statement.unwrap(pgStatement), 0);
    } catch (ReflectiveOperationException | SQLException otherDriver) {
      LOG.log(Level.TRACE, "the driver prepares statements as it is configured", otherDriver);
    }
  }

  /**
   * Asks the server to cancel a statement. PostgreSQL's driver sends only one request for each
   * statement, but any number for a connection.
   */
  static void cancel(Statement statement, Connection connection) throws SQLException {
    Optional<Class<?>> type = find("org.postgresql.PGConnection");
    if (type.isPresent() && connection.isWrapperFor(type.get())) {
      try {
        type.get().getMethod("cancelQuery").invoke(connection.unwrap(type.get()));
        return;
      } catch (ReflectiveOperationException otherDriver) {
        LOG.log(Level.TRACE, "the connection does not cancel its statement", otherDriver);
      }
    }
    statement.cancel();
  }

  /**
   * Whether PostgreSQL warns that it stopped waiting for a standby. The text depends on the
   * server's language; the name of the routine does not.
   */
  static boolean mayBeOfReplication(SQLWarning warning) {
    try {
      Object message = warning.getClass().getMethod("getServerErrorMessage").invoke(warning);
      Object routine = message.getClass().getMethod("getRoutine").invoke(message);
      return routine == null || routine.toString().startsWith("SyncRep");
    } catch (ReflectiveOperationException otherDriver) {
      return true;
    }
  }

  /**
   * Closes the sockets of a connection to an H2 server. H2 ignores both {@code abort} and the
   * network timeout, so nothing else ends a call on a connection that died silently.
   */
  static void closeSocketsOfH2(Connection connection) {
    try {
      Optional<Class<?>> type = find("org.h2.jdbc.JdbcConnection");
      if (type.isEmpty() || !connection.isWrapperFor(type.get())) {
        return;
      }
      Object session = type.get().getMethod("getSession").invoke(connection.unwrap(type.get()));
      for (Object transfer : List.copyOf((List<?>) field(session, "transferList"))) {
        ((Closeable) field(transfer, "socket")).close();
      }
    } catch (ReflectiveOperationException | SQLException | IOException | RuntimeException none) {
      LOG.log(Level.TRACE, "the connection has no socket to close", none);
    }
  }

  /**
   * Removes a broken connection from the pool of Payara or GlassFish, which by default lends it out
   * for minutes. Other pools are left alone: after this call, Agroal would never get it back.
   */
  static void removeFromPool(Connection borrowed) {
    if (borrowed.getClass().getName().startsWith("com.sun.gjc.")) {
      try {
        borrowed.abort(Runnable::run);
      } catch (SQLException | RuntimeException failure) {
        LOG.log(Level.DEBUG, "a broken connection could not be removed from its pool", failure);
      }
    }
  }

  private static Object field(Object owner, String name) throws ReflectiveOperationException {
    Field field = owner.getClass().getDeclaredField(name);
    field.setAccessible(true);
    return field.get(owner);
  }
}
