package io.election.benchmarks;

import java.util.Locale;

/** Prints tables to standard output, and progress to standard error. */
@SuppressWarnings("AnnotateFormatMethod") // The annotation would be a dependency.
final class Markdown {

  private Markdown() {}

  static String format(String format, Object... values) {
    return String.format(Locale.ROOT, format, values);
  }

  static void line(String format, Object... values) {
    System.out.println(format(format, values));
  }

  /** Begins a table. The columns are separated by {@code |}. */
  static void table(String columns) {
    line("%n| %s |%n|%s", columns, "---|".repeat(columns.split("\\|", -1).length));
  }

  static void row(String format, Object... values) {
    line("| %s |", format(format, values));
  }

  static void progress(String what, int done, int of) {
    System.err.println(what + ": " + done + " of " + of);
  }
}
