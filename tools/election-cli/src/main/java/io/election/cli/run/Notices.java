package io.election.cli.run;

import io.election.api.log.LogQueue;
import java.io.OutputStream;
import java.io.PrintStream;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * Says on standard error what happens. Writes on a thread of its own: a reader who is slow must not
 * keep work from being stopped in time, or a lease from being renewed. Lines that do not fit into
 * its queue are dropped and counted.
 */
final class Notices implements AutoCloseable {

  static final int CAPACITY_BYTES = 256 * 1024;

  private final PrintWriter err;
  private final LogQueue queue = new LogQueue(CAPACITY_BYTES, this::reportDropped);
  private @Nullable String latest;
  private @Nullable PrintStream systemErr;

  Notices(PrintWriter err) {
    this.err = err;
  }

  /** Until this is closed, it also writes what libraries log to {@link System#err}. */
  void takeOverSystemErr() {
    systemErr = System.err;
    OutputStream queued =
        new OutputStream() {
          @Override
          public void write(int oneByte) {
            write(new byte[] {(byte) oneByte}, 0, 1);
          }

          @Override
          public void write(byte[] bytes, int offset, int length) {
            enqueue(new String(bytes, offset, length, StandardCharsets.UTF_8));
          }
        };
    System.setErr(new PrintStream(queued, true, StandardCharsets.UTF_8));
  }

  /** Says something once; said again right after, it is no news. */
  synchronized void say(String notice) {
    if (!notice.equals(latest)) {
      latest = notice;
      enqueue("election: " + notice + System.lineSeparator());
    }
  }

  private void enqueue(String text) {
    queue.add(text.length(), () -> err.append(text).flush());
  }

  private void reportDropped(long lines) {
    err.println("election: standard error was full, so " + lines + " lines are missing");
    err.flush();
  }

  /** Waits a moment for what is still to be written. */
  @Override
  public void close() {
    if (queue.flush(Duration.ofSeconds(1)) && systemErr != null) {
      System.setErr(systemErr);
    }
  }
}
