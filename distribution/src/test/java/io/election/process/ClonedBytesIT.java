package io.election.process;

import static org.assertj.core.api.Assertions.assertThat;

import io.election.fixtures.servers.LoggedProcess;
import io.election.operations.Program;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Git checks out the same bytes with the default of Windows and with that of other systems. */
class ClonedBytesIT {

  @TempDir private Path repository;

  @ParameterizedTest
  @CsvSource({
    "election, LF",
    "election.cmd, CRLF",
    "transport-rest/src/main/resources/script.sh, LF",
    "release/stored/any/election.record, LF",
    "release/stored/any/dump.sql, CRLF",
    "release/baseline/record/any, CRLF",
    "distribution/src/test/resources/as-saved/any.env, CRLF"
  })
  void aFileKeepsItsLineEnds(String name, String ends) throws IOException {
    String content = ends.equals("LF") ? "one\ntwo\n" : "one\r\ntwo\r\n";
    Files.copy(Path.of("../.gitattributes"), repository.resolve(".gitattributes"));
    Path file = repository.resolve(name);
    Files.createDirectories(file.getParent());
    Files.writeString(file, content);
    git("init");
    git("-c", "core.autocrlf=input", "-c", "core.safecrlf=false", "add", ".");

    for (String autocrlf : List.of("true", "false")) {
      Files.delete(file);
      git("-c", "core.autocrlf=" + autocrlf, "checkout-index", name);
      assertThat(Files.readString(file)).as("core.autocrlf=" + autocrlf).isEqualTo(content);
    }
  }

  private void git(String... arguments) {
    List<String> command = new ArrayList<>(List.of(Program.assumeInstalled("git").path()));
    command.addAll(List.of(arguments));
    LoggedProcess.run(repository, command);
  }
}
