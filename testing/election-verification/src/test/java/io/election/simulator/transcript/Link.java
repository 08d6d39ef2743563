package io.election.simulator.transcript;

/** The way from one node to another. */
record Link(int from, int to) {

  private static final int TWIN = 10;

  /** The number of the second process that runs under the id of a node. */
  static int twinOf(int id) {
    return id + TWIN;
  }

  /** The number of the node that is called so: {@code 1}, or {@code 1'} for its twin. */
  static int number(String name) {
    return name.endsWith("'")
        ? twinOf(Integer.parseInt(name.substring(0, name.length() - 1)))
        : Integer.parseInt(name);
  }

  @Override
  public String toString() {
    return from + ">" + to;
  }
}
