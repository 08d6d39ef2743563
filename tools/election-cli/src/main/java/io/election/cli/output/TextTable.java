package io.election.cli.output;

import io.election.cli.output.Palette.Ink;
import java.nio.charset.Charset;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Lays out rows. Each column is as wide as its content. On a terminal the widest text columns wrap,
 * so that a row fits into 80 columns. In a pipe, each row stays one line.
 */
public final class TextTable {

  private static final int WIDTH = 80;
  private static final String GAP = "  ";

  /** A column of text stands left and may wrap; one of numbers stands right and never wraps. */
  public record Column(String title, boolean isText) {

    public static Column text(String title) {
      return new Column(title, true);
    }

    public static Column number(String title) {
      return new Column(title, false);
    }
  }

  private record Row(List<String> cells, @Nullable Ink ink) {}

  private final Palette palette;
  private final Charset charset;
  private final boolean wraps;
  private final List<Column> columns;
  private final int[] wanted;
  private final List<Row> pending = new ArrayList<>();
  private int[] printed = {};

  public TextTable(Palette palette, Column... columns) {
    this(palette, TerminalText.outputCharset(), InteractiveTerminal.isAttached(), columns);
  }

  TextTable(Palette palette, Charset charset, boolean wraps, Column... columns) {
    this.wraps = wraps;
    this.palette = palette;
    this.charset = charset;
    this.columns = List.of(columns);
    this.wanted = Stream.of(columns).mapToInt(column -> column.title().length()).toArray();
  }

  /**
   * Adds a row with one value for each column. Values are escaped.
   *
   * @param ink null for no colour
   */
  public void add(@Nullable Ink ink, Object... values) {
    List<String> cells =
        Stream.of(values).map(value -> TerminalText.printable(value.toString(), charset)).toList();
    Arrays.setAll(wanted, index -> Math.max(wanted[index], TerminalText.width(cells.get(index))));
    pending.add(new Row(cells, ink));
  }

  /** How many rows were added since the last {@link #flush}. */
  public int pendingRows() {
    return pending.size();
  }

  /**
   * Returns the lines of the pending rows and forgets those rows. The titles come first, and again
   * only if a column has changed its width.
   */
  public List<String> flush() {
    int[] widths = wraps ? fitted() : wanted.clone();
    if (!Arrays.equals(widths, printed)) {
      pending.add(0, new Row(columns.stream().map(Column::title).toList(), Ink.DIM));
      printed = widths;
    }
    List<String> lines = pending.stream().flatMap(this::lines).toList();
    pending.clear();
    return lines;
  }

  /** Adds an indented line below the latest row of a table with several columns. It is escaped. */
  public void addNote(String text) {
    pending.add(new Row(List.of("    " + TerminalText.printable(text, charset)), null));
  }

  private int[] fitted() {
    int[] widths = wanted.clone();
    int excess = IntStream.of(widths).sum() + GAP.length() * (widths.length - 1) - WIDTH;
    for (; excess > 0; excess--) {
      IntStream.range(0, widths.length)
          .filter(index -> columns.get(index).isText())
          .filter(index -> widths[index] > columns.get(index).title().length())
          .reduce((one, other) -> widths[other] >= widths[one] ? other : one)
          .ifPresent(widest -> widths[widest]--);
    }
    return widths;
  }

  private Stream<String> lines(Row row) {
    if (row.cells().size() < columns.size()) {
      return row.cells().stream();
    }
    List<List<String>> cells =
        IntStream.range(0, printed.length)
            .mapToObj(index -> wrap(row.cells().get(index), printed[index]))
            .toList();
    Ink ink = row.ink();
    return IntStream.range(0, cells.stream().mapToInt(List::size).max().orElse(0))
        .mapToObj(number -> line(cells, number))
        .map(line -> ink == null ? line : palette.paint(ink, line));
  }

  private String line(List<List<String>> cells, int number) {
    StringBuilder line = new StringBuilder();
    for (int index = 0; index < printed.length; index++) {
      String text = number < cells.get(index).size() ? cells.get(index).get(number) : "";
      String padding = " ".repeat(Math.max(0, printed[index] - TerminalText.width(text)));
      line.append(columns.get(index).isText() ? text + padding : padding + text).append(GAP);
    }
    return line.toString().stripTrailing();
  }

  private static List<String> wrap(String text, int width) {
    List<String> parts = new ArrayList<>();
    StringBuilder part = new StringBuilder();
    int used = 0;
    for (int point : text.codePoints().toArray()) {
      if (used + TerminalText.width(point) > width) {
        parts.add(part.toString());
        part.setLength(0);
        used = 0;
      }
      part.appendCodePoint(point);
      used += TerminalText.width(point);
    }
    parts.add(part.toString());
    return parts;
  }
}
