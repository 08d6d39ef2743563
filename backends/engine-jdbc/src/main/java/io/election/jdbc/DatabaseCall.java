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
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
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

  private final DataSource database;
  private final JdbcTimeouts deadlines;
  private final ConnectionRace race;

  /** For the running thread only. */
  private @Nullable HeldConnection held;

  /** For the running thread only. */
  private volatile boolean onlyPrepares;

  private volatile boolean wasAutoCommit;

  // The rest is guarded by this.
  private long deadlineNanos;
  private Duration limit;
  private @Nullable Thread connecting;
  private boolean hasBegun;
  private boolean hasConnected;
  private volatile boolean isAbandoned;
  private boolean isBeingStopped;
  private @Nullable Statement running;

  /** The connection, while another thread may stop this call on it. */
  private @Nullable HeldConnection stoppable;

  /** Something that is done with a connection. */
  interface Work<T> {
    T with(DatabaseCall call) throws SQLException;
  }

  /** Ends work whose first statement has been prepared. */
  private static final class Prepared extends SQLException {
    private static final long serialVersionUID = 1L;
  }

  /** Makes a value of a JDBC object. */
  interface Step<A, T> {
    T apply(A argument) throws SQLException;
  }

  DatabaseCall(DataSource database, JdbcTimeouts deadlines, Duration wait, ConnectionRace race) {
    this.database = database;
    this.deadlines = deadlines;
    this.race = race;
    this.limit = wait;
    this.deadlineNanos = System.nanoTime() + limit.toNanos();
  }

  ConnectionRace race() {
    return race;
  }

  <T> T run(Connections.Source source, Work<T> work) throws SQLException {
    HeldConnection own = connect(source);
    SQLException failure = null;
    try {
      claimOrSettle(own);
      held = own;
      return inAutoCommit(own, work);
    } catch (SQLException | UndeclaredThrowableException wrapped) {
      failure = SqlFailures.ofDriver(wrapped);
      throw failure;
    } finally {
      letGo(own);
      source.giveBack(own, failure);
    }
  }

  private HeldConnection connect(Connections.Source source) throws SQLException {
    synchronized (this) {
      requireWanted();
      hasBegun = true;
      connecting = Thread.currentThread();
    }
    try {
      return source.take();
    } finally {
      synchronized (this) {
        connecting = null;
        // An interrupt would close the file of an embedded database.
        Thread.interrupted();
      }
    }
  }

  /**
   * A wrapper such as P6Spy has already used the connection. Hikari then rolls it back when it
   * returns, and would lose the schema that it has set in a new session.
   */
  private void claimOrSettle(HeldConnection own) throws SQLException {
    try {
      claim(own);
    } catch (SQLException unwanted) {
      if (DriverInternals.isInPostgreSqlTransaction(own.physical())) {
        inAutoCommit(own, _ -> true);
      }
      throw unwanted;
    }
  }

  private synchronized void claim(HeldConnection own) throws SQLException {
    requireWanted();
    if (!race.win()) {
      throw new SQLException("another connection does the work");
    }
    begin(deadlines.statement(), null);
    hasConnected = true;
    stoppable = own;
  }

  private <T> T inAutoCommit(HeldConnection own, Work<T> work) throws SQLException {
    wasAutoCommit = own.connection().getAutoCommit();
    try {
      own.setNetworkTimeout(deadlines.network().toMillis());
      if (!wasAutoCommit) {
        AutoCommit.turnOn(own, database);
      }
      return work.with(this);
    } finally {
      try {
        if (!wasAutoCommit) {
          own.connection().setAutoCommit(false);
        }
        own.setNetworkTimeout(own.usualTimeoutMillis());
      } catch (SQLException | UndeclaredThrowableException notAsItCame) {
        own.abort();
      }
    }
  }

  /** Waits for a cancel that is under way, which would otherwise hit the application. */
  private void letGo(HeldConnection own) {
    while (true) {
      boolean isClosed = isAbandoned() && own.isClosed();
      synchronized (this) {
        if (isClosed || !isBeingStopped) {
          stoppable = null;
          notifyAll();
          return;
        }
        pause(GRACE_NANOS);
      }
    }
  }

  Connection connection() {
    return Objects.requireNonNull(held).connection();
  }

  /** Returns the driver's own connection, which lasts beyond this call. */
  Connection physical() {
    return Objects.requireNonNull(held).physical();
  }

  /** Returns the pool if it is known, and the connection came without auto-commit. */
  Optional<KnownPool> poolWithoutAutoCommit() {
    return wasAutoCommit ? Optional.empty() : KnownPool.behind(database);
  }

  /** Runs a statement within the usual time. */
  <T> T execute(String sql, List<?> parameters, Step<PreparedStatement, T> execution)
      throws SQLException {
    return execute(sql, parameters, deadlines.statement(), false, execution);
  }

  /**
   * The same, but PostgreSQL's driver may keep it in the session; see {@link PreparingSessions}.
   */
  <T> T executePrepared(String sql, List<?> parameters, Step<PreparedStatement, T> execution)
      throws SQLException {
    return execute(sql, parameters, deadlines.statement(), true, execution);
  }

  private <T> T execute(
      String sql,
      List<?> parameters,
      Duration time,
      boolean mayBeNamed,
      Step<PreparedStatement, T> execution)
      throws SQLException {
    try (PreparedStatement statement = connection().prepareStatement(sql)) {
      if (onlyPrepares) {
        throw new Prepared();
      }
      if (!mayBeNamed) {
        DriverInternals.keepUnnamed(statement, physical());
      }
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

  /** Shows the first statement of some work to the pool's filters, and runs none. */
  void prepareFirstOf(Work<?> work) throws SQLException {
    onlyPrepares = true;
    try {
      work.with(this);
    } catch (Prepared _) {
      // No filter has rejected it.
    } finally {
      onlyPrepares = false;
    }
  }

  /** Runs a statement that may take longer than others, such as one that creates a file. */
  void executeSlow(String sql) throws SQLException {
    execute(sql, List.of(), deadlines.network().dividedBy(2), false, PreparedStatement::execute);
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
    return firstColumnOf(query.executeQuery());
  }

  static List<String> firstColumnOf(ResultSet rows) throws SQLException {
    List<String> texts = new ArrayList<>();
    try (rows) {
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
    return hasBegun;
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

  boolean isAbandoned() {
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
    HeldConnection own;
    synchronized (this) {
      statement = running;
      own = stoppable;
      if (own == null) {
        return;
      }
      isBeingStopped = true;
    }
    try {
      if (isAbort) {
        own.abort();
      } else if (statement != null) {
        DriverInternals.cancel(statement, own.physical());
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

  private synchronized void awaitEnd() {
    long end = System.nanoTime() + GRACE_NANOS;
    while (stoppable != null && end - System.nanoTime() > 0) {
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
