package io.election.cli.output;

import java.io.Console;

/** Whether a person sits at both ends: types at standard input and looks at standard output. */
public final class InteractiveTerminal {

  private InteractiveTerminal() {}

  public static boolean isAttached() {
    Console console = System.console();
    String kind = System.getenv().getOrDefault("TERM", "dumb");
    return console != null && console.isTerminal() && !kind.equals("dumb");
  }
}
