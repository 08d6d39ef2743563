package io.election.member.internal.loop;

import io.election.api.Configuration;
import io.election.api.Member;
import io.election.api.transport.PeerTransport;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Where members listen: as the list of members says, or as the files do. Nobody's safety rests on
 * an address, so whichever does not answer gives way to the other. Safe for use by any thread.
 */
final class Addresses {

  private final List<Member> files;
  private final Map<Integer, Candidates> byId = new ConcurrentHashMap<>();

  /** Where a member is called, and where it would be called next, under this entry of the list. */
  private record Candidates(Member called, Member other, Member listed) {

    /** A wildcard address is used only if there is no other. */
    static Candidates of(Member listed, Member filed) {
      Member first = listed.hasWildcardAddress() ? filed : listed;
      return new Candidates(first, filed.hasWildcardAddress() ? first : filed, listed);
    }

    Candidates swapped() {
      return new Candidates(other, called, listed);
    }
  }

  /**
   * @param files the members with the addresses that this node is configured with
   */
  Addresses(List<Member> files, Configuration first) {
    this.files = files;
    learn(first);
  }

  /** A list that this node goes by; who is not in it is remembered all the same. */
  void learn(Configuration configuration) {
    for (Member listed : configuration.members()) {
      Member filed =
          files.stream().filter(member -> member.id() == listed.id()).findFirst().orElse(listed);
      byId.compute(
          listed.id(),
          (id, known) ->
              known != null && known.listed().address().equals(listed.address())
                  ? known
                  : Candidates.of(listed, filed));
    }
  }

  /** Returns the addresses to try if the list and the files disagree; otherwise none. */
  List<Member> inDoubt(int id) {
    Candidates known = byId.get(id);
    if (known == null) {
      return List.of();
    }
    if (!known.called().address().equals(known.other().address())) {
      return List.of(known.called(), known.other());
    }
    return known.called().address().equals(known.listed().address())
        ? List.of()
        : List.of(known.called());
  }

  /** A call has reached a member at this address. An unknown address replaces only a wildcard. */
  void reached(Member member) {
    byId.computeIfPresent(
        member.id(),
        (id, known) ->
            known.called().hasWildcardAddress()
                ? Candidates.of(known.listed(), member)
                : known.other().address().equals(member.address()) ? known.swapped() : known);
  }

  /**
   * Where this member is called now.
   *
   * @throws IllegalArgumentException if it never was one
   */
  Member of(int id) {
    Candidates candidates = byId.get(id);
    if (candidates == null) {
      throw new IllegalArgumentException("node " + id + " is not a member");
    }
    return candidates.called();
  }

  /**
   * The same for a reader of a published list. The loop publishes a list before it tells this
   * class, so a member that was just added may be known only there.
   */
  Member of(int id, Configuration published) {
    return byId.containsKey(id) ? of(id) : published.member(id).orElseGet(() -> of(id));
  }

  /** A member did not answer where it was called. */
  void unanswered(Member member, Throwable failure) {
    if (PeerTransport.wasNotSent(failure)) {
      return;
    }
    byId.computeIfPresent(
        member.id(), (id, known) -> known.called() == member ? known.swapped() : known);
  }
}
