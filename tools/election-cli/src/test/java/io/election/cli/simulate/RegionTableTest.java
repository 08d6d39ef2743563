package io.election.cli.simulate;

import static org.assertj.core.api.Assertions.assertThat;

import io.election.simulator.study.RoundTrips;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RegionTableTest {

  @TempDir private Path directory;

  private RoundTrips read(String text) throws IOException {
    return new RegionTable().convert(Files.writeString(directory.resolve("t"), text).toString());
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "\uFEFF# note\r\n,a,b\r\na,0.5,80\r\nb,80,2",
        "sep=;\n;a;b\na;0,5;80\nb;80;2\n;;\n",
        "\ta\tb\na\t0.5\t80 ms\nb\t80\u00A0\t2\n",
        "\"\",\"a\",\"b\",,\n\"a\",\"0.5\",\"80\",,\n\"b\", \"80\",2,,\n"
      })
  void readsWhatASpreadsheetSaves(String text) throws IOException {
    assertThat(read(text)).usingRecursiveComparison().isEqualTo(read(",a,b\na,0.5,80\nb,80,2\n"));
  }
}
