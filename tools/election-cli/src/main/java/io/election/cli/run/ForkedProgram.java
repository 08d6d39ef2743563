package io.election.cli.run;

import io.election.api.thread.DaemonThreads;
import io.election.cli.output.CommandFailure;
import io.election.cli.output.ExitCode;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Collection;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * The child that the launcher has forked before it became this JVM ({@code
 * distribution/start-run}). It has the descriptors, signal settings and environment of the caller,
 * and waits for the word to become the program.
 */
final class ForkedProgram extends Process {

  /** The child's process id, a comma, and the descriptor of the pipe that it reads. */
  private static final String PROPERTY = "io.election.run.forked";

  private final ProcessHandle handle;
  private final Path pipe;
  private final CompletableFuture<Integer> exit;
  private volatile boolean started;

  private ForkedProgram(ProcessHandle handle, Path pipe, CompletableFuture<Integer> exit) {
    this.handle = handle;
    this.pipe = pipe;
    this.exit = exit;
  }

  /**
   * Takes the child over. If a signal ends it while it waits, this process ends likewise.
   *
   * @return null if the launcher has forked none, or its exit status would be unknown
   */
  static @Nullable ForkedProgram find() {
    String[] fields = System.getProperty(PROPERTY, "").split(",", -1);
    Optional<ProcessHandle> handle =
        fields.length == 2 ? ProcessHandle.of(Long.parseLong(fields[0])) : Optional.empty();
    Optional<CompletableFuture<Integer>> exit = handle.flatMap(child -> Reaper.reap(child.pid()));
    if (exit.isEmpty()) {
      return null;
    }
    ForkedProgram program =
        new ForkedProgram(handle.orElseThrow(), Path.of("/dev/fd", fields[1]), exit.get());
    DaemonThreads.named("forked program", program::exitUnlessStarted).start();
    return program;
  }

  private void exitUnlessStarted() {
    int exitCode = waitFor();
    if (!started) {
      ForwardedSignals.exit(exitCode);
    }
  }

  /**
   * Has it become the program.
   *
   * @param arguments how many of the last arguments of this process are the program and its own
   * @throws CommandFailure if it is gone
   */
  void start(int arguments, Map<String, String> variables, Collection<String> removed) {
    StringBuilder words = new StringBuilder();
    removed.forEach(name -> words.append('-').append(name).append('\0'));
    variables.forEach(
        (name, value) ->
            words.append(name).append('=').append(value.replace("\0", "")).append('\0'));
    words.append(arguments).append('\0');
    started = true;
    try {
      Files.writeString(pipe, words, StandardCharsets.UTF_8, StandardOpenOption.WRITE);
    } catch (IOException gone) {
      throw new CommandFailure(
          ExitCode.ERROR, "the process that was to become the program is gone: " + gone);
    }
  }

  @Override
  public ProcessHandle toHandle() {
    return handle;
  }

  @Override
  public boolean isAlive() {
    return !exit.isDone();
  }

  @Override
  public CompletableFuture<Process> onExit() {
    return exit.thenApply(exitCode -> this);
  }

  @Override
  public int waitFor() {
    return exit.join();
  }

  @Override
  public int exitValue() {
    if (isAlive()) {
      throw new IllegalThreadStateException("the program has not ended");
    }
    return exit.join();
  }

  @Override
  public void destroy() {
    handle.destroy();
  }

  @Override
  public Process destroyForcibly() {
    handle.destroyForcibly();
    return this;
  }

  @Override
  public OutputStream getOutputStream() {
    return OutputStream.nullOutputStream();
  }

  @Override
  public InputStream getInputStream() {
    return InputStream.nullInputStream();
  }

  @Override
  public InputStream getErrorStream() {
    return InputStream.nullInputStream();
  }
}
