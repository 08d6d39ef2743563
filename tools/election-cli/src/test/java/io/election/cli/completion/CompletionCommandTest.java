package io.election.cli.completion;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assumptions.assumeThat;

import io.election.cli.Ran;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(60)
class CompletionCommandTest {

  @TempDir private Path directory;

  @Test
  void bashCompletesCommandsAndOptionsWithWhatItPrints() throws Exception {
    assumeThat(Path.of("/bin/bash"))
        .as("bash is not installed, so this test is skipped")
        .isExecutable();

    assertThat(completions("election", "tr")).containsExactly("transfer");
    assertThat(completions("election", "transfer", "--to")).containsExactly("--token-file", "--to");
    assertThat(completions("election", "status", "--js")).containsExactly("--json");
  }

  private String[] completions(String... words) throws Exception {
    Ran ran = Ran.election("completion");
    assertThat(ran.exitCode()).isZero();
    Path script = Files.writeString(directory.resolve("completion.sh"), ran.out());
    String typed = String.join(" ", words);
    String ask =
        """
        source '%s'
        COMP_WORDS=(%s); COMP_CWORD=%d; COMP_LINE='%s'; COMP_POINT=%d
        _complete_election 2>/dev/null
        printf '%%s\\n' "${COMPREPLY[@]}"
        """
            .formatted(script, typed, words.length - 1, typed, typed.length());
    Process bash = new ProcessBuilder("/bin/bash", "-c", ask).redirectErrorStream(true).start();
    String completed = new String(bash.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    assertThat(bash.waitFor()).as(completed).isZero();
    return completed.strip().replace(" ", "").split("\n");
  }
}
