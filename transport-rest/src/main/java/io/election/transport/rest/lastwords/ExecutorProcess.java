package io.election.transport.rest.lastwords;

import io.election.api.thread.DaemonThreads;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;

/**
 * The process that outlives this one: {@code executor.sh}. It knows what to tell from a pipe alone,
 * and that this process is dead from the end of that pipe and from {@code /proc}. Safe for use by
 * any thread.
 */
final class ExecutorProcess implements AutoCloseable {

  private static final int SECONDS_TO_START = 10;
  private static final int SECONDS_TO_WRITE = 1;

  /** The number in {@code /proc/PID/stat} that says when a process started, behind its name. */
  private static final int START = 19;

  private final Process process;
  private final ExecutorService writer =
      Executors.newSingleThreadExecutor(DaemonThreads.factory("election-last-words"));

  private ExecutorProcess(Process process) {
    this.process = process;
  }

  /**
   * Starts it and lets it try itself out, which takes some ten milliseconds.
   *
   * @throws NoExecutorException if it cannot do its work here
   */
  static ExecutorProcess start() throws NoExecutorException {
    long self = ProcessHandle.current().pid();
    if (self == 1) {
      throw new NoExecutorException("this node is process 1, and no other process outlives it");
    }
    String expected = "started " + startOf(self);
    Process process = launch(self);
    ExecutorProcess executor = new ExecutorProcess(process);
    String answer = executor.firstLine();
    if (!answer.equals(expected)) {
      executor.kill();
      throw new NoExecutorException(
          answer.isEmpty()
              ? "sh does not behave as expected"
              : answer.startsWith("started ") ? "/proc belongs to another PID namespace" : answer);
    }
    return executor;
  }

  /** As {@code /proc} has it, so that it can be compared. */
  private static String startOf(long self) throws NoExecutorException {
    try {
      String stat = Files.readString(Path.of("/proc/self/stat"), StandardCharsets.ISO_8859_1);
      if (stat.startsWith(self + " ")) {
        return stat.substring(stat.lastIndexOf(')') + 2).split(" ")[START];
      }
    } catch (IOException none) {
      throw new NoExecutorException("there is no /proc");
    }
    throw new NoExecutorException("/proc belongs to another PID namespace");
  }

  private static Process launch(long self) throws NoExecutorException {
    List<String> command = List.of("sh", "-c", script(), "last-words", String.valueOf(self));
    List<String> inGroupOfItsOwn = new ArrayList<>(List.of("setsid"));
    inGroupOfItsOwn.addAll(command);
    try {
      return launch(inGroupOfItsOwn);
    } catch (IOException noSetsid) {
      try {
        return launch(command);
      } catch (IOException none) {
        throw new NoExecutorException("there is no sh");
      }
    }
  }

  private static Process launch(List<String> command) throws IOException {
    ProcessBuilder builder =
        new ProcessBuilder(command).redirectError(ProcessBuilder.Redirect.DISCARD);
    // It needs no secret that the node may have there.
    builder.environment().keySet().retainAll(Set.of("PATH", "LD_LIBRARY_PATH"));
    return builder.start();
  }

  private static String script() {
    try (InputStream script =
        Objects.requireNonNull(ExecutorProcess.class.getResourceAsStream("executor.sh"))) {
      return new String(script.readAllBytes(), StandardCharsets.UTF_8);
    } catch (IOException unreadable) {
      throw new UncheckedIOException(unreadable);
    }
  }

  /** Empty if it ends without a word, or has to be ended since it says none. */
  private String firstLine() {
    CompletableFuture<Void> patience =
        new CompletableFuture<Void>().orTimeout(SECONDS_TO_START, TimeUnit.SECONDS);
    patience.exceptionally(
        late -> {
          kill();
          return null;
        });
    try {
      String line = process.inputReader(StandardCharsets.US_ASCII).readLine();
      return line == null ? "" : line;
    } catch (IOException broken) {
      return "";
    } finally {
      patience.complete(null);
    }
  }

  /** As a person finds it among the processes. */
  long pid() {
    return process.pid();
  }

  /** Has this done when the process has ended, for whatever reason. */
  void whenEnded(Runnable action) {
    process.onExit().thenRun(action);
  }

  /**
   * Has it keep this line in place of the one before. Returns at once.
   *
   * @param line without its end; empty if there is nothing to tell any more
   * @return completes when the line before will not be told: this one is in the pipe, or the
   *     process is dead. It takes a second at most, and never fails
   */
  CompletionStage<Void> write(String line) {
    byte[] bytes = (line + "\n").getBytes(StandardCharsets.UTF_8);
    return CompletableFuture.runAsync(() -> write(bytes), writer)
        .orTimeout(SECONDS_TO_WRITE, TimeUnit.SECONDS)
        .exceptionally(
            failed -> {
              kill();
              return null;
            });
  }

  private void write(byte[] bytes) {
    try {
      OutputStream pipe = process.getOutputStream();
      pipe.write(bytes);
      pipe.flush();
    } catch (IOException broken) {
      throw new UncheckedIOException(broken);
    }
  }

  /** A process that was sent this signal runs no further instruction, even if it was frozen. */
  private void kill() {
    // That of the process itself would wait for a thread that writes.
    process.toHandle().destroyForcibly();
  }

  /** Lets it end, with nothing to tell. Takes a second at most. */
  @Override
  public void close() {
    write("").toCompletableFuture().join();
    writer.execute(this::closePipe);
    writer.shutdown();
  }

  private void closePipe() {
    try {
      process.getOutputStream().close();
    } catch (IOException broken) {
      // It has ended already.
      kill();
    }
  }
}
