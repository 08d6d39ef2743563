package io.election.engine;

/** When a node whose record has no birth may found a cluster. */
public enum Founding {
  /** As soon as it is elected. For dev mode and tests, where no other cluster can exist. */
  AT_ONCE,
  /** After it has listened for a cluster that has it as a member (rule B1). */
  AFTER_LISTENING,
  /** Only by {@code election members init} (rule B3). */
  ON_INIT
}
