package io.election.cli;

import io.election.cli.control.StoppedNode;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.io.Writer;
import java.util.regex.Pattern;
import picocli.CommandLine;

/**
 * What a command line gave back.
 *
 * @param exitCode its exit code
 * @param out what it printed to standard output
 * @param err what it printed to standard error
 */
public record Ran(int exitCode, String out, String err) {

  private static final Pattern GONE =
      Pattern.compile(
          "election: warning: (.+) does not exist; the previous credentials stay in use\\R");

  public static Ran election(String... arguments) {
    return electionInto(new StringWriter(), arguments);
  }

  /** For a command that works on the record of a stopped node. */
  public static Ran electionOn(StoppedNode node, String... arguments) {
    return run(node, new StringWriter(), arguments);
  }

  /** For a command that is looked at while it runs: what it prints is written here, too. */
  public static Ran electionInto(Writer out, String... arguments) {
    return run(new KeptRecord(), out, arguments);
  }

  private static Ran run(StoppedNode node, Writer out, String... arguments) {
    StringWriter err = new StringWriter();
    CommandLine commandLine =
        ElectionCommandLine.commandLine(node, arguments)
            .setOut(new PrintWriter(out))
            .setErr(new PrintWriter(err));
    int exitCode = commandLine.execute(arguments);
    return new Ran(exitCode, text(out), withoutEarlierCommands(text(err), arguments));
  }

  /** Lines end as in a text block, also on Windows. */
  private static String text(Writer written) {
    return written.toString().replace(System.lineSeparator(), "\n");
  }

  /**
   * The credentials of earlier commands in this process are read until they are collected, and the
   * present command reports that their files are gone.
   */
  private static String withoutEarlierCommands(String err, String... arguments) {
    String line = String.join(" ", arguments);
    return GONE.matcher(err).replaceAll(gone -> line.contains(gone.group(1)) ? "$0" : "");
  }
}
