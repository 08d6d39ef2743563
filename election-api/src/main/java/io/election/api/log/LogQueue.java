package io.election.api.log;

import io.election.api.thread.DaemonThreads;
import io.election.api.thread.Survival;
import io.election.api.thread.internal.BargingMonitor;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Lines that wait to be written, in order, by one daemon thread. Output can block, as a full pipe
 * does; then only that thread waits, and lines that do not fit are dropped and counted (rule S3).
 * Safe for use by any thread.
 */
public final class LogQueue {

  private static final long CAPACITY_BYTES = 1024 * 1024;

  /** The size of a waiting line without its text. */
  private static final int LINE_BYTES = 128;

  private static final Duration FLUSH_LIMIT = Duration.ofSeconds(1);
  private static final long FLUSH_LOOK_NANOS = 200_000;

  /** An idle thread ends, so that it keeps no class loader of a stopped application alive. */
  private static final Duration IDLE_LIMIT = Duration.ofSeconds(10);

  private static final LogQueue SHARED = new LogQueue(CAPACITY_BYTES, LogQueue::reportDropped);

  private final BargingMonitor monitor = new BargingMonitor();
  private final long capacityBytes;
  private final LongConsumer reporter;
  private final Consumer<Thread> starter;

  // Guarded by the monitor, which is never held while a line is written.
  private final Deque<Line> lines = new ArrayDeque<>();
  private final Deque<Runnable> nested = new ArrayDeque<>();
  private @Nullable Thread writer;
  private long waitingBytes;
  private long dropped;
  private long unreported;
  private long added;

  private final AtomicLong written = new AtomicLong();

  private record Line(Runnable write, long bytes, long droppedBefore) {}

  /**
   * Creates an empty queue, for an output other than the log.
   *
   * @param capacityBytes the memory that waiting lines may keep
   * @param reporter writes how many lines are missing at this place
   */
  public LogQueue(long capacityBytes, LongConsumer reporter) {
    this(capacityBytes, reporter, Thread::start);
  }

  LogQueue(long capacityBytes, LongConsumer reporter, Consumer<Thread> starter) {
    this.starter = starter;
    this.capacityBytes = capacityBytes;
    this.reporter = reporter;
  }

  /** Returns the queue that all modules use. */
  public static LogQueue shared() {
    return SHARED;
  }

  private static void reportDropped(long count) {
    new LogBackend(QueuedLogger.NAME)
        .write(
            Instant.now(),
            Level.WARNING,
            count + " log lines were dropped because the output was blocked or too slow",
            null);
  }

  /**
   * Adds a line, or drops it if the queue is full. Returns at once.
   *
   * @param bytes the memory that the line keeps
   * @param write writes the line, and may block
   */
  public void add(long bytes, Runnable write) {
    try (var _ = monitor.enter()) {
      if (isWriter()) {
        // A log handler writes to a queued stream. The text keeps the place of its line, and is
        // written when the handler has released its lock.
        nested.add(write);
      } else if (waitingBytes > 0 && waitingBytes + LINE_BYTES + bytes > capacityBytes) {
        dropped++;
        unreported++;
      } else {
        enqueue(write, LINE_BYTES + bytes);
      }
    }
  }

  private void enqueue(Runnable write, long bytes) {
    lines.add(new Line(write, bytes, unreported));
    unreported = 0;
    waitingBytes += bytes;
    added++;
    if (writer == null) {
      writer = startWriter();
    }
    LockSupport.unpark(writer);
  }

  /** Returns null at the limit of threads, which must not end the caller. The next line retries. */
  private @Nullable Thread startWriter() {
    Thread thread =
        DaemonThreads.withoutInheritedValues("election-log", Survival.ofStep(null, this::run));
    try {
      starter.accept(thread);
      return thread;
    } catch (OutOfMemoryError noThread) {
      return null;
    }
  }

  /** Returns how many lines were dropped so far. */
  public long dropped() {
    try (var _ = monitor.enter()) {
      return dropped;
    }
  }

  /** Waits until the lines that were added so far are written, for one second at most. */
  public void flush() {
    flush(FLUSH_LIMIT);
  }

  /**
   * Waits until the lines that were added so far are written.
   *
   * @return false if the limit has passed first, or the thread was interrupted
   */
  public boolean flush(Duration limit) {
    long target;
    try (var _ = monitor.enter()) {
      target = added;
    }
    long end = System.nanoTime() + limit.toNanos();
    while (written.get() < target
        && end - System.nanoTime() > 0
        && !Thread.currentThread().isInterrupted()) {
      LockSupport.parkNanos(FLUSH_LOOK_NANOS);
    }
    return written.get() >= target;
  }

  /**
   * Like {@link #flush()}, and then ends the thread if it has nothing to write. The next line
   * starts another one.
   */
  public void flushAndEndThread() {
    flush();
    Thread idle;
    try (var _ = monitor.enter()) {
      idle = writer;
      if (idle == null || written.get() < added) {
        return;
      }
      writer = null;
    }
    LockSupport.unpark(idle);
    try {
      idle.join(FLUSH_LIMIT.toMillis());
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
    }
  }

  private void run() {
    Thread atExit = new Thread(this::flush, "election-log-flush");
    attempt(() -> Runtime.getRuntime().addShutdownHook(atExit));
    try {
      for (Line line = next(); line != null; line = next()) {
        write(line);
      }
    } finally {
      attempt(() -> Runtime.getRuntime().removeShutdownHook(atExit));
    }
  }

  private void write(Line line) {
    try {
      long missing = line.droppedBefore();
      if (missing > 0) {
        attempt(() -> reporter.accept(missing));
      }
      attempt(line.write());
      for (Runnable write = nextNested(); write != null; write = nextNested()) {
        attempt(write);
      }
    } finally {
      finish(line);
    }
  }

  private static void attempt(Runnable action) {
    try {
      action.run();
    } catch (RuntimeException | Error ignored) {
      // The log itself has failed, or the JVM is exiting: there is no place to report it.
    }
  }

  /** Returns null if the thread is to end. */
  private @Nullable Line next() {
    long end = System.nanoTime() + IDLE_LIMIT.toNanos();
    while (true) {
      try (var _ = monitor.enter()) {
        if (!isWriter()) {
          return null;
        } else if (!lines.isEmpty()) {
          return lines.poll();
        } else if (end - System.nanoTime() <= 0 || Thread.interrupted()) {
          writer = null;
          return null;
        }
      }
      LockSupport.parkNanos(this, end - System.nanoTime());
    }
  }

  private boolean isWriter() {
    return Thread.currentThread().equals(writer);
  }

  private @Nullable Runnable nextNested() {
    try (var _ = monitor.enter()) {
      return nested.poll();
    }
  }

  private void finish(Line line) {
    try (var _ = monitor.enter()) {
      waitingBytes -= line.bytes();
      written.incrementAndGet();
      if (lines.isEmpty() && unreported > 0) {
        enqueue(() -> {}, LINE_BYTES);
      }
    }
  }
}
