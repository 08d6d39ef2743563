package io.election.engine.named;

import io.election.api.named.NamedRequest;
import java.util.List;

/** Everything that can happen to named elections. */
public sealed interface NamedInput {

  /**
   * A client asks. Answered by exactly one {@link NamedEffect.Answer}, at once or in a later step.
   *
   * @param exchange a number of the driver's choice that the answer will carry
   * @param principal as whom the client has logged in; empty if nobody has to
   */
  record Asked(long exchange, String principal, NamedRequest request) implements NamedInput {}

  /**
   * The leader is about to hand over, and its heir is to know what it knows (rule N17). Answered by
   * one {@link NamedEffect.TableWritten}.
   *
   * @param isFirst whether the heir knows nothing yet
   * @param workHasStopped whether nothing else keeps the leader: then this is the end here too
   */
  record TableWanted(boolean isFirst, boolean workHasStopped) implements NamedInput {}

  /** This node leads right after a leader that has written this (rule N17). */
  record TableInherited(List<String> parts) implements NamedInput {}

  /** Another node leads, so the sessions of this node's last term can be freed (rule N25). */
  record OtherLeaderKnown() implements NamedInput {}

  /** The cluster has a further member, of which the clients have to learn (rule K9). */
  record MemberAdded() implements NamedInput {}

  /** The time has come that was asked for. Coming early or twice does no harm. */
  record WakeUp() implements NamedInput {}
}
