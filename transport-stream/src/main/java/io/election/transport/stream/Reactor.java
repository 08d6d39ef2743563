package io.election.transport.stream;

import io.election.api.log.QueuedLogger;
import io.election.api.thread.DaemonThreads;
import io.election.api.thread.Survival;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.System.Logger.Level;
import java.nio.ByteBuffer;
import java.nio.channels.ClosedSelectorException;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongUnaryOperator;

/**
 * The one lasting thread of a transport. It reads all sockets and enforces all deadlines. Work that
 * can take long, which is name look-ups and TLS handshakes, runs on threads that end when idle.
 */
final class Reactor implements AutoCloseable {

  private static final System.Logger LOG = QueuedLogger.create();
  private static final long IDLE_SECONDS = 2;
  private static final long JOIN_MILLIS = 2_000;

  private final long originNanos = System.nanoTime();
  private final String name;
  private final Selector selector;
  private final Thread thread;
  private final LongUnaryOperator sweep;
  private final Queue<Runnable> tasks = new ConcurrentLinkedQueue<>();
  private final Set<Thread> helpers = ConcurrentHashMap.newKeySet();
  private final AtomicLong nextSweepNanos = new AtomicLong();
  private final ByteBuffer scratch = ByteBuffer.allocate(64 * 1024);

  /** A link has at most one look-up running, and a slow one must not delay another (rule S3). */
  private final ThreadPoolExecutor lookUps;

  /** A connection has at most one task waiting. */
  private final ThreadPoolExecutor handshakes;

  private volatile boolean closed;

  /**
   * @param sweep ends what is overdue at the given time, and returns the next deadline
   */
  Reactor(String name, LongUnaryOperator sweep) {
    this.name = name;
    this.sweep = sweep;
    try {
      selector = Selector.open();
    } catch (IOException exhausted) {
      throw new UncheckedIOException(exhausted);
    }
    thread = DaemonThreads.named(name, Survival.ofLoop(LOG, this::run));
    lookUps = pool(0, Integer.MAX_VALUE, new SynchronousQueue<>(), "-dns");
    handshakes = pool(1, 1, new LinkedBlockingQueue<>(), "-tls");
  }

  private ThreadPoolExecutor pool(int core, int most, BlockingQueue<Runnable> queue, String use) {
    ThreadPoolExecutor pool =
        new ThreadPoolExecutor(
            core,
            most,
            IDLE_SECONDS,
            TimeUnit.SECONDS,
            queue,
            work -> {
              Thread helper = DaemonThreads.named(name + use, work);
              helpers.removeIf(earlier -> earlier.getState() == Thread.State.TERMINATED);
              helpers.add(helper);
              return helper;
            },
            new ThreadPoolExecutor.DiscardPolicy());
    pool.allowCoreThreadTimeOut(true);
    return pool;
  }

  void start() {
    thread.start();
  }

  /** The time of all deadlines, in nanoseconds; never negative. */
  long now() {
    return System.nanoTime() - originNanos;
  }

  /** Makes sure that a sweep runs at this time or earlier. */
  void sweepBy(long deadlineNanos) {
    if (deadlineNanos < nextSweepNanos.getAndAccumulate(deadlineNanos, Math::min)) {
      wakeUp();
    }
  }

  /** Runs a task on this thread, never within this call. */
  void execute(Runnable task) {
    tasks.add(task);
    wakeUp();
  }

  void lookUp(Runnable task) {
    lookUps.execute(task);
  }

  void computeHandshake(Runnable task) {
    handshakes.execute(task);
  }

  /** The attachment of the key must be a {@link Runnable}, which runs when the channel is ready. */
  Selector selector() {
    return selector;
  }

  /** An empty buffer for one read on this thread. */
  ByteBuffer scratch() {
    return scratch.clear();
  }

  @SuppressWarnings("ReferenceEquality") // Threads have no other equality.
  void wakeUp() {
    if (Thread.currentThread() != thread) {
      selector.wakeup();
    }
  }

  private void run() {
    try {
      while (!closed) {
        turn();
      }
    } catch (IOException | ClosedSelectorException broken) {
      LOG.log(Level.ERROR, name + " has stopped, so this node cannot reach its peers", broken);
    }
    // They fail the calls that were open.
    runTasks();
    release();
  }

  private void turn() throws IOException {
    long waitNanos = nextSweepNanos.get() - now();
    if (waitNanos > 0 && tasks.isEmpty()) {
      selector.select(Reactor::ready, waitNanos / 1_000_000 + 1);
    } else {
      selector.selectNow(Reactor::ready);
    }
    runTasks();
    if (now() >= nextSweepNanos.get()) {
      // The next sweep runs even if this one fails.
      nextSweepNanos.set(now() + TimeUnit.SECONDS.toNanos(1));
      guarded(() -> sweepBy(sweep.applyAsLong(now())));
    }
  }

  private void runTasks() {
    for (Runnable task = tasks.poll(); task != null; task = tasks.poll()) {
      guarded(task);
    }
  }

  private static void ready(SelectionKey key) {
    guarded((Runnable) key.attachment());
  }

  /** A failure on one connection must not end the thread of all. */
  private static void guarded(Runnable task) {
    try {
      task.run();
    } catch (RuntimeException | Error failure) {
      LOG.log(Level.WARNING, "the stream transport has met an unexpected failure", failure);
    }
  }

  private void release() {
    if (!selector.isOpen()) {
      return;
    }
    try (selector) {
      for (SelectionKey key : selector.keys()) {
        key.channel().close();
      }
    } catch (IOException failure) {
      LOG.log(Level.DEBUG, "a socket could not be closed", failure);
    }
  }

  /** Closes all sockets, and waits for the threads. A look-up cannot be interrupted. */
  @Override
  @SuppressWarnings("ReferenceEquality") // Threads have no other equality.
  public void close() {
    closed = true;
    wakeUp();
    lookUps.shutdownNow();
    handshakes.shutdownNow();
    try {
      if (thread.getState() == Thread.State.NEW) {
        release();
      } else if (Thread.currentThread() != thread) {
        thread.join(JOIN_MILLIS);
      }
      long deadlineNanos = now() + TimeUnit.MILLISECONDS.toNanos(JOIN_MILLIS);
      for (Thread helper : helpers) {
        TimeUnit.NANOSECONDS.timedJoin(helper, deadlineNanos - now());
      }
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
    }
  }
}
