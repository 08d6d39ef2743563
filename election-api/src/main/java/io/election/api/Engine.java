package io.election.api;

/**
 * What decides who leads.
 *
 * @param name as in {@code election.engine}
 * @param description what it is, and what it cannot promise, in one line for people
 */
public record Engine(String name, String description) {

  /** A cluster of our nodes. */
  public static final Engine RAFT = new Engine("raft", "a majority of the members");
}
