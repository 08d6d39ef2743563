package io.election.cli.simulate;

import io.election.api.file.TextFile;
import io.election.cli.option.DurationOption;
import io.election.cli.option.PathOption;
import io.election.simulator.study.RoundTrips;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/**
 * Reads round trips between regions from a file: comma-separated, a header with the names of the
 * regions, a row for each in the same order, milliseconds or durations in the cells. Empty lines
 * and lines that begin with {@code #} are passed over. It also reads what spreadsheets save:
 * semicolons or tabs, quoted cells, empty cells at the end of a row, and decimal commas.
 */
final class RegionTable implements ITypeConverter<RoundTrips> {

  private static final int MOST_REGIONS = 100;

  private record Row(int line, List<String> cells) {}

  @Override
  public RoundTrips convert(String file) {
    List<Row> rows = rows(file);
    if (rows.size() < 2) {
      throw new TypeConversionException(file + ": no table of regions in it");
    }
    Row header = rows.get(0);
    List<String> regions = header.cells().subList(1, header.cells().size());
    if (regions.isEmpty()) {
      throw wrong(file, header, "the header must list the regions; begin a title with #");
    }
    if (regions.size() > MOST_REGIONS) {
      throw wrong(file, header, "1 to " + MOST_REGIONS + " regions are wanted");
    }
    if (new HashSet<>(regions).size() < regions.size() || regions.contains("")) {
      throw wrong(file, header, "each region needs a name of its own");
    }
    if (rows.size() != regions.size() + 1) {
      throw wrong(
          file,
          rows.get(rows.size() - 1),
          regions.size() + " regions in the header, but " + (rows.size() - 1) + " rows");
    }
    long[][] nanos = new long[regions.size()][];
    for (int i = 0; i < nanos.length; i++) {
      nanos[i] = nanos(file, rows.get(i + 1), regions, regions.get(i));
    }
    return new RoundTrips(List.copyOf(regions), nanos);
  }

  private static List<Row> rows(String file) {
    Path path = new PathOption().convert(file);
    List<String> lines;
    try {
      lines = TextFile.read(path).lines(RegionTable::isSkipped);
    } catch (IllegalArgumentException unusable) {
      throw new TypeConversionException(unusable.getMessage());
    }
    String header = lines.stream().filter(line -> !isSkipped(line)).findFirst().orElse("");
    Pattern cell = cellsLikeThoseOf(header);
    List<Row> rows = new ArrayList<>();
    for (int i = 0; i < lines.size(); i++) {
      if (!isSkipped(lines.get(i))) {
        rows.add(new Row(i + 1, cells(lines.get(i), cell)));
      }
    }
    return rows;
  }

  /** An empty row or a comment, or the line in which Excel names its separator. */
  private static boolean isSkipped(String line) {
    return line.matches("[\\h,;\"]*|\\h*\"?#.*|sep=.") || line.isBlank();
  }

  /** A cell and the separator behind it. A comma in the header wins over other separators. */
  private static Pattern cellsLikeThoseOf(String header) {
    String unquoted = header.replaceAll("\"[^\"]*\"", "");
    String separator = unquoted.contains(",") ? "," : unquoted.contains(";") ? ";" : "\t";
    return Pattern.compile(
        "(?: *\"(?<quoted>[^\"]*)\" *|(?<plain>[^" + separator + "]*))(?:" + separator + "|$)");
  }

  private static List<String> cells(String line, Pattern cell) {
    List<String> cells = new ArrayList<>();
    Matcher next = cell.matcher(line);
    while (next.find()) {
      String text = next.group("quoted") == null ? next.group("plain") : next.group("quoted");
      cells.add(text.replaceAll("\\h", " ").strip());
    }
    while (cells.size() > 1 && cells.get(cells.size() - 1).isEmpty()) {
      cells.remove(cells.size() - 1);
    }
    return cells;
  }

  private static long[] nanos(String file, Row row, List<String> regions, String region) {
    if (!row.cells().get(0).equalsIgnoreCase(region)) {
      throw wrong(
          file, row, "the row of " + region + " is wanted here, not of " + row.cells().get(0));
    }
    if (row.cells().size() != regions.size() + 1) {
      throw wrong(
          file, row, regions.size() + " round trips are wanted, not " + (row.cells().size() - 1));
    }
    return row.cells().stream().skip(1).mapToLong(cell -> nanos(file, row, cell)).toArray();
  }

  private static long nanos(String file, Row row, String cell) {
    // A comma before three digits may separate thousands, and is refused.
    String number = cell.replaceFirst("^(\\d+),(\\d{1,2})(?!\\d)", "$1.$2");
    String duration = number.matches("[\\d.]+") ? number + "ms" : number;
    try {
      return new DurationOption().convert(duration).toNanos();
    } catch (TypeConversionException exception) {
      throw wrong(file, row, "'" + cell + "' is not a round trip like 80, in milliseconds");
    }
  }

  private static TypeConversionException wrong(String file, Row row, String what) {
    return new TypeConversionException(file + ":" + row.line() + ": " + what);
  }
}
