package io.election.cli.output;

import java.time.Duration;

/**
 * Something that happened in the cluster, told once.
 *
 * @param text one line for people
 */
public record ClusterEvent(Tone tone, String text) {

  /**
   * A node that loses its leader mostly has another sooner than this, and only that is reported.
   */
  public static final Duration GRACE = Duration.ofMillis(1_500);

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

  /** Reports a leader; {@code cause} is empty or begins with its punctuation. */
  public static ClusterEvent leads(int leader, long term, String cause) {
    return good("node " + leader + " leads in term " + term + cause);
  }

  public static ClusterEvent follows(int node, int leader, long term) {
    return plain("node " + node + " follows node " + leader + " in term " + term);
  }

  public static ClusterEvent bad(String text) {
    return new ClusterEvent(Tone.BAD, text);
  }
}
