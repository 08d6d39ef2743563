package io.election.faults;

import io.election.fixtures.servers.LoggedProcess;
import io.election.process.Patiently;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Holds a running process up in some of its system calls, until it is closed. */
final class SlowCalls implements AutoCloseable {

  private static final String FOR_EVER = delay(Duration.ofMinutes(10));

  /** What a Java thread waits with takes less than this, in bytes. */
  private static final long SIZE_OF_A_PARKER = 256;

  private static final int MOST_ATTEMPTS = 100;

  private final LoggedProcess tracer;

  private SlowCalls(LoggedProcess tracer) {
    this.tracer = tracer;
  }

  /** Each sync of a file hangs, as on a disk that does. */
  static SlowCalls syncs(SandboxProcess process, Path trace) {
    return syncs(process, FOR_EVER, trace);
  }

  /**
   * Each sync of a file suffers this fault.
   *
   * @param fault a {@link #delay}, or an error such as {@code error=EIO}
   */
  static SlowCalls syncs(SandboxProcess process, String fault, Path trace) {
    return attach(process.pid(), "fsync,fdatasync", fault, List.of("--follow-forks"), trace);
  }

  static String delay(Duration delay) {
    return "delay_enter=" + delay.toNanos() / 1000;
  }

  /** The thread of this name stands still as soon as it waits, and all others go on. */
  static SlowCalls waitsOfThread(SandboxProcess process, String name, Path trace) {
    Path thread = thread(process.pid(), name);
    for (int attempt = 0; attempt < MOST_ATTEMPTS; attempt++) {
      long waitsAt = futex(thread, "S");
      SlowCalls slow =
          attach(
              Long.parseLong(thread.getFileName().toString()), "futex", FOR_EVER, List.of(), trace);
      // Held elsewhere, where it wakes another, it would keep the JVM from every safepoint, and so
      // all its threads.
      if (Math.abs(futex(thread, "t") - waitsAt) < SIZE_OF_A_PARKER) {
        return slow;
      }
      slow.close();
    }
    throw new AssertionError(name + " was never held where it waits for itself");
  }

  /** Where the thread waits for something or wakes another, as soon as it is in this state. */
  private static long futex(Path thread, String state) {
    String call =
        Patiently.await("the thread is in a system call, in state " + state)
            .pollDelay(Duration.ZERO)
            .pollInterval(Duration.ofMillis(5))
            .until(
                () ->
                    Files.readString(thread.resolve("syscall"))
                        + Files.readString(thread.resolve("status")),
                text -> text.contains(" 0x") && text.contains("State:\t" + state));
    return Long.decode(call.split(" ")[1]);
  }

  private static SlowCalls attach(
      long id, String calls, String fault, List<String> more, Path trace) {
    // The node waits for strace at every system call, so strace needs the node's priority.
    List<String> command = new ArrayList<>(List.of("chrt", "--rr", "1"));
    command.addAll(List.of("strace", "--attach=" + id));
    command.addAll(more);
    command.add("--trace=" + calls);
    command.add("--inject=" + calls + ":" + fault);
    command.add("--output=" + trace);
    LoggedProcess tracer = new LoggedProcess(command, Path.of(trace + ".messages"));
    Path status = Path.of("/proc", id + "", "status");
    Patiently.await("strace is attached")
        .failFast(tracer::assertAlive)
        .until(() -> Files.readString(status).contains("TracerPid:\t" + tracer.pid()));
    return new SlowCalls(tracer);
  }

  private static Path thread(long pid, String name) {
    try (Stream<Path> threads = Files.list(Path.of("/proc", pid + "", "task"))) {
      for (Path thread : threads.toList()) {
        if (Files.readString(thread.resolve("comm")).strip().equals(name)) {
          return thread;
        }
      }
    } catch (IOException failure) {
      throw new UncheckedIOException(failure);
    }
    throw new AssertionError("no thread " + name + " in process " + pid);
  }

  /** Lets the process go on at full speed. */
  @Override
  public void close() {
    tracer.stop();
  }
}
