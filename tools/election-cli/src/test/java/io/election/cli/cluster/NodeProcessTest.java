package io.election.cli.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.election.cli.cluster.NodeProcess.Ending;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Drives real processes. */
@Timeout(30)
@DisabledOnOs(value = OS.WINDOWS, disabledReason = "needs a POSIX shell and signals")
class NodeProcessTest {

  private static final List<String> FOR_EVER = List.of("sh", "-c", "exec sleep 600");
  private static final Duration LONG = Duration.ofSeconds(20);

  @TempDir private Path directory;

  @Test
  void aKilledProcessIsGoneAtOnce() throws Exception {
    NodeProcess process = start(FOR_EVER);
    assertThat(process.ending()).isNull();

    process.kill();

    assertThat(process.isAlive()).isFalse();
    assertThat(process.ending()).isEqualTo(new Ending(true, 137, ""));
  }

  @Test
  void aFrozenProcessDoesNothingUntilItIsWoken() throws Exception {
    Path sign = directory.resolve("sign");
    String endsAtSign = "until [ -e '" + sign + "' ]; do sleep 0.02; done";
    NodeProcess process = start(List.of("sh", "-c", endsAtSign));
    process.freeze();
    Files.createFile(sign);
    assertThat(process.awaitEnd(Duration.ofMillis(300))).isFalse();
    assertThat(process.isFrozen()).isTrue();

    process.wake();

    assertThat(process.awaitEnd(LONG)).isTrue();
    assertThat(process.isFrozen()).isFalse();
  }

  @Test
  void aFrozenProcessCanBeKilled() throws Exception {
    NodeProcess process = start(FOR_EVER);
    process.freeze();

    process.kill();

    assertThat(Objects.requireNonNull(process.ending()).killed()).isTrue();
  }

  @Test
  void oneThatEndsByItselfLeavesItsLastWords() throws Exception {
    NodeProcess process = start(List.of("sh", "-c", "echo hello; echo no port >&2; exit 3"));

    assertThat(process.awaitEnd(LONG)).isTrue();
    assertThat(process.ending()).isEqualTo(new Ending(false, 3, "no port"));
  }

  @Test
  void aKillCountsAlsoWithTheExitCodeOfWindows() throws Exception {
    Process real = new ProcessBuilder("sh", "-c", "read line; exit 1").start();
    NodeProcess process =
        new NodeProcess(
            new EndedByInput(real), new LogTail(Files.createFile(directory.resolve("log")), 0));

    process.kill();

    assertThat(process.ending()).isEqualTo(new Ending(true, 1, ""));
  }

  @Test
  void windowsCannotFreeze() throws Exception {
    NodeProcess process = start(FOR_EVER);
    String system = System.setProperty("os.name", "Windows 11");
    try {
      assertThatThrownBy(process::freeze).hasMessageStartingWith("Windows has no signal");
      assertThat(process.isFrozen()).isFalse();
    } finally {
      System.setProperty("os.name", system);
      process.kill();
    }
  }

  /** Is destroyed by closing its input, so that it chooses its exit code. */
  private static final class EndedByInput extends Process {
    private final Process real;

    EndedByInput(Process real) {
      this.real = real;
    }

    @Override
    public OutputStream getOutputStream() {
      return real.getOutputStream();
    }

    @Override
    public InputStream getInputStream() {
      return real.getInputStream();
    }

    @Override
    public InputStream getErrorStream() {
      return real.getErrorStream();
    }

    @Override
    public int waitFor() throws InterruptedException {
      return real.waitFor();
    }

    @Override
    public int exitValue() {
      return real.exitValue();
    }

    @Override
    public void destroy() {
      try {
        real.getOutputStream().close();
      } catch (IOException failure) {
        throw new UncheckedIOException(failure);
      }
    }
  }

  private NodeProcess start(List<String> command) throws Exception {
    return NodeProcess.start(command, directory.resolve("log"));
  }
}
