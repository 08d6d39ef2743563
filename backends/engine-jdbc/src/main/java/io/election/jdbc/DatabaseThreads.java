package io.election.jdbc;

import static java.util.concurrent.TimeUnit.NANOSECONDS;
import static java.util.concurrent.TimeUnit.SECONDS;

import io.election.api.lease.LeaseException;
import io.election.api.log.QueuedLogger;
import io.election.api.thread.DaemonThreads;
import io.election.api.thread.internal.BargingMonitor;
import io.election.api.thread.internal.ContextLoader;
import io.election.jdbc.DatabaseCall.Work;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.BrokenBarrierException;
import java.util.concurrent.CancellationException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;

/**
 * Runs all JDBC work on a few threads of its own, and gives up on a call that is overdue. The
 * caller's thread may be bound to a transaction of the application, and a driver may block it for
 * ever. A call asks the pool first, and the {@linkplain Connections spare connection} if that is
 * slow.
 */
final class DatabaseThreads {

  /** Also the most connections that calls borrow at once. */
  static final int MOST_CALLS = 4;

  /** The most read-only connections that one call removes from an unknown pool. */
  private static final int MOST_DISCARDS = 16;

  private static final int MOST_MEASUREMENTS = 3;
  private static final long LONGEST_MEASUREMENT_NANOS = 1_000_000_000;
  private static final Duration BACKGROUND_WAIT = Duration.ofSeconds(30);
  private static final long CLOSE_NANOS = 2_000_000_000L;
  private static final long CLOSE_POLL_NANOS = 1_000_000;
  private static final Logger LOG = QueuedLogger.create();

  private final JdbcTimeouts deadlines;
  private final ContextLoader application = ContextLoader.ofThisThread();
  private final Set<Thread> threads = ConcurrentHashMap.newKeySet();
  private final Connections connections;
  private final CallWorkers onPool;
  private final CallWorkers onSpare;
  private final AtomicBoolean hasUsedSpare = new AtomicBoolean();

  /** If its queue is full, the oldest entries are of calls that have ended. */
  private final ThreadPoolExecutor watchers =
      new ThreadPoolExecutor(
          MOST_CALLS + 1,
          MOST_CALLS + 1,
          10,
          SECONDS,
          new LinkedBlockingQueue<>(4 * MOST_CALLS),
          named("election-jdbc-watch"),
          new ThreadPoolExecutor.DiscardOldestPolicy());

  /** Each {@link SharedWrites} has one task at most, and a table has two of them. */
  private final ThreadPoolExecutor sharers =
      new ThreadPoolExecutor(
          2, 2, 10, SECONDS, new LinkedBlockingQueue<>(), named("election-jdbc-share"));

  private final BargingMonitor monitor = new BargingMonitor();

  // Guarded by the monitor.
  private int measurements;
  private long measureFromNanos = System.nanoTime();

  DatabaseThreads(DataSource database, JdbcTimeouts deadlines) {
    this.deadlines = deadlines;
    watchers.allowCoreThreadTimeOut(true);
    sharers.allowCoreThreadTimeOut(true);
    ThreadFactory workers = named("election-jdbc");
    connections = new Connections(database, deadlines, workers);
    onPool = new CallWorkers(connections.pool, MOST_CALLS, deadlines, workers, watchers);
    onSpare = new CallWorkers(connections.spare, 1, deadlines, workers, watchers);
  }

  private ThreadFactory named(String name) {
    return task -> newThread(name, task);
  }

  private Thread newThread(String name, Runnable task) {
    // It inherits no thread-local values, such as the tenant of the thread that happens to call.
    Thread thread = DaemonThreads.withoutInheritedValues(name, task);
    application.giveTo(thread);
    threads.removeIf(other -> other.getState() == Thread.State.TERMINATED);
    threads.add(thread);
    return thread;
  }

