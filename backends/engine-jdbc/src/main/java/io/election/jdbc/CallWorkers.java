package io.election.jdbc;

import static java.util.concurrent.TimeUnit.NANOSECONDS;
import static java.util.concurrent.TimeUnit.SECONDS;

import io.election.api.thread.internal.BargingMonitor;
import io.election.jdbc.DatabaseCall.Work;
import java.sql.SQLException;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.FutureTask;
import java.util.concurrent.LinkedTransferQueue;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.ThreadPoolExecutor;
import org.jspecify.annotations.Nullable;

/** The threads that run calls on one source of connections. */
final class CallWorkers {

  private static final int MOST_STUCK_PER_CALL = 15;

  /** A spare thread stays for so long, or calls that overlap would start a thread each. */
  private static final long LINGER_NANOS = 100_000_000;

  private final BargingMonitor monitor = new BargingMonitor();
  private final Connections.Source source;
  private final int mostCalls;
  private final JdbcTimeouts deadlines;
  private final Executor watchers;
  private final Map<DatabaseCall, Task<?>> calls = new ConcurrentHashMap<>();

  /** The calls whose threads were replaced. Guarded by the monitor. */
  private final Set<DatabaseCall> stuck = new HashSet<>();

  /** Its queue holds only calls for which a thread waits, and has no lock (rule S7). */
  private final ThreadPoolExecutor workers;

  /** A pool may tell why it has no connection only long after our deadline. */
  private volatile @Nullable SQLException refusal;

  private volatile boolean isClosed;

  /** When all threads were last needed. Guarded by the monitor. */
  private long allBusyNanos;

  /** A call that was submitted. */
  final class Task<T> extends FutureTask<T> {
    final DatabaseCall call;

    private Task(DatabaseCall call, Work<T> work) {
      super(() -> perform(call, work));
      this.call = call;
    }

    @Override
    protected void done() {
      call.race().wake();
    }

    /** Gives the call up. Never blocks. */
    void abandon() {
      boolean mustStop = call.abandon();
      // First, or the caller could get the failure of the stopped statement.
      cancel(false);
      if (mustStop) {
        watchers.execute(call::stop);
      }
      if (workers.remove(this) || !call.hasBegun()) {
        calls.remove(call);
      }
      if (isClosed) {
        call.interruptIfWaiting();
      }
    }
  }

  CallWorkers(
      Connections.Source source,
      int mostCalls,
      JdbcTimeouts deadlines,
      ThreadFactory threads,
      Executor watchers) {
    this.source = source;
    this.mostCalls = mostCalls;
    this.deadlines = deadlines;
    this.watchers = watchers;
    workers = new ThreadPoolExecutor(1, 1, 10, SECONDS, new LinkedTransferQueue<>(), threads);
    workers.allowCoreThreadTimeOut(true);
  }

  <T> Task<T> submit(DatabaseCall call, Work<T> work) {
    try (var _ = monitor.enter()) {
      Task<T> task = new Task<>(call, work);
      calls.put(call, task);
      findStuck();
      resize(stuck.size() + Math.max(1, Math.min(calls.size() - stuck.size(), mostCalls)));
      workers.execute(task);
      return task;
    }
  }

  /**
   * Nothing can end a login on a socket that died silently, so its thread is replaced. Each
   * replacement waits longer than the one before, so that a long outage costs few threads.
   */
  private void findStuck() {
    stuck.retainAll(calls.keySet());
    for (DatabaseCall call : calls.keySet()) {
      if (stuck.size() < MOST_STUCK_PER_CALL * mostCalls
          && call.isAbandoned()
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
    long now = System.nanoTime();
    if (size >= workers.getMaximumPoolSize()) {
      allBusyNanos = now;
    }
    if (size > workers.getMaximumPoolSize()) {
      workers.setMaximumPoolSize(size);
      workers.setCorePoolSize(size);
    } else if (now - allBusyNanos >= LINGER_NANOS) {
      workers.setCorePoolSize(size);
      workers.setMaximumPoolSize(size);
    }
  }

  private <T> T perform(DatabaseCall call, Work<T> work) throws SQLException {
    try {
      T result = call.run(source, work);
      refusal = null;
      return result;
    } catch (SQLException failure) {
      refusal = !call.hasConnected() && SqlFailures.isRefusal(failure) ? failure : null;
      throw failure;
    } finally {
      calls.remove(call);
    }
  }

  @Nullable SQLException refusal() {
    return refusal;
  }

  /** Gives up all calls, and lets each thread end with its call. */
  void close() {
    isClosed = true;
    workers.setKeepAliveTime(1, NANOSECONDS);
    calls.values().forEach(Task::abandon);
  }
}
