package io.election.engines;

import static org.assertj.core.api.Assertions.assertThat;

import io.election.fixtures.servers.LocalHost;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.BooleanSupplier;

/** A process that prints into a file. A wait that fails shows that output. */
class LoggedProcess implements AutoCloseable {

  private final Path log;
  private final Process process;

  /** Starts it, and returns at once. */
  LoggedProcess(List<String> command, Path log) {
    this.log = log;
    this.process = LocalHost.start(command, log);
  }

  String output() {
    try {
      // The process may be in the middle of a character.
      return new String(Files.readAllBytes(log), StandardCharsets.UTF_8);
    } catch (IOException unreadable) {
      throw new UncheckedIOException(unreadable);
    }
  }

  /** Returns whether it runs, and its output. */
  String report() {
    String state = process.isAlive() ? "is running" : "ended with status " + process.exitValue();
    return "The process of %s %s:%n%s".formatted(log.getFileName(), state, output());
  }

  void assertAlive() {
    assertThat(process.isAlive()).as(this::report).isTrue();
  }

  /** Waits until it is so, and fails if the process or the test ends first. */
  void await(BooleanSupplier condition) {
    try {
      LocalHost.await(() -> condition.getAsBoolean() || !process.isAlive());
    } catch (AssertionError timeIsOver) {
      throw new AssertionError(report(), timeIsOver);
    }
    assertAlive();
  }

  long pid() {
    return process.pid();
  }

  void signal(String name) throws IOException, InterruptedException {
    LocalHost.signal(name, pid());
  }

  /** Sends SIGTERM, and waits for the end. */
  void stop() throws InterruptedException {
    process.destroy();
    process.waitFor();
  }

  void kill() {
    process.destroyForcibly().onExit().join();
  }

  @Override
  public void close() {
    kill();
  }
}
