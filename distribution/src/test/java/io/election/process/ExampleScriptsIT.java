package io.election.process;

import static org.assertj.core.api.Assertions.assertThat;

import io.election.fixtures.servers.LoggedProcess;
import io.election.fixtures.servers.Ports;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * The scripts of the examples in a terminal. They build what they need in a copy of the project.
 */
@Tag("long")
class ExampleScriptsIT {

  @TempDir private static Path folder;
  @TempDir private static Path repository;

  @BeforeAll
  static void copySources() throws IOException {
    ProjectCopy.into(folder);
  }

  /** Two scripts install our modules, which must not reach the developer's own repository. */
  @BeforeAll
  static void linkTheLibraries() throws IOException {
    Path local = Path.of(System.getProperty("local.repository"));
    linkAllBut("io", local, repository);
    linkAllBut("election", local.resolve("io"), Files.createDirectory(repository.resolve("io")));
  }

  private static void linkAllBut(String name, Path from, Path to) throws IOException {
    try (Stream<Path> entries = Files.list(from)) {
      for (Path entry : entries.filter(each -> !each.endsWith(name)).toList()) {
        Files.createSymbolicLink(to.resolve(entry.getFileName()), entry);
      }
    }
  }

  @ParameterizedTest(name = "{0}")
  @CsvSource({
    "examples/plain-java/run PORT, sends invoices with token",
    "examples/shared-partitions/run PORT, reads partition",
    "examples/scheduled-job/run --base-port PORT, issued invoice",
    "DATABASE_PORT=PORT examples/spring-boot/run, issued an invoice",
    "DATABASE_PORT=PORT examples/jakarta-ee/run, issued an invoice"
  })
  void oneCtrlCStopsEverything(String command, String work) {
    String port = Ports.consecutive(4).get(0).toString();
    List<String> words =
        new ArrayList<>(List.of("env", "MAVEN_OPTS=-Dmaven.repo.local=" + repository));
    words.addAll(List.of(command.replaceAll("\\bPORT", port).split(" ", -1)));
    try (Terminal terminal = new Terminal(folder, words, LoggedProcess.PATIENCE.multipliedBy(5))) {
      terminal.awaitText(work);

      assertThat(terminal.interrupt()).isEqualTo(128 + 2);
    }
  }
}
