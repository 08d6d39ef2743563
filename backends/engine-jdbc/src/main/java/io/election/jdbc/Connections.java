package io.election.jdbc;

import static java.util.concurrent.TimeUnit.NANOSECONDS;

import io.election.api.log.QueuedLogger;
import java.lang.System.Logger.Level;
import java.sql.SQLException;
import java.util.Optional;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadFactory;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;

/**
 * The two sources of connections: the application's pool, and one spare connection for the times
 * when that pool is slow. A {@link KnownPool} opens the spare on demand. From any other pool that
 * is large enough, the connection of the latest call is kept until the next call has borrowed one.
 * The same is done with a known pool once the server has refused the login of a spare.
 */
final class Connections {

  /** Lends a connection for one call. Both methods block. */
  interface Source {
    HeldConnection take() throws SQLException;

    void giveBack(HeldConnection held, @Nullable SQLException failure);
  }

  final DataSource database;
  final Source pool = new Pooled();
  final Source spare = new Spare();

  private final JdbcTimeouts deadlines;
  private final ScheduledThreadPoolExecutor timer;

  /** The address of the latest borrowed connection. */
  private volatile @Nullable String address;

  private volatile boolean isUnknownPool;
  private volatile boolean keepsOne;
  private volatile boolean isPoolSlow;
  private volatile long discardFromNanos = System.nanoTime();
  private volatile @Nullable SQLException loginFailure;
  private volatile @Nullable Long loginSinceNanos;

  // Guarded by this.
  private @Nullable HeldConnection idle;
  private @Nullable Future<?> expiry;
  private boolean isClosed;

  Connections(DataSource database, JdbcTimeouts deadlines, ThreadFactory threads) {
    this.database = database;
    this.deadlines = deadlines;
    timer = new ScheduledThreadPoolExecutor(1, threads);
    timer.setRemoveOnCancelPolicy(true);
    timer.setKeepAliveTime(deadlines.network().toNanos(), NANOSECONDS);
    timer.allowCoreThreadTimeOut(true);
  }

  private final class Pooled implements Source {
    @Override
    public HeldConnection take() throws SQLException {
      long start = System.nanoTime();
      HeldConnection held = HeldConnection.of(database.getConnection());
      if (System.nanoTime() - start < deadlines.pool().toNanos()) {
        isPoolSlow = false;
      }
      if (address == null) {
        isUnknownPool =
            !DriverInternals.isOfDriver(held.connection()) && KnownPool.behind(database).isEmpty();
      }
      address = held.address();
      return held;
    }

    @Override
    public void giveBack(HeldConnection held, @Nullable SQLException failure) {
      if (isBroken(held, failure)
          || (failure != null && SqlFailures.isOfStandby(failure) && discardsReadOnly())) {
        held.discard();
      } else if (keepsOne) {
        keep(held);
      } else {
        held.close();
      }
    }
  }

  private final class Spare implements Source {
    @Override
    public HeldConnection take() throws SQLException {
      // A pool that was closed or suspended is no longer known, and gets no spare.
      Optional<KnownPool> known = KnownPool.behind(database);
      try {
        loginSinceNanos = System.nanoTime();
        HeldConnection held =
            known.isPresent() || (keepsOne && isUnknownPool) ? checked(swap(null)) : null;
        if (held == null && known.isPresent()) {
          held = checked(known.get().open());
        }
        if (held == null) {
          throw new SQLException("there is no spare connection");
        }
        loginFailure = null;
        return held;
      } catch (SQLException failure) {
        loginFailure = SqlFailures.isRefusal(failure) ? failure : null;
        known.ifPresent(refused -> keepOneAfter(failure, refused));
        throw failure;
      } finally {
        loginSinceNanos = null;
      }
    }

