package io.election.cli.output;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.election.cli.output.TextTable.Column;
import java.nio.charset.Charset;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

class TextTableTest {

  private static TextTable table(Charset charset) {
    return new TextTable(
        new Palette(false), charset, true, Column.text("NAME"), Column.number("TOKEN"));
  }

  @Test
  void wideAndCombiningLettersKeepTheColumns() {
    TextTable table = table(UTF_8);
    String accented = "e" + Character.toString(0x301);
    table.add(null, "東京都", 1);
    table.add(null, accented, 22);
    table.add(null, "🚀", 333);

    assertThat(table.flush())
        .containsExactly("NAME    TOKEN", "東京都      1", accented + "          22", "🚀        333");
  }

  @Test
  void aLongNameWrapsInItsColumnAndLosesNothing() {
    TextTable table = table(UTF_8);
    String name = "a" + "東".repeat(84);
    table.add(null, name, Long.MAX_VALUE);

    List<String> lines = table.flush();

    assertThat(lines).allMatch(line -> TerminalText.width(line) <= 80);
    assertThat(lines.get(1)).endsWith("  " + Long.MAX_VALUE);
    assertThat(TerminalText.width(lines.get(1))).isEqualTo(lines.get(0).length());
    assertThat(
            lines.stream()
                .skip(1)
                .map(line -> line.replaceAll("[ 0-9]", ""))
                .collect(Collectors.joining()))
        .isEqualTo(name);
  }

  @Test
  void controlsAndLettersThatTheLocaleLacksAreEscaped() {
    TextTable table = table(US_ASCII);
    table.add(null, "bü\n" + Character.toString(0x202E), 1);

    assertThat(table.flush().get(1)).isEqualTo("b\\u00fc\\u000a\\u202e      1");
  }

  @Test
  void theTitlesAreRepeatedOnlyWhenAColumnGrows() {
    TextTable table = table(UTF_8);
    assertThat(table.flush()).containsExactly("NAME  TOKEN");
    table.add(null, "a", 1);
    assertThat(table.flush()).containsExactly("a         1");
    table.add(null, "longer", 1);
    assertThat(table.flush()).containsExactly("NAME    TOKEN", "longer      1");
  }
}
