package io.election.jdbc;

import static java.util.concurrent.TimeUnit.NANOSECONDS;

import io.election.api.log.QueuedLogger;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.lang.reflect.UndeclaredThrowableException;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.SQLFeatureNotSupportedException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;

/**
 * One use of a connection of the application. The connection goes back as it came. Each statement
 * commits by itself, so a process that freezes holds no lock. One thread {@linkplain #run runs} the
 * call, and another one may {@linkplain #stop stop} it.
 */
final class DatabaseCall {

  private static final Logger LOG = QueuedLogger.create();

  /** How long the server has to end a statement after it was told to. */
  private static final long GRACE_NANOS = 250_000_000;

  private final JdbcTimeouts deadlines;

  /** For the running thread only. */
  private @Nullable Connection connection;

  // The rest is guarded by this.
  private long deadlineNanos;
  private Duration limit;
  private @Nullable Thread connecting;
  private boolean hasConnected;
  private boolean isAbandoned;
  private boolean isBeingStopped;
  private @Nullable Statement running;

  /** The driver's own connection while this call has it: a pool's wrapper may not pass an abort. */
  private @Nullable Connection physical;

  /** Something that is done with a connection. */
  interface Work<T> {
    T with(DatabaseCall call) throws SQLException;
  }

  /** Makes a value of a JDBC object. */
  interface Step<A, T> {
    T apply(A argument) throws SQLException;
  }

  DatabaseCall(JdbcTimeouts deadlines) {
    this.deadlines = deadlines;
    this.limit = deadlines.connection();
    this.deadlineNanos = System.nanoTime() + limit.toNanos();
  }

  <T> T run(DataSource database, Work<T> work) throws SQLException {
    try (Connection borrowed = connect(database)) {
      begin(deadlines.statement(), null);
      connection = borrowed;
      Connection own = unwrapped(borrowed);
      synchronized (this) {
        physical = own;
      }
      try {
        return inAutoCommit(borrowed, own, work);
      } catch (SQLException | UndeclaredThrowableException wrapped) {
        SQLException failure = SqlFailures.ofDriver(wrapped);
        if (SqlFailures.isOfConnection(failure)) {
          DriverInternals.removeFromPool(borrowed);
        }
        throw failure;
      } finally {
        letGo(own);
      }
    }
  }

  private Connection connect(DataSource database) throws SQLException {
    synchronized (this) {
      requireWanted();
      connecting = Thread.currentThread();
    }
    try {
      Connection borrowed = database.getConnection();
      synchronized (this) {
        hasConnected = true;
      }
      return borrowed;
    } finally {
      synchronized (this) {
        connecting = null;
        // An interrupt would close the file of an embedded database.
        Thread.interrupted();
      }
    }
  }

  private static Connection unwrapped(Connection borrowed) {
    try {
      return Objects.requireNonNullElse(borrowed.unwrap(Connection.class), borrowed);
    } catch (SQLException | UndeclaredThrowableException noWrapper) {
      return borrowed;
    }
  }

  private <T> T inAutoCommit(Connection borrowed, Connection own, Work<T> work)
      throws SQLException {
    boolean wasAutoCommit = borrowed.getAutoCommit();
    int usualMillis = networkTimeout(borrowed);
    try {
      if (usualMillis >= 0) {
        borrowed.setNetworkTimeout(Runnable::run, (int) deadlines.network().toMillis());
      }
      if (!wasAutoCommit) {
        // Turning auto-commit on would commit what the last borrower left unfinished.
        borrowed.rollback();
        borrowed.setAutoCommit(true);
      }
      return work.with(this);
    } finally {
      try {
        if (!wasAutoCommit) {
          borrowed.setAutoCommit(false);
        }
        if (usualMillis >= 0) {
          borrowed.setNetworkTimeout(Runnable::run, usualMillis);
        }
      } catch (SQLException | UndeclaredThrowableException notAsItCame) {
        abort(own);
      }
    }
  }

  /** Negative if the driver or the pool has none. */
  private static int networkTimeout(Connection borrowed) throws SQLException {
    try {
      return borrowed.getNetworkTimeout();
    } catch (SQLFeatureNotSupportedException none) {
      return -1;
    }
  }

  /** Waits for a cancel that is under way, which would otherwise hit the application. */
  private void letGo(Connection own) {
    while (true) {
      boolean isClosed = isAbandoned() && isClosed(own);
      synchronized (this) {
        if (isClosed || !isBeingStopped) {
          physical = null;
          notifyAll();
          return;
        }
        pause(GRACE_NANOS);
      }
    }
  }

  private static boolean isClosed(Connection own) {
    try {
      return own.isClosed();
    } catch (SQLException broken) {
      return true;
    }
  }

  Connection connection() {
    return Objects.requireNonNull(connection);
  }

  /** Runs a statement within the usual time. */
  <T> T execute(String sql, List<?> parameters, Step<PreparedStatement, T> execution)
      throws SQLException {
    return execute(sql, parameters, deadlines.statement(), execution);
  }

