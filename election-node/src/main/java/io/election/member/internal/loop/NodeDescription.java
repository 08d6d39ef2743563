package io.election.member.internal.loop;

import io.election.api.Member;
import io.election.engine.Timings;
import io.election.engine.named.NamedSettings;
import java.util.Comparator;
import java.util.List;

/**
 * Which node this is, among whom.
 *
 * @param clusterId the cluster; messages of another are refused
 * @param nodeId this node
 * @param members the members that it is configured with, by ascending id: where they listen. Who is
 *     a member is on record
 * @param timings the timings of the election
 * @param priority how much this node is preferred as a leader, from 0, which never leads, to 100
 * @param storage the name of the store, to be shown
 * @param named how named elections are held
 */
public record NodeDescription(
    String clusterId,
    int nodeId,
    List<Member> members,
    Timings timings,
    int priority,
    String storage,
    NamedSettings named) {

  public NodeDescription {
    members = members.stream().sorted(Comparator.comparingInt(Member::id)).toList();
  }

  /** The members but this node. */
  public List<Member> peers() {
    return members.stream().filter(member -> member.id() != nodeId).toList();
  }
}
