package io.election.cli.cluster;

import io.election.cli.output.ClusterEvent;
import io.election.cli.output.TimeText;
import java.io.PrintStream;
import java.time.Clock;
import java.util.List;

/**
 * Where people see the cluster. Safe for use by any thread; after its end it shows nothing more.
 */
sealed interface Display extends AutoCloseable permits Display.PlainLines, TerminalScreen {

  /** Tells that something happened. */
  void tell(ClusterEvent event);

  /** Shows what was asked for, until the next line of input is taken. */
  void explain(List<String> lines);

  /** Shows the present state, where there is a picture of it. */
  void show(ClusterSnapshot snapshot);

  /** A line of input was taken: the next one can be typed. */
  void prompt();

  /** Gives the terminal back. Twice does no harm. */
  @Override
  void close();

  /** One line for each event with its time, for pipes and logs: no picture, no escape codes. */
  final class PlainLines implements Display {

    private final PrintStream out;
    private final Clock clock;

    /**
     * @param clock says the time of day, in the time zone of who reads it
     */
    PlainLines(PrintStream out, Clock clock) {
      this.out = out;
      this.clock = clock;
    }

    @Override
    public void tell(ClusterEvent event) {
      out.println(TimeText.ofDay(clock) + "  " + event.text());
      // Whoever reads along sees it when it happens, not when a buffer is full.
      out.flush();
    }

    @Override
    public void explain(List<String> lines) {
      lines.forEach(out::println);
      out.flush();
    }

    @Override
    public void show(ClusterSnapshot snapshot) {
      // The events say all there is.
    }

    @Override
    public void prompt() {
      // Nobody looks at a cursor.
    }

    @Override
    public void close() {
      out.flush();
    }
  }
}