  private <T> T execute(
      String sql, List<?> parameters, Duration time, Step<PreparedStatement, T> execution)
      throws SQLException {
    try (PreparedStatement statement = connection().prepareStatement(sql)) {
      int index = 0;
      for (Object parameter : parameters) {
        statement.setObject(++index, parameter);
      }
      begin(time, statement);
      try {
        return execution.apply(statement);
      } finally {
        synchronized (this) {
          running = null;
        }
      }
    } catch (UndeclaredThrowableException wrapped) {
      throw SqlFailures.ofDriver(wrapped);
    }
  }

  /** Runs a statement that may take longer than others, such as one that creates a file. */
  void executeSlow(String sql) throws SQLException {
    execute(sql, List.of(), deadlines.network().dividedBy(2), PreparedStatement::execute);
  }

  /** Undoes a setting of the session, also if the call is abandoned. */
  void restore(String sql) throws SQLException {
    try (Statement statement = connection().createStatement()) {
      statement.execute(sql);
    }
  }

  int update(String sql, List<?> parameters) throws SQLException {
    return execute(sql, parameters, PreparedStatement::executeUpdate);
  }

  /** The first column of each row, without nulls. */
  List<String> texts(String sql, List<?> parameters) throws SQLException {
    return execute(sql, parameters, DatabaseCall::firstColumn);
  }

  static List<String> firstColumn(PreparedStatement query) throws SQLException {
    List<String> texts = new ArrayList<>();
    try (ResultSet rows = query.executeQuery()) {
      while (rows.next()) {
        String text = rows.getString(1);
        if (text != null) {
          texts.add(text);
        }
      }
    }
    return texts;
  }

  private synchronized void begin(Duration time, @Nullable Statement statement)
      throws SQLException {
    requireWanted();
    limit = time;
    deadlineNanos = System.nanoTime() + time.toNanos();
    running = statement;
  }

  private void requireWanted() throws SQLException {
    if (isAbandoned) {
      throw new SQLException("the call was abandoned");
    }
  }

  /** The time that is left for the present step. */
  synchronized long nanosLeft() {
    return deadlineNanos - System.nanoTime();
  }

  /** The time that the present step was given. */
  synchronized Duration limit() {
    return limit;
  }

  synchronized boolean hasBegun() {
    return connecting != null || hasConnected;
  }

  /**
   * Whether it was given up, and is still in the driver's login or the pool's check of a connection
   * so long after its deadline. A thread that waits for a free connection is parked instead.
   */
  synchronized boolean isStuckConnecting(long nanos) {
    return isAbandoned
        && connecting != null
        && connecting.getState() == Thread.State.RUNNABLE
        && -nanosLeft() >= nanos;
  }

  synchronized boolean hasConnected() {
    return hasConnected;
  }

  private synchronized boolean isAbandoned() {
    return isAbandoned;
  }

  /**
   * Lets it begin no further statement. Never blocks.
   *
   * @return whether the caller has to {@link #stop} it
   */
  synchronized boolean abandon() {
    boolean isFirst = !isAbandoned;
    isAbandoned = true;
    return isFirst && hasConnected;
  }

  /** Ends its wait for a pool. A thread that runs may be in the file of an embedded database. */
  synchronized void interruptIfWaiting() {
    if (connecting != null && connecting.getState() != Thread.State.RUNNABLE) {
      connecting.interrupt();
    }
  }

  /**
   * Has the server cancel the statement, and closes the connection if that does not end the call.
   * It cancels twice, since the first request may overtake the statement. Blocks.
   */
  void stop() {
    interfere(false);
    awaitEnd();
    interfere(false);
    awaitEnd();
    interfere(true);
  }

  private void interfere(boolean isAbort) {
    Statement statement;
    Connection own;
    synchronized (this) {
      statement = running;
      own = physical;
      if (own == null) {
        return;
      }
      isBeingStopped = true;
    }
    try {
      if (isAbort) {
        abort(own);
      } else if (statement != null) {
        DriverInternals.cancel(statement, own);
      }
    } catch (SQLException | RuntimeException failure) {
      LOG.log(Level.DEBUG, "a statement could not be cancelled", failure);
    } finally {
      synchronized (this) {
        isBeingStopped = false;
        notifyAll();
      }
    }
  }

  private static void abort(Connection own) {
    DriverInternals.closeSocketsOfH2(own);
    try {
      own.abort(Runnable::run);
    } catch (SQLException failure) {
      LOG.log(Level.DEBUG, "a connection could not be closed", failure);
    }
  }

  private synchronized void awaitEnd() {
    long end = System.nanoTime() + GRACE_NANOS;
    while (physical != null && end - System.nanoTime() > 0) {
      pause(end - System.nanoTime());
    }
  }

  private synchronized void pause(long nanos) {
    try {
      NANOSECONDS.timedWait(this, nanos);
    } catch (InterruptedException ignored) {
      // These threads are ours, and each wait is short.
    }
  }
}
