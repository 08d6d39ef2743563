package io.election.cli.run;

import io.election.cli.option.AccessOptions;
import io.election.cli.output.CommandFailure;
import io.election.cli.output.ExitCode;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The program that is the leader's work.
 *
 * @param command its name and arguments
 * @param mark by which everything that it starts is found again
 * @param forked the process that is to become it; null if Java has to start one
 * @param started set when it is started
 */
record WorkProgram(
    List<String> command, String mark, @Nullable ForkedProgram forked, AtomicBoolean started) {

  static WorkProgram of(List<String> command) {
    return new WorkProgram(
        List.copyOf(command),
        UUID.randomUUID().toString(),
        ForkedProgram.find(),
        new AtomicBoolean());
  }

  /** The id of its process, if that is known before it starts. */
  Stream<Long> knownProcessId() {
    return Stream.ofNullable(forked).map(Process::pid);
  }

  boolean hasStarted() {
    return started.get();
  }

  String name() {
    return command.get(0);
  }

  /**
   * Finds out before anybody leads whether there is such a program: who has mistyped it learns that
   * now and not at the next fail-over.
   *
   * @throws CommandFailure if there is none
   */
  void requireInstalled() {
    String path = Objects.requireNonNullElse(System.getenv("PATH"), "");
    boolean found =
        name().contains("/")
            ? isProgram(Path.of(name()))
            : Stream.of(path.split(":")).anyMatch(each -> isProgram(Path.of(each, name())));
    if (!found) {
      throw new CommandFailure(
          ExitCode.ERROR,
          name().contains("/")
              ? "there is no program at '" + name() + "' that can be run"
              : "'" + name() + "' is no program that can be run; is it on the PATH?");
    }
  }

  private static boolean isProgram(Path path) {
    return Files.isExecutable(path) && !Files.isDirectory(path);
  }

  /**
   * Starts it; it shares this process' input and output.
   *
   * @param leadership what it is told of it, as variables of its environment
   * @throws CommandFailure if it cannot be started
   */
  Process start(Map<String, String> leadership) {
    started.set(true);
    Map<String, String> variables = new HashMap<>(leadership);
    variables.put(WorkTree.MARK, mark);
    // What this process logs in with is not the work's.
    if (forked != null) {
      forked.start(command.size(), variables, AccessOptions.SECRETS);
      return forked;
    }
    ProcessBuilder builder = new ProcessBuilder(command).inheritIO();
    if (wasInputClosed()) {
      builder.redirectInput(new File("/dev/null"));
    }
    builder.environment().keySet().removeAll(AccessOptions.SECRETS);
    builder.environment().putAll(variables);
    try {
      return builder.start();
    } catch (IOException exception) {
      throw new CommandFailure(
          ExitCode.ERROR, "'" + name() + "' cannot be started: " + exception.getMessage());
    }
  }

  /** Then the first file that the JVM keeps open has taken its place. */
  private static boolean wasInputClosed() {
    try {
      Path modules = Path.of(System.getProperty("java.home"), "lib", "modules");
      return Files.isSameFile(Path.of("/dev/stdin"), modules);
    } catch (IOException unknown) {
      return false;
    }
  }
}
