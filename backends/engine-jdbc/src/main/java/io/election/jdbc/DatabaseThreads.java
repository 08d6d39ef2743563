package io.election.jdbc;

import static java.util.concurrent.TimeUnit.NANOSECONDS;
import static java.util.concurrent.TimeUnit.SECONDS;

import io.election.api.lease.LeaseException;
import io.election.api.thread.DaemonThreads;
import io.election.jdbc.DatabaseCall.Work;
import java.sql.SQLException;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CancellationException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.locks.LockSupport;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;

/**
 * Runs all JDBC work on a few threads of its own, and gives up on a call that is overdue. The
 * caller's thread may be bound to a transaction of the application, and a driver may block it for
 * ever.
 */
final class DatabaseThreads {

  /** Also the most connections that are used at once. */
  static final int MOST_CALLS = 4;

  private static final int MOST_STUCK = 60;

  private static final long CLOSE_NANOS = 2_000_000_000L;
  private static final long CLOSE_POLL_NANOS = 1_000_000;

  private final DataSource database;
  private final JdbcTimeouts deadlines;
  private final @Nullable ClassLoader application = Thread.currentThread().getContextClassLoader();
  private final Set<Thread> threads = ConcurrentHashMap.newKeySet();
  private final Map<DatabaseCall, FutureTask<?>> calls = new ConcurrentHashMap<>();

  /** The calls whose threads were replaced. Guarded by this. */
  private final Set<DatabaseCall> stuck = new HashSet<>();

  /** Its queue holds only calls for which a thread waits. */
  private final ThreadPoolExecutor workers = pool("election-jdbc", new LinkedBlockingQueue<>());

  /** If its queue is full, the oldest entries are of calls that have ended. */
  private final ThreadPoolExecutor watchers =
      pool("election-jdbc-watch", new LinkedBlockingQueue<>(4 * MOST_CALLS));

  /** A pool may tell why it has no connection only long after our deadline. */
  private volatile @Nullable SQLException refusal;

  private volatile boolean isClosed;

  DatabaseThreads(DataSource database, JdbcTimeouts deadlines) {
    this.database = database;
    this.deadlines = deadlines;
  }

  private ThreadPoolExecutor pool(String name, BlockingQueue<Runnable> queue) {
    ThreadPoolExecutor pool =
        new ThreadPoolExecutor(
            MOST_CALLS,
            MOST_CALLS,
            10,
            SECONDS,
            queue,
            task -> newThread(name, task),
            new ThreadPoolExecutor.DiscardOldestPolicy());
    pool.allowCoreThreadTimeOut(true);
    return pool;
  }

  private Thread newThread(String name, Runnable task) {
    // It inherits no thread-local values, such as the tenant of the thread that happens to call.
    Thread thread = DaemonThreads.withoutInheritedValues(name, task);
    thread.setContextClassLoader(application);
    threads.removeIf(other -> other.getState() == Thread.State.TERMINATED);
    threads.add(thread);
    return thread;
  }

  /**
   * Does the work with a connection, and waits for it.
   *
   * @throws SQLException as the driver threw it
   * @throws LeaseException if there is no connection, or the call was given up. Its result then
   *     counts for nothing: a cancelled commit can succeed without having reached a standby
   */
  <T> T call(Work<T> work) throws SQLException, LeaseException {
    DatabaseCall call = new DatabaseCall(deadlines);
    return await(call, submit(call, work));
  }

  /** Does the work in the background, if it can. */
  void attempt(Work<?> work) {
    DatabaseCall call = new DatabaseCall(deadlines);
    FutureTask<?> task = submit(call, work);
    watchers.execute(new FutureTask<>(() -> await(call, task)));
  }

  private synchronized <T> FutureTask<T> submit(DatabaseCall call, Work<T> work) {
    FutureTask<T> task = new FutureTask<>(() -> run(call, work));
    calls.put(call, task);
    findStuck();
    resize(stuck.size() + Math.max(1, Math.min(calls.size() - stuck.size(), MOST_CALLS)));
    workers.execute(task);
    return task;
  }

  /**
   * Nothing can end a login on a socket that died silently, so its thread is replaced. Each
   * replacement waits longer than the one before, so that a long outage costs few threads.
   */
  private void findStuck() {
    stuck.retainAll(calls.keySet());
    for (DatabaseCall call : calls.keySet()) {
      if (stuck.size() < MOST_STUCK
          && call.isStuckConnecting(deadlines.network().toNanos() * (1 + stuck.size()))) {
        stuck.add(call);
      }
    }
  }

  /**
   * Keeps only as many threads as there are calls. A pool gives each thread the connection that it
   * had last, so threads that took turns would keep several in use, each validated anew.
   */
  private void resize(int size) {
    if (size > workers.getMaximumPoolSize()) {
      workers.setMaximumPoolSize(size);
      workers.setCorePoolSize(size);
    } else if (size < workers.getMaximumPoolSize()) {
      workers.setCorePoolSize(size);
      workers.setMaximumPoolSize(size);
    }
  }

  private <T> T run(DatabaseCall call, Work<T> work) throws SQLException {
    try {
      T result = call.run(database, work);
      refusal = null;
      return result;
    } catch (SQLException failure) {
      refusal = !call.hasConnected() && SqlFailures.isRefusal(failure) ? failure : null;
      throw failure;
    } finally {
      calls.remove(call);
    }
  }

  private <T> T await(DatabaseCall call, FutureTask<T> task) throws SQLException, LeaseException {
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
                    : SqlFailures.overdueConnection(call.limit(), refusal);
            abandon(call, task);
            throw overdue;
          }
        }
      }
    } catch (InterruptedException interrupted) {
      abandon(call, task);
      Thread.currentThread().interrupt();
      throw new LeaseException("the call of the database was interrupted", interrupted);
    } catch (CancellationException closed) {
      throw new LeaseException("the client is closed", closed);
    } catch (ExecutionException failed) {
      if (failed.getCause() instanceof SQLException failure && call.hasConnected()) {
        throw failure;
      }
      throw SqlFailures.ofDataSource(failed);
    }
  }

  private void abandon(DatabaseCall call, FutureTask<?> task) {
    if (call.abandon()) {
      watchers.execute(call::stop);
    }
    if (workers.remove(task) || !call.hasBegun()) {
      calls.remove(call);
    }
    task.cancel(false);
    if (isClosed) {
      call.interruptIfWaiting();
    }
  }

  /**
   * Stops the calls that are under way, and waits a moment for the threads to end. A later call
   * still works, on a thread that ends with it.
   */
  void close() {
    isClosed = true;
    workers.setKeepAliveTime(1, NANOSECONDS);
    watchers.setKeepAliveTime(1, NANOSECONDS);
    long end = System.nanoTime() + CLOSE_NANOS;
    do {
      calls.forEach(this::abandon);
      LockSupport.parkNanos(CLOSE_POLL_NANOS);
    } while (threads.stream().anyMatch(Thread::isAlive)
        && end - System.nanoTime() > 0
        && !Thread.currentThread().isInterrupted());
  }
}
