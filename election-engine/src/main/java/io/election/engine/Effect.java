package io.election.engine;

import io.election.api.Configuration;
import io.election.api.HandOverResult;
import io.election.api.LossReason;
import io.election.api.MembersResult;
import io.election.api.Role;
import io.election.api.store.PersistentState;
import io.election.api.transport.PeerRequest;
import io.election.api.transport.PeerResponse;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Everything that an {@link ElectionStateMachine} can want done. The writes and messages of a step
 * are carried out first, then its other effects, each in the order of the list. An effect that
 * depends on a record is in no list before the record's {@link Input.Stored} has come in (rule S2),
 * so a driver needs no rule of its own about durability.
 */
public sealed interface Effect {

  /**
   * Make this state durable, and answer with {@link Input.Stored} or {@link Input.StoreFailed}.
   * There is never more than one unanswered.
   */
  record Store(PersistentState state) implements Effect {}

  /** Send once; an answer comes back as {@link Input.ResponseArrived}, a failure not at all. */
  record Send(int peer, PeerRequest request) implements Effect {}

  /** Answer the {@link Input.RequestArrived} of the same exchange. */
  record Reply(long exchange, PeerResponse response) implements Effect {}

  /** Come back with {@link Input.WakeUp} at this time; replaces the one before. */
  record ScheduleWakeUp(long atNanos) implements Effect {}

  /** This node leads: it has a valid lease for the first time in this term. */
  record LeadershipBegan(long term) implements Effect {}

  /**
   * This node leads no more: whoever acts as the leader has to stop. Alternates with {@link
   * LeadershipBegan}. When leadership is being handed over, the next step of that waits for {@link
   * Input.WorkStopped}, though not for ever (rule H1).
   */
  record LeadershipEnded(long term, LossReason reason) implements Effect {}

  /**
   * This node knows another leader than before.
   *
   * @param leaderId the leader; null if it knows none any more
   * @param term the term this node is in
   * @param role this node's role now
   * @param reason why, in a few words for people
   */
  record LeaderKnown(@Nullable Integer leaderId, long term, Role role, String reason)
      implements Effect {}

  /**
   * This node has decided on a vote or pre-vote, its own included. A granted vote counts only once
   * it is stored; if that fails, a second decision denies it (rule T1).
   *
   * @param term the term that the candidate asks about
   */
  record VoteDecided(int candidate, long term, boolean preVote, VoteReason reason)
      implements Effect {}

  /**
   * This node knows another list of members than before, or that its list is committed.
   *
   * @param term the term this node is in
   * @param role this node's role now
   */
  record MembersKnown(Configuration configuration, long term, Role role) implements Effect {}

  /** Answers the {@link Input.MembersChangeRequested} of the same number. */
  record MembersChangeEnded(long request, MembersResult result) implements Effect {}

  /**
   * Keep this beside the record for the next start (rule B2). Nothing waits for it.
   *
   * @param supersession null if this node's cluster is not superseded any more
   */
  record Superseded(@Nullable Supersession supersession) implements Effect {}

  /**
   * This node is about to hand over: its heir is to learn what it knows of named elections (rule
   * N17). Answered by {@link Input.TableWritten}.
   *
   * @param isFirst whether the heir knows nothing yet
   * @param workHasStopped whether the named elections may end too
   */
  record TableWanted(boolean isFirst, boolean workHasStopped) implements Effect {}

  /**
   * This node leads in the very next term after a leader that has told it all that it knew of named
   * elections (rule N17).
   *
   * @param parts what that leader has written, in order
   */
  record TableInherited(List<String> parts) implements Effect {}

  /** The table that the leader sends is too large for this node's heap (rule N20). */
  record TableDropped() implements Effect {}

  /**
   * From now on these may stand at once if this process dies (rule H5). Somebody outside of it has
   * to tell them of the death, and of nothing else.
   *
   * @param heirs null if nobody may, since this node leads no more
   */
  record HeirsNamed(@Nullable Heirs heirs) implements Effect {}

  /** Answers the {@link Input.HandOverRequested} of the same number. */
  record HandOverEnded(long request, HandOverResult result) implements Effect {}
}
