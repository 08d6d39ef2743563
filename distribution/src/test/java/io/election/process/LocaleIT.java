package io.election.process;

import static org.assertj.core.api.Assertions.assertThat;

import io.election.fixtures.servers.LoggedProcess;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** An argument keeps its bytes, or is refused with a line that names the locale. */
class LocaleIT {

  @TempDir private Path directory;

  @ParameterizedTest
  @ValueSource(
      strings = {
        "run --url $url --election $word -- true",
        "run --url $url -- echo $word",
        "elections release --url $url $word"
      })
  void aWordThatTheLocaleCannotRepresentIsRefused(String arguments) throws Exception {
    try (FakeLeader node = new FakeLeader(Duration.ofSeconds(30));
        LoggedProcess command = start("C", node, arguments)) {
      assertThat(command.exitCode()).isEqualTo(2);
      assertThat(command.errors()).contains("the locale of this process", "LC_ALL=C.UTF-8");
    }
  }

  @Test
  void aProgramGetsTheSameBytesInUtf8() throws Exception {
    try (FakeLeader node = new FakeLeader(Duration.ofSeconds(30));
        LoggedProcess command = start("C.UTF-8", node, "run --url $url -- echo $word")) {
      node.lead();

      assertThat(command.exitCode()).isZero();
      assertThat(command.output()).isEqualTo("büro\n");
    }
  }

  /** A shell writes the bytes, since this process may have no locale either. */
  private LoggedProcess start(String locale, FakeLeader node, String arguments) {
    String script = "word=$(printf 'b\\303\\274ro'); exec \"$@\" " + arguments;
    List<String> command = new ArrayList<>(List.of("sh", "-c", script, "sh"));
    command.addAll(NodeJar.withoutArchive(List.of()));
    return LoggedProcess.start(directory, Map.of("LC_ALL", locale, "url", node.url()), command);
  }
}
