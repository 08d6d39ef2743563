package io.election.cli.cluster;

import io.election.cli.output.ClusterEvent;
import io.election.cli.output.Palette;
import io.election.cli.output.Palette.Ink;
import io.election.cli.output.TimeText;
import java.io.PrintStream;
import java.time.Clock;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A picture of the cluster that is redrawn in place, a prompt below it, and below that the last ten
 * events in full, the latest first.
 *
 * <p>It never asks for the terminal's size, so any size will do and may change at any time: what
 * happened is wrapped to the 80 columns that every terminal has, and rows are drawn from the bottom
 * up, so that of those which do not fit and all land on the last row the right one is drawn last.
 * What is typed is echoed by the terminal itself; each drawing leaves the prompt's row alone and
 * puts the cursor back.
 */
final class TerminalScreen implements Display {

  private static final int EVENTS = 10;
  private static final int COLUMNS = 80;

  /** The last blank that does not stand between a number and its unit. */
  private static final Pattern LAST_BREAK =
      Pattern.compile("(?s).+(?!(?<=\\d) (?:ms|s|min)\\b)( )");

  private static final String ESCAPE = "\u001b";
  private static final String ALTERNATE_SCREEN_WITHOUT_WRAP = ESCAPE + "[?1049h" + ESCAPE + "[?7l";
  private static final String NORMAL_SCREEN_WITH_WRAP = ESCAPE + "[?7h" + ESCAPE + "[?1049l";
  private static final String SAVE_CURSOR = ESCAPE + "7";
  private static final String RESTORE_CURSOR = ESCAPE + "8";
  private static final String CLEAR_SCREEN = ESCAPE + "[2J";
  private static final String CLEAR_ROW = ESCAPE + "[2K";

  private final PrintStream out;
  private final Clock clock;
  private final Palette palette;
  private final Picture picture;
  private final Deque<Happened> latestEvents = new ArrayDeque<>();
  private List<String> explanation = List.of();
  private int rowsBelow;
  private boolean promptIsDue = true;
  private boolean closed;

  /** An event with the time of day. */
  private record Happened(String time, ClusterEvent event) {

    /** It in as many rows as it takes; the colour of each ends with it. */
    List<String> rows(Palette palette, int columns) {
      String indent = " ".repeat(time.length());
      List<String> rows = new ArrayList<>();
      for (String part : wrapped(event.text(), columns - time.length() - 2)) {
        rows.add(
            palette.paint(Ink.DIM, rows.isEmpty() ? time : indent)
                + "  "
                + palette.paint(new ClusterEvent(event.tone(), part)));
      }
      return rows;
    }
  }

  /** Breaks a line between words, and a word that is longer than a row where the row ends. */
  private static List<String> wrapped(String text, int columns) {
    List<String> rows = new ArrayList<>();
    String rest = text;
    while (rest.length() > columns) {
      Matcher blank = LAST_BREAK.matcher(rest).region(0, columns + 1).useTransparentBounds(true);
      int end = blank.lookingAt() ? blank.start(1) : columns;
      rows.add(rest.substring(0, end));
      rest = rest.substring(end).stripLeading();
    }
    rows.add(rest);
    return rows;
  }

  /**
   * Takes over the terminal.
   *
   * @param clock says the time of day, in the time zone of who reads it
   */
  TerminalScreen(PrintStream out, Clock clock, Palette palette) {
    this.out = out;
    this.clock = clock;
    this.palette = palette;
    this.picture = new Picture(palette);
    write(ALTERNATE_SCREEN_WITHOUT_WRAP + CLEAR_SCREEN);
  }

  @Override
  public synchronized void tell(ClusterEvent event) {
    Happened happened = new Happened(TimeText.ofDay(clock), event);
    latestEvents.addFirst(happened);
    if (latestEvents.size() > EVENTS) {
      latestEvents.removeLast();
    }
    if (closed) {
      out.println(line(happened));
    }
  }

  /** Not wrapped: the terminal has to do that from here on. */
  private String line(Happened happened) {
    return happened.rows(palette, Integer.MAX_VALUE).get(0);
  }

  @Override
  public synchronized void explain(List<String> lines) {
    explanation = List.copyOf(lines);
  }

  @Override
  public synchronized void prompt() {
    promptIsDue = true;
    explanation = List.of();
  }

  @Override
  public synchronized void show(ClusterSnapshot snapshot) {
    if (closed) {
      return;
    }
    List<String> above = new ArrayList<>(picture.rows(snapshot));
    above.add("");
    above.add(palette.paint(Ink.DIM, "  " + ConsoleCommand.known()));
    above.add(palette.paint(Ink.DIM, "  N is a node's id, or the word leader"));
    List<String> below = new ArrayList<>(List.of(""));
    explanation.forEach(line -> below.add("  " + line));
    for (Happened happened : latestEvents) {
      happened.rows(palette, COLUMNS - 2).forEach(row -> below.add("  " + row));
    }
    int rowsToClear = rowsBelow;
    rowsBelow = below.size();
    while (below.size() < rowsToClear) {
      below.add("");
    }
    int promptRow = above.size() + 1;
    String rows = drawn(promptRow + 1, below) + drawn(1, above);
    if (promptIsDue) {
      write(rows + at(promptRow) + CLEAR_ROW + "  > ");
      promptIsDue = false;
    } else {
      write(SAVE_CURSOR + rows + RESTORE_CURSOR);
    }
  }

  private static String drawn(int firstRow, List<String> rows) {
    StringBuilder drawing = new StringBuilder();
    for (int i = rows.size() - 1; i >= 0; i--) {
      drawing.append(at(firstRow + i)).append(CLEAR_ROW).append(rows.get(i));
    }
    return drawing.toString();
  }

  private static String at(int row) {
    return ESCAPE + "[" + row + ";1H";
  }

  /** One write for a whole picture, so that a half-drawn one is never seen. */
  private void write(String text) {
    out.print(text);
    out.flush();
  }

  /** Leaves the terminal as it was, and in it the last events to read on. */
  @Override
  public synchronized void close() {
    if (closed) {
      return;
    }
    closed = true;
    write(NORMAL_SCREEN_WITH_WRAP);
    latestEvents.descendingIterator().forEachRemaining(happened -> out.println(line(happened)));
    out.flush();
  }
}