  /**
   * Does the work with a connection, and waits for it. The work names the schema of each table. It
   * may run again on another connection if the server refuses it as read-only, as forbidden or for
   * a missing table, so it should write with one statement.
   *
   * @throws SQLException as the driver threw it
   * @throws LeaseException if there is no connection, or the call was given up. Its result then
   *     counts for nothing: a cancelled commit can succeed without having reached a standby
   */
  <T> T call(Work<T> work) throws SQLException, LeaseException {
    measureUnknownPool();
    CallWorkers.Task<T> pooled = onPool.submit(newCall(new ConnectionRace()), work);
    CallWorkers.Task<T> winner = race(pooled, work, true);
    try {
      return await(winner);
    } catch (SQLException failure) {
      if (SqlFailures.isOfStandby(failure)) {
        return onPrimary(work, failure);
      }
      if (!pooled.call.hasConnected() && SqlFailures.mayBeOfSession(failure)) {
        // A wrapper around the pool may prepare each session, with a role for example.
        return callOnPool(work);
      }
      throw failure;
    }
  }

  /**
   * Like {@link #call}, for work that must see a session exactly as the application does, such as
   * its current schema. The spare connection only finds out why the pool gives none.
   */
  <T> T callOnPool(Work<T> work) throws SQLException, LeaseException {
    return await(race(onPool.submit(newCall(new ConnectionRace()), work), work, false));
  }

  /** Does the work in the background with a connection of the pool, if it can. */
  <T> Future<T> attempt(Work<T> work) {
    DatabaseCall call =
        new DatabaseCall(connections.database, deadlines, BACKGROUND_WAIT, new ConnectionRace());
    CallWorkers.Task<T> task = onPool.submit(call, work);
    watchers.execute(new FutureTask<>(() -> await(task)));
    return task;
  }

  /** Lets the concurrent callers of a statement share it. */
  <R> SharedWrites<R> shared(SharedWrites.Statement<R> statement) {
    return new SharedWrites<>(statement, sharers, deadlines.connection());
  }

  private DatabaseCall newCall(ConnectionRace race) {
    return new DatabaseCall(connections.database, deadlines, deadlines.connection(), race);
  }

  /** Returns the task that has a connection first, or else the pool's. Gives up the other one. */
  private <T> CallWorkers.Task<T> race(
      CallWorkers.Task<T> pooled, Work<T> work, boolean maySpareWin) {
    ConnectionRace race = pooled.call.race();
    long patience = deadlines.pool().toNanos();
    long spareAt = System.nanoTime() + (connections.isPoolSlow() ? 0 : patience);
    CallWorkers.Task<T> spare = null;
    try {
      while (!race.isDecided() && !pooled.isCancelled() && pooled.call.nanosLeft() > 0) {
        if (spare == null || spare.isDone()) {
          boolean hasEnded = pooled.isDone();
          if (hasEnded && (race.isDecided() || spare != null || onPool.refusal() != null)) {
            break;
          }
          if (hasEnded || System.nanoTime() - spareAt >= 0) {
            spare = onSpare.submit(newCall(maySpareWin ? race : race.lost()), work);
            spareAt = System.nanoTime() + deadlines.statement().toNanos();
          }
        }
        race.await(Math.min(patience, pooled.call.nanosLeft()));
      }
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
    }
    if (spare == null) {
      return pooled;
    }
    if (!spare.call.hasConnected()) {
      spare.abandon();
      return pooled;
    }
    pooled.abandon();
    connections.poolWasSlow();
    if (!hasUsedSpare.getAndSet(true)) {
      LOG.log(
          Level.INFO,
          "the pool is slow to lend a connection; at such times the election uses a spare one");
    }
    return spare;
  }

  /** Repeats work that met a standby: after a fail-over, a pool keeps its old connections. */
  private <T> T onPrimary(Work<T> work, SQLException readOnly) throws SQLException, LeaseException {
    boolean isUnknown = connections.isUnknownPool();
    int attempts = !isUnknown ? 1 : connections.discardsReadOnly() ? MOST_DISCARDS : 0;
    long end = System.nanoTime() + deadlines.connection().toNanos();
    for (int attempt = 0; attempt < attempts && end - System.nanoTime() > 0; attempt++) {
      CallWorkers.Task<T> task =
          (isUnknown ? onPool : onSpare).submit(newCall(new ConnectionRace()), work);
      try {
        T result = await(task);
        watchers.execute(this::replaceConnections);
        return result;
      } catch (SQLException failure) {
        if (!SqlFailures.isOfStandby(failure)) {
          throw failure;
        }
      } catch (LeaseException failure) {
        if (task.call.hasConnected()) {
          throw failure;
        }
        throw readOnly;
      }
    }
    connections.pauseDiscarding();
    throw readOnly;
  }

