package io.election.engine;

import io.election.api.Configuration;
import io.election.api.Impediment;
import io.election.api.Member;
import io.election.api.transport.Sender;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * What a list of members means to one of them.
 *
 * @param configuration the list
 * @param own this node's entry; null if it is no member
 * @param peers the others, by ascending id
 * @param votingPeers those of them that vote
 * @param quorum whose word is enough
 */
record Membership(
    Configuration configuration,
    @Nullable Member own,
    List<Integer> peers,
    List<Integer> votingPeers,
    Quorum quorum) {

  static Membership of(int self, Configuration configuration) {
    List<Member> others = configuration.without(self);
    return new Membership(
        configuration,
        configuration.member(self).orElse(null),
        others.stream().map(Member::id).toList(),
        others.stream().filter(Member::votes).map(Member::id).toList(),
        Quorum.of(configuration));
  }

  /** The entry of a member; null if it is none. */
  @Nullable Member member(int id) {
    for (Member member : configuration.members()) {
      if (member.id() == id) {
        return member;
      }
    }
    return null;
  }

  boolean isPeer(int id) {
    return peers.contains(id);
  }

  /** Whether every member was heard, and none waits to be admitted. */
  boolean isComplete() {
    for (Member member : configuration.members()) {
      if (member.directory() == null || member.becomes() != null) {
        return false;
      }
    }
    return true;
  }

  /** C8, C11: what keeps this process from counting as a member; null if nothing does. */
  @Nullable Impediment impediment(Sender self) {
    int id = self.nodeId();
    if (own == null) {
      return new Impediment(
          Impediment.Kind.NO_MEMBER,
          configuration.members().isEmpty()
              ? String.format(Locale.ROOT, "node %d waits until a cluster adds it", id)
              : String.format(
                  Locale.ROOT,
                  "node %d is not among the members %s of configuration %d; add it, and if it was removed, empty its data directory before",
                  id,
                  configuration.idsInWords(),
                  configuration.version()));
    }
    if (own.directory() != null && own.directory() != self.incarnation().directory()) {
      return new Impediment(
          Impediment.Kind.OTHER_DIRECTORY,
          String.format(
              Locale.ROOT,
              "node %d is known by another data directory; if the other voters can elect a leader, it admits this one after the old one has been silent for a while",
              id));
    }
    return own.becomes() == null
        ? null
        : new Impediment(
            Impediment.Kind.LEARNING,
            String.format(Locale.ROOT, "node %d must hear a leader before it votes", id));
  }

  /** Whether this node needs nobody's word but its own. */
  boolean isAlone() {
    return mayLead() && votingPeers.isEmpty();
  }

  /** C2: who is no voter does not stand. */
  boolean mayLead() {
    return own != null && own.kind() == Member.Kind.VOTER;
  }
}
