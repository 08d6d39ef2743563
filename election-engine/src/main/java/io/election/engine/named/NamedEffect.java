package io.election.engine.named;

import io.election.api.named.ElectionChange;
import io.election.api.named.NamedResponse;

/** Everything that named elections can want done, in this order. */
public sealed interface NamedEffect {

  /** Answer the {@link NamedInput.Asked} of the same exchange. */
  record Answer(long exchange, NamedResponse response) implements NamedEffect {}

  /** Tell whoever watches. */
  record Changed(ElectionChange change) implements NamedEffect {}

  /**
   * Clients are to have leases of up to this length, in milliseconds (rule N4). To be passed on
   * before anything else is taken in: until then it may be longer.
   */
  record LeaseCapWanted(long millis) implements NamedEffect {}

  /**
   * Two sessions said that they lead one name: a client does not keep to the rules (rule N16).
   *
   * @param name the name
   * @param kept the token that goes on
   * @param lost the other one
   */
  record Conflict(String name, long kept, long lost) implements NamedEffect {}

  /**
   * A part of what this node knows, for its heir (rule N17).
   *
   * @param text empty if there is nothing new for now
   * @param last whether this is all: then this node decides nothing more in this term
   */
  record TableWritten(String text, boolean last) implements NamedEffect {}

  /** The last leader's table is too large for this heap, or cannot be read (rule N20). */
  record TableDropped(String cause) implements NamedEffect {

    /** The usual cause. */
    public static final String TOO_LARGE =
        "it is too large for this heap; give all members the same heap";
  }

  /** This new leader grants nothing for so many milliseconds (rule N13). */
  record GrantsDelayed(long millis) implements NamedEffect {}

  /** A line for the log, which names a cause and its remedy. */
  record Warning(String text) implements NamedEffect {}

  /** This term has no number left for another grant: only another one has (rule N19). */
  record TermUsedUp() implements NamedEffect {}
}
