package io.election.architecture;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * S3: code that runs in a node or an application writes only through the log queue. This reads the
 * sources, since the extension and the other engines are not on this module's class path.
 */
class QueuedLoggingTest {

  private static final Pattern DIRECT_OUTPUT =
      Pattern.compile(
          "\\bget(Message|Anonymous)?Logger\\(|::getLogger|System\\.(out|err)\\b|printStackTrace"
              + "|io\\.quarkus\\.logging|FileDescriptor\\.(out|err)");

  /**
   * The queue itself, the tests' log capture and figures, programs of their own, and {@code
   * node.jar}, whose streams are queued. {@code ExecutionEvents} writes the scheduler's own line,
   * with the MDC of the failed job.
   */
  private static final Pattern EXEMPT =
      Pattern.compile(
          "/api/log/|/fixtures/LogLines\\.java|/layers/AgeContract\\.java|/runtime/ExecutionEvents\\.java|/(examples|election-cli|storage-tck|election-benchmarks|engine-verification|distribution|deployment|src/test)/");

  @Test
  void noModuleWritesPastTheQueue() throws IOException {
    List<Path> sources =
        MainSources.all().stream()
            .filter(file -> !EXEMPT.matcher(MainSources.withSlashes(file)).find())
            .toList();
    List<Path> offenders = new ArrayList<>();
    for (Path source : sources) {
      if (DIRECT_OUTPUT.matcher(Files.readString(source)).find()) {
        offenders.add(source);
      }
    }

    assertThat(sources).anyMatch(file -> file.endsWith("LeaseKeeper.java"));
    assertThat(offenders).as("use QueuedLogger").isEmpty();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "System.getLogger(\"io.election\")",
        "Logger.getLogger(Peer.class)",
        "System.err.println(line)",
        "failure.printStackTrace()",
        "import io.quarkus.logging.Log;"
      })
  void theRuleCatchesAnOffender(String code) {
    assertThat(code).containsPattern(DIRECT_OUTPUT);
  }
}
