package io.election.faults;

import static org.assertj.core.api.Assertions.assertThat;

import io.election.fixtures.servers.LocalHost;
import io.election.fixtures.servers.LoggedProcess;
import io.election.process.Patiently;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/** A program in the sandbox, and the process that entered the sandbox to start it. */
final class SandboxProcess {

  private final Process entrance;
  private final ProcessHandle program;

  private SandboxProcess(Process entrance, ProcessHandle program) {
    this.entrance = entrance;
    this.program = program;
  }

  /**
   * Starts it.
   *
   * @param command made by {@link Sandbox#inside}
   * @param output to which it adds what it prints
   */
  static SandboxProcess start(List<String> command, Path output) {
    ProcessBuilder.Redirect appended = ProcessBuilder.Redirect.appendTo(output.toFile());
    return start(
        new ProcessBuilder(endingWithTest(command))
            .redirectErrorStream(true)
            .redirectOutput(appended));
  }

  /** Starts it with its input and output open to the test. */
  static SandboxProcess startTalking(List<String> command) {
    return start(
        new ProcessBuilder(endingWithTest(command)).redirectError(ProcessBuilder.Redirect.INHERIT));
  }

  /** Who waits at the entrance is outside, and may be stopped: the sandbox does not end it. */
  private static List<String> endingWithTest(List<String> command) {
    List<String> ending = new ArrayList<>(List.of("setpriv", "--pdeathsig", "KILL", "--"));
    ending.addAll(command);
    return ending;
  }

  private static SandboxProcess start(ProcessBuilder builder) {
    try {
      Process entrance = builder.start();
      ProcessHandle program =
          Patiently.await("the program is started")
              .pollInterval(Duration.ofMillis(2))
              .until(() -> entrance.children().findFirst(), Optional::isPresent)
              .orElseThrow();
      return new SandboxProcess(entrance, program);
    } catch (IOException failure) {
      throw new UncheckedIOException(failure);
    }
  }

  Process streams() {
    return entrance;
  }

  long pid() {
    return program.pid();
  }

  boolean isAlive() {
    return entrance.isAlive();
  }

  /** SIGKILL, also while stopped. */
  void kill() {
    program.destroyForcibly();
    entrance.destroyForcibly();
    exitCode();
  }

  /** SIGTERM, and waits for the end. */
  void terminate() {
    program.destroy();
    exitCode();
  }

  /**
   * From now on it gets a processor before all that is not so preferred. A busy machine is a fault
   * of its own, and none that these tests mean.
   */
  void preferToOthers() {
    // It fails over a thread that ends meanwhile.
    LoggedProcess.run(
        "sh",
        "-c",
        "until chrt --all-tasks --rr --pid 1 $0 2>/dev/null || ! kill -0 $0; do :; done",
        program.pid() + "");
  }

  /** SIGSTOP. */
  void pause() {
    LocalHost.signal("STOP", program.pid());
  }

  /** SIGCONT. Who waits at the entrance was stopped together with the program. */
  void resume() {
    LocalHost.signal("CONT", program.pid());
    LocalHost.signal("CONT", entrance.pid());
  }

  /** Waits for its end. */
  int exitCode() {
    try {
      assertThat(entrance.waitFor(LoggedProcess.PATIENCE.toSeconds(), TimeUnit.SECONDS))
          .as("ended in time")
          .isTrue();
      return entrance.exitValue();
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException(interrupted);
    }
  }
}
