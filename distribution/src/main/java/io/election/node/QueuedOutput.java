package io.election.node;

import io.election.api.log.LogQueue;
import java.io.ByteArrayOutputStream;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.Charset;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/**
 * Standard output or error of a node, written through the {@link LogQueue}. Libraries log on the
 * event loops, and Quarkus flushes both streams when it stops; neither may wait for a full pipe
 * (rule S3).
 */
final class QueuedOutput extends OutputStream {

  private static final int LONGEST_LINE = 64 * 1024;

  /** The last lines of a stop that takes longer may be lost. */
  private static final long LONGEST_STOP_SECONDS = 60;

  private static final Duration FLUSH_LIMIT = Duration.ofSeconds(3);

  private final PrintStream target;
  private final ByteArrayOutputStream line = new ByteArrayOutputStream();

  private QueuedOutput(PrintStream target) {
    this.target = target;
  }

  /**
   * Replaces both streams. To be called before anything logs.
   *
   * @return to be run when the node has stopped; the JVM then writes what is left, and exits
   */
  static Runnable install() {
    System.setOut(new PrintStream(new QueuedOutput(System.out), false, Charset.defaultCharset()));
    System.setErr(new PrintStream(new QueuedOutput(System.err), false, Charset.defaultCharset()));
    CountDownLatch stopped = new CountDownLatch(1);
    Runtime.getRuntime().addShutdownHook(new Thread(() -> flushAfter(stopped), "election-output"));
    return stopped::countDown;
  }

  private static void flushAfter(CountDownLatch stopped) {
    try {
      if (stopped.await(LONGEST_STOP_SECONDS, TimeUnit.SECONDS)) {
        LogQueue.shared().flush(FLUSH_LIMIT);
      }
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
    }
  }

  /** Queues whole lines, so that no half of one is dropped. */
  @Override
  public synchronized void write(int letter) {
    line.write(letter);
    if (letter == '\n' || line.size() >= LONGEST_LINE) {
      byte[] bytes = line.toByteArray();
      line.reset();
      LogQueue.shared().add(bytes.length, () -> target.write(bytes, 0, bytes.length));
    }
  }

  @Override
  public synchronized void write(byte[] bytes, int offset, int length) {
    for (int i = 0; i < length; i++) {
      write(bytes[offset + i]);
    }
  }
}
