package io.election.framework.entities.model;

/** How a caller gets its cart, or a body its entities. */
enum Way {
  ID,
  PROXY,
  QUERY,
  CACHED_QUERY,
  FETCH_JOIN,
  PARTIAL_FETCH,

  /** The caller's session has inserted all entities, and the cart shares a constant. */
  CREATED,
  /** The caller gets the cart only if it needs it. */
  NONE,
  ARGUMENT,
  /** The entities are inside an argument of a plain class. */
  COMMAND,
  /** The body uses the caller's objects without getting them, as from a thread-local variable. */
  UNSEEN;

  boolean isArgument() {
    return this == ARGUMENT || this == COMMAND;
  }

  boolean isLookup() {
    return !isArgument() && this != UNSEEN;
  }
}
