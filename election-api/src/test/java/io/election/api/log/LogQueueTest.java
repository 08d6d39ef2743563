package io.election.api.log;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.System.Logger.Level;
import java.nio.ByteBuffer;
import java.nio.channels.Pipe;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.logging.LogRecord;
import java.util.logging.Logger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** S3: nobody who logs waits for the output. */
@Timeout(value = 120, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class LogQueueTest {

  private static final Duration PATIENCE = Duration.ofMinutes(1);

  private final List<String> written = new CopyOnWriteArrayList<>();
  private final LogQueue queue = new LogQueue(35_000, count -> written.add(count + " dropped"));

  private void add(String line) {
    queue.add(10_000, () -> written.add(line));
  }

  @Test
  void linesBehindAFullPipeWaitInOrderAndTheRestIsCounted() throws IOException {
    Pipe pipe = Pipe.open();
    try (Pipe.SourceChannel source = pipe.source();
        Pipe.SinkChannel sink = pipe.sink()) {
      int moreThanFits = 4 << 20;
      queue.add(0, () -> write(sink, moreThanFits));
      List.of("a", "b", "c", "d", "e").forEach(this::add);
      queue.add(0, () -> written.add("short"));
      add("f");

      assertThat(queue.flush(Duration.ofMillis(20))).isFalse();
      assertThat(queue.dropped()).isEqualTo(3);

      ByteBuffer read = ByteBuffer.allocate(moreThanFits);
      while (read.hasRemaining()) {
        source.read(read);
      }
      // The last report is added when the lines before it are written.
      assertThat(queue.flush(PATIENCE)).isTrue();
      assertThat(queue.flush(PATIENCE)).isTrue();
      assertThat(written).containsExactly("a", "b", "c", "2 dropped", "short", "1 dropped");
    }
  }

  @Test
  void theThreadEndsOnRequestAndTheNextLineStartsAnother() {
    List<Thread> writers = new CopyOnWriteArrayList<>();
    for (int line = 0; line < 2; line++) {
      queue.add(0, () -> writers.add(Thread.currentThread()));
      assertThat(queue.flush(PATIENCE)).isTrue();
      queue.flushAndEndThread();
    }

    assertThat(writers).hasSize(2).doesNotHaveDuplicates();
  }

  private static void write(Pipe.SinkChannel sink, int bytes) {
    try {
      sink.write(ByteBuffer.allocate(bytes));
    } catch (IOException failure) {
      throw new UncheckedIOException(failure);
    }
  }

  @Test
  void textOfAHandlerKeepsItsPlaceAndAFailingLineStopsNothing() {
    queue.add(
        0,
        () -> {
          add("text");
          written.add("handler has returned");
          throw new IllegalStateException("a broken handler");
        });
    add("next");

    assertThat(queue.flush(PATIENCE)).isTrue();
    assertThat(written).containsExactly("handler has returned", "text", "next");
  }

  @Test
  void aLineWaitsForTheNextOneIfNoThreadCanBeStarted() {
    AtomicBoolean isExhausted = new AtomicBoolean(true);
    LogQueue starved =
        new LogQueue(
            35_000,
            count -> {},
            thread -> {
              if (isExhausted.getAndSet(false)) {
                throw new OutOfMemoryError("unable to create native thread");
              }
              thread.start();
            });

    assertThatCode(() -> starved.add(0, () -> written.add("a"))).doesNotThrowAnyException();
    starved.add(0, () -> written.add("b"));

    assertThat(starved.flush(PATIENCE)).isTrue();
    assertThat(written).containsExactly("a", "b");
  }

  @Test
  void aLateLineHasTheTimeAtWhichItWasLogged() {
    List<LogRecord> records = new CopyOnWriteArrayList<>();
    Logger backend = Logger.getLogger("io.election.late");
    backend.setFilter(line -> !records.add(line));
    Semaphore output = new Semaphore(0);
    queue.add(0, output::acquireUninterruptibly);

    new QueuedLogger(backend.getName(), queue).log(Level.WARNING, "it's {0}");
    Instant logged = Instant.now();
    assertThat(queue.flush(Duration.ofMillis(20))).isFalse();
    output.release();

    assertThat(queue.flush(PATIENCE)).isTrue();
    assertThat(records).hasSize(1);
    assertThat(records.get(0).getInstant()).isBeforeOrEqualTo(logged);
    assertThat(records.get(0).getMessage()).isEqualTo("it's {0}");
    assertThat(records.get(0).getLevel()).isEqualTo(java.util.logging.Level.WARNING);
    backend.setFilter(null);
  }
}
