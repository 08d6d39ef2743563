package io.election.cli.output;

import io.election.client.NodeException.Problem;

/** How a command ends; scripts rely on the numbers. */
public enum ExitCode {
  DONE(0),
  ERROR(1),
  USAGE(2),
  /** The node that was asked does not lead. */
  NOT_LEADER(3),
  /** The nodes that answered know no leader. */
  NO_LEADER(4),
  /** None of the nodes that were asked answered. */
  NO_ANSWER(5);

  private final int number;

  ExitCode(int number) {
    this.number = number;
  }

  /** How a command ends that failed because a node did not do what it was asked. */
  static ExitCode of(Problem problem) {
    return switch (problem) {
      case NO_ANSWER -> NO_ANSWER;
      case NOT_LEADER -> NOT_LEADER;
      case UNKNOWN_MEMBER -> USAGE;
      case LOGIN_REFUSED, NOT_OFFERED, CHANGE_IN_PROGRESS, WOULD_LOSE_MAJORITY, UNCERTAIN, FAILED ->
          ERROR;
    };
  }

  public int number() {
    return number;
  }
}
