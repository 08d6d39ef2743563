package io.election.cli.output;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/**
 * Whoever reads the standard output of this process through a pipe, such as {@code head}. Java
 * notices his end only when it prints, and a quiet cluster gives it nothing to print. GNU's {@code
 * tail -f} notices it at once, so one that has nothing to print either is given the same output.
 * Elsewhere the end is noticed with the next line.
 */
public final class OutputReader implements AutoCloseable {

  private static final Path STANDARD_OUTPUT = Path.of("/proc/self/fd/1");
  private static final int ENDED_BY_SIGPIPE = 128 + 13;

  /** The input ends when this process dies. {@code tail --pid} would wait until it is reaped. */
  private static final String TAIL =
      "exec 3<&0; (read -r line <&3; kill -KILL $$) >/dev/null & exec tail -f /dev/null";

  private final @Nullable Process tail;

  private OutputReader(@Nullable Process tail) {
    this.tail = tail;
  }

  /** Looks whether there is one; without a pipe he is never gone. */
  public static OutputReader find() {
    try {
      return new OutputReader(isPipe() ? startTail() : null);
    } catch (IOException notOnThisPlatform) {
      return new OutputReader(null);
    }
  }

  private static boolean isPipe() throws IOException {
    return Files.readSymbolicLink(STANDARD_OUTPUT).toString().startsWith("pipe:");
  }

  /** Ends together with this process, however that ends. */
  private static Process startTail() throws IOException {
    return new ProcessBuilder("sh", "-c", TAIL)
        .redirectOutput(ProcessBuilder.Redirect.INHERIT)
        .redirectError(ProcessBuilder.Redirect.DISCARD)
        .start();
  }

  public boolean isGone() {
    return tail != null && !tail.isAlive() && tail.exitValue() == ENDED_BY_SIGPIPE;
  }

  /** Ends what this process waits for, as soon as nobody would read of it. */
  public void whenGone(Runnable end) {
    if (tail != null) {
      tail.onExit()
          .thenRun(
              () -> {
                if (isGone()) {
                  end.run();
                }
              });
    }
  }

  @Override
  public void close() {
    if (tail != null) {
      tail.destroy();
    }
  }
}