    /** The pool's open sessions outlast a changed password, and are within a connection limit. */
    private void keepOneAfter(SQLException failure, KnownPool known) {
      if (!keepsOne
          && SqlFailures.isRefusedLogin(failure)
          && known.lendsAtLeast(DatabaseThreads.MOST_CALLS)) {
        keepsOne = true;
        QueuedLogger.create()
            .log(
                Level.WARNING,
                "the database refuses a spare connection, so the election keeps one of the pool's from now on: "
                    + SqlFailures.words(failure));
      }
    }

    /**
     * A routing data source may unwrap to the pool of another database, where a second replica
     * would lead. And PgBouncer accepts a login even if it has no server connection for it.
     */
    private @Nullable HeldConnection checked(@Nullable HeldConnection held) {
      if (held == null || ((address == null || held.address().equals(address)) && answers(held))) {
        return held;
      }
      held.discard();
      return null;
    }

    @Override
    public void giveBack(HeldConnection held, @Nullable SQLException failure) {
      if (isBroken(held, failure)) {
        held.discard();
      } else if (failure != null
          && (SqlFailures.isOfStandby(failure) || SqlFailures.mayBeOfSession(failure))) {
        held.close();
      } else {
        keep(held);
      }
    }
  }

  private static boolean isBroken(HeldConnection held, @Nullable SQLException failure) {
    return (failure != null && SqlFailures.isOfConnection(failure)) || held.isClosed();
  }

  /** Makes this the spare, and closes the previous one. */
  private void keep(@Nullable HeldConnection next) {
    HeldConnection previous = swap(next);
    if (previous != null) {
      retire(previous);
    }
  }

  /** A kept connection may have died, and a pool trusts one that has just come back. */
  private void retire(HeldConnection held) {
    if (keepsOne && !answers(held)) {
      held.discard();
    } else {
      held.close();
    }
  }

  private boolean answers(HeldConnection held) {
    try {
      // Not every driver obeys the limit of isValid.
      held.setNetworkTimeout(deadlines.connection().toMillis());
      boolean isValid = held.connection().isValid((int) deadlines.statement().toSeconds() + 1);
      held.setNetworkTimeout(held.usualTimeoutMillis());
      return isValid;
    } catch (SQLException | RuntimeException broken) {
      return false;
    }
  }

  private synchronized @Nullable HeldConnection swap(@Nullable HeldConnection next) {
    if (isClosed) {
      return next;
    }
    if (expiry != null) {
      expiry.cancel(false);
    }
    expiry =
        next == null
            ? null
            : timer.schedule(() -> keep(null), deadlines.network().toNanos(), NANOSECONDS);
    HeldConnection previous = idle;
    idle = next;
    return previous;
  }

  boolean isUnknownPool() {
    return isUnknownPool;
  }

  /** The unknown pool has shown that it can spare a connection. */
  void keepOne() {
    keepsOne = true;
  }

  /** Whether the spare has overtaken the pool, and the pool has not been quick since. */
  boolean isPoolSlow() {
    return isPoolSlow;
  }

  void poolWasSlow() {
    isPoolSlow = true;
  }

  boolean discardsReadOnly() {
    return System.nanoTime() - discardFromNanos >= 0;
  }

  /** Leaves the pool alone for a while, since new connections are read-only too. */
  void pauseDiscarding() {
    if (discardsReadOnly()) {
      discardFromNanos = System.nanoTime() + deadlines.connection().toNanos();
    }
  }

  /** Says why the spare cannot log in. A pool tells that only after its own long timeout. */
  @Nullable SQLException loginFailure() {
    Long since = loginSinceNanos;
    return since != null && System.nanoTime() - since > deadlines.statement().toNanos()
        ? new SQLException("a new connection gets no reply", "08001")
        : loginFailure;
  }

  /** Closes the spare in the background, and keeps none from now on. */
  synchronized void close() {
    HeldConnection last = swap(null);
    isClosed = true;
    if (last != null) {
      timer.execute(() -> retire(last));
    }
    timer.shutdown();
  }
}
