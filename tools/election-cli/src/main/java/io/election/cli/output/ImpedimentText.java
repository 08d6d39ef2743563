package io.election.cli.output;

/** Describes a node's impediment for people. */
public final class ImpedimentText {

  private ImpedimentText() {}

  /** Returns the effect and its cause. The kind may be empty, or one of a later version. */
  public static String of(int nodeId, String kind, String detail) {
    String effect =
        kind.equals("NO_STABLE_LEADER") ? "has no stable leader" : "takes no part in elections";
    return "node " + nodeId + " " + effect + ": " + detail;
  }
}