  private void replaceConnections() {
    LOG.log(
        Level.WARNING,
        "a connection of the pool was read-only and a newer one is not, as after a fail-over; the old connections are replaced");
    KnownPool.behind(connections.database).ifPresent(KnownPool::replaceConnections);
  }

  /**
   * Lets an unknown pool lend {@link #MOST_CALLS} connections at once, for a moment. If it cannot,
   * none is kept: the application may need them all for a migration or a nested transaction.
   */
  private void measureUnknownPool() {
    try (var _ = monitor.enter()) {
      if (!connections.isUnknownPool()
          || measurements == MOST_MEASUREMENTS
          || System.nanoTime() - measureFromNanos < 0) {
        return;
      }
      measurements++;
      measureFromNanos = System.nanoTime() + deadlines.connection().toNanos();
    }
    CyclicBarrier all = new CyclicBarrier(MOST_CALLS + 1);
    List<CallWorkers.Task<Boolean>> tasks = new ArrayList<>();
    while (tasks.size() < MOST_CALLS) {
      tasks.add(onPool.submit(newCall(new ConnectionRace()), call -> meet(all)));
    }
    if (meet(all)) {
      connections.keepOne();
      try (var _ = monitor.enter()) {
        measurements = MOST_MEASUREMENTS;
      }
    }
    tasks.stream().filter(task -> !task.call.hasConnected()).forEach(CallWorkers.Task::abandon);
  }

  private boolean meet(CyclicBarrier all) {
    try {
      all.await(Math.min(deadlines.statement().toNanos(), LONGEST_MEASUREMENT_NANOS), NANOSECONDS);
      return true;
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
      return false;
    } catch (BrokenBarrierException | TimeoutException tooFew) {
      return false;
    }
  }

  private <T> T await(CallWorkers.Task<T> task) throws SQLException, LeaseException {
    DatabaseCall call = task.call;
    try {
      while (true) {
        try {
          // The next step may have less time than this one has left.
          return task.get(Math.min(call.nanosLeft(), deadlines.statement().toNanos()), NANOSECONDS);
        } catch (TimeoutException late) {
          if (call.nanosLeft() <= 0) {
            LeaseException overdue =
                call.hasConnected()
                    ? SqlFailures.overdueStatement(call.limit())
                    : SqlFailures.overdueConnection(call.limit(), refusal());
            task.abandon();
            throw overdue;
          }
        }
      }
    } catch (InterruptedException interrupted) {
      task.abandon();
      throw SqlFailures.interrupted(interrupted);
    } catch (CancellationException closed) {
      throw new LeaseException("the client is closed", closed);
    } catch (ExecutionException failed) {
      if (failed.getCause() instanceof SQLException failure && call.hasConnected()) {
        throw failure;
      }
      throw SqlFailures.ofDataSource(failed);
    }
  }

  private @Nullable SQLException refusal() {
    SQLException latest = connections.loginFailure();
    return latest == null ? onPool.refusal() : latest;
  }

  /**
   * Stops the calls that are under way, and waits a moment for the threads to end. A later call
   * still works, on a thread that ends with it.
   */
  void close() {
    connections.close();
    watchers.setKeepAliveTime(1, NANOSECONDS);
    sharers.setKeepAliveTime(1, NANOSECONDS);
    long end = System.nanoTime() + CLOSE_NANOS;
    do {
      onPool.close();
      onSpare.close();
      LockSupport.parkNanos(CLOSE_POLL_NANOS);
    } while (threads.stream().anyMatch(Thread::isAlive)
        && end - System.nanoTime() > 0
        && !Thread.currentThread().isInterrupted());
  }
}
