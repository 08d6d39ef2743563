package io.election.engine;

/** Why a node grants or denies a vote or a pre-vote. It is logged, and is part of no message. */
public enum VoteReason {

  /** The node asks for pre-votes itself (rule P1). */
  NO_LEADER(true, "its election timeout has passed without a leader"),

  /** The node campaigns itself (Raft §5.2). */
  PRE_VOTE_WON(true, "a majority has granted its pre-vote"),

  /** Rule T3. */
  VOTE_IS_FREE(true, "no promise and no other vote stands in the way"),

  /** A repeated request gets the same answer (rule T3). */
  SAME_CANDIDATE(true, "it has voted for this candidate already"),

  /** The candidate shows the secret that ends the promise early (rules H1, H5). */
  LEADER_GAVE_UP(true, "the leader has handed over or died"),

  /** A node that follows a leader must not elect a second one in that term (rule D10). */
  ALREADY_LEADS(true, "that node already leads in this term"),

  /** Rule T5. */
  STORE_FAILED(false, "it cannot write to its store"),

  /** Rule D11. */
  TOLD_TO_STOP(false, "another process uses its id"),

  /** Rule B2. */
  SUPERSEDED(false, "another cluster has replaced its own"),

  /** Rules B8, C8 and C11. */
  NOT_ADMITTED(false, "the member list does not name it with this data directory"),

  /** Rule B3. */
  NOT_FOUNDED(false, "it has no cluster yet, and may not found one"),

  /** Rule C2. */
  OLDER_MEMBERS(false, "the candidate has an older member list"),

  /** Rule P3. */
  HOLDS_LEASE(false, "it leads, and its lease is valid"),

  /** Rules D8 and D9. */
  QUIET_PERIOD(false, "it has just started or stepped down, so a lease may still be valid"),

  /** Rule P3. */
  PROMISED(false, "its promise to the leader has not ended"),

  /** Rule H6. */
  SUCCESSOR_FIRST(false, "it is the preferred successor, and campaigns first"),

  /** Raft §5.1. */
  OLDER_TERM(false, "it is in a later term"),

  /** Rule T3. */
  VOTED_FOR_ANOTHER(false, "it has voted for another candidate in this term"),

  /** A vote that was granted is denied after all (rule T1). */
  NOT_STORED(false, "a later term began before the vote was stored"),

  /** A vote that was granted is denied after all (rule T1). */
  STOPPING(false, "it stops before the vote is stored");

  private final boolean grants;
  private final String inWords;

  VoteReason(boolean grants, String inWords) {
    this.grants = grants;
    this.inWords = inWords;
  }

  /** Whether the answer is yes. */
  public boolean grants() {
    return grants;
  }

  /** The reason for people; "it" is the voter. */
  public String inWords() {
    return inWords;
  }
}
