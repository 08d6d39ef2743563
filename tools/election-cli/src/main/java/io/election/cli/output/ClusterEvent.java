package io.election.cli.output;

/**
 * Something that happened in the cluster, told once.
 *
 * @param text one line for people
 */
public record ClusterEvent(Tone tone, String text) {

  public ClusterEvent {
    // It may quote a node, its log, or what was typed.
    text = TerminalText.printable(text);
  }

  /** How a line is meant, for its colour. */
  public enum Tone {
    PLAIN,
    GOOD,
    BAD
  }

  public static ClusterEvent plain(String text) {
    return new ClusterEvent(Tone.PLAIN, text);
  }

  public static ClusterEvent good(String text) {
    return new ClusterEvent(Tone.GOOD, text);
  }

  public static ClusterEvent bad(String text) {
    return new ClusterEvent(Tone.BAD, text);
  }
}
