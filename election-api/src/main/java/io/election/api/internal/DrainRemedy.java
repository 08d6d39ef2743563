package io.election.api.internal;

import java.util.Optional;

/** A container that can tell its user how to shorten a drain. */
public interface DrainRemedy {

  /** Returns the advice for the log line of a drain that waits. */
  Optional<String> drainRemedy();
}
