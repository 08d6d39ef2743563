package io.election.compatibility;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.election.fixtures.release.Baseline;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Rewriting the baseline can only add. */
class BaselineTest {

  @TempDir private Path directory;

  @Test
  void rewritingAddsLinesAndRefusesToLoseOne() throws IOException {
    Baseline writing = new Baseline(directory, true);
    writing.isKeptBy("lines.txt", List.of("b"));
    writing.isKeptBy("lines.txt", List.of("b", "a"));

    assertThatThrownBy(() -> writing.isKeptBy("lines.txt", List.of("a", "c")))
        .hasMessageEndingWith("lines.txt):\nb\n");
    assertThat(directory.resolve("lines.txt")).hasContent("a\nb\n");
  }

  @Test
  void rewritingReplacesNoFile() throws IOException {
    Baseline writing = new Baseline(directory, true);
    writing.read("protocol/vote.json", "released");

    assertThat(writing.read("protocol/vote.json", "changed")).isEqualTo("released");
  }

  @Test
  void checkingWritesNothing() throws IOException {
    new Baseline(directory, true).isKeptBy("lines.txt", List.of("a"));

    new Baseline(directory, false).isKeptBy("lines.txt", List.of("a", "b"));

    assertThat(directory.resolve("lines.txt")).hasContent("a\n");
  }
}
