package io.election.cli.run;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(60)
class GuardTest {

  /** Refuses fractions as the bash of macOS does, and notes each time limit. */
  private static final String READ_OF_BASH_3 =
      """
      limits=$2
      read() {
        case $2,$3 in
        -t,*.*) return 1 ;;
        -t,*) echo "$3" >>"$limits" ;;
        esac
        builtin read "$@"
      }
      """;

  @Test
  void anOldBashWaitsForWholeSecondsAndThenKills(@TempDir Path directory) throws Exception {
    Path limits = directory.resolve("limits");
    String script = READ_OF_BASH_3 + Guard.SCRIPT;
    Process program = new ProcessBuilder("sleep", "1000").start();
    Process guard =
        Guard.startShell(
            List.of("bash", "-c", script, "guard", "NO=" + UUID.randomUUID(), limits.toString()));
    try (Writer lines = guard.outputWriter(StandardCharsets.US_ASCII)) {
      lines.write("30.700 %1$d\n0.300 %1$d\n".formatted(program.pid()));
      lines.flush();

      assertThat(program.waitFor()).isEqualTo(128 + 9);
      assertThat(Files.readAllLines(limits)).endsWith("30", "1");
    } finally {
      program.destroyForcibly();
      guard.destroyForcibly();
    }
  }
}
