package io.election.engine;

import io.election.api.Configuration;
import io.election.api.Member;
import io.election.api.MembersChange;
import io.election.api.MembersResult;
import io.election.api.transport.HeartbeatResponse;
import io.election.api.transport.Incarnation;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Changes the list of members, as its leader: one voter at a time, and only once a majority has the
 * last list on disk (rules C4 to C7). What needs nobody's wish it does by itself: it notes the data
 * directories that it hears, admits who has caught up, and takes a lost directory's successor in
 * (rules C6, C11).
 */
final class MembersRule {

  private final NodeState node;

  /** The wish whose list is not committed yet. */
  private @Nullable Wish wish;

  private record Wish(long request, LeaderState leader) {}

  MembersRule(NodeState node) {
    this.node = node;
  }

  /** A wish that can't be met changes nothing. */
  void requested(Input.MembersChangeRequested wished) {
    MembersResult refusal = refusal(wished);
    if (refusal != null) {
      node.outbox.add(new Effect.MembersChangeEnded(wished.request(), refusal));
    }
  }

  private @Nullable MembersResult refusal(Input.MembersChangeRequested wished) {
    if (!(node.role() instanceof LeaderState leader) || !node.holdsLease()) {
      return new MembersResult.NotLeading();
    }
    if (!mayChange(leader)) {
      return new MembersResult.ChangeInProgress();
    }
    String impossible = impossible(wished.change());
    if (impossible != null) {
      return new MembersResult.Impossible(impossible);
    }
    List<Member> next = changed(wished.change());
    String taken = sharedAddress(next, idOf(wished.change()));
    if (taken != null) {
      return new MembersResult.Impossible(taken);
    }
    MembersResult refusal = change(leader, next);
    if (refusal == null) {
      wish = new Wish(wished.request(), leader);
    }
    return refusal;
  }

  private @Nullable String impossible(MembersChange change) {
    int id = idOf(change);
    boolean isNew = change instanceof MembersChange.Add;
    if (isNew == (node.membership().member(id) != null)) {
      return isNew
          ? String.format(
              Locale.ROOT,
              "node %d is a member already, at %s; choose another id, or move that member",
              id,
              Objects.requireNonNull(node.membership().member(id)).address())
          : String.format(Locale.ROOT, "there is no member %d", id);
    }
    boolean staysVoter =
        change instanceof MembersChange.Move
            || change instanceof MembersChange.Become become && become.kind() == Member.Kind.VOTER;
    return id == node.self.nodeId() && !staysVoter
        ? String.format(Locale.ROOT, "node %d leads; hand over to another member first", id)
        : null;
  }

  /** Who answers at the address of another member would never be heard. */
  private static @Nullable String sharedAddress(List<Member> next, int id) {
    return next.stream()
        .filter(member -> member.id() == id)
        .flatMap(
            member ->
                next.stream().filter(other -> other.id() != id && other.sharesAddressWith(member)))
        .map(
            owner ->
                String.format(
                    Locale.ROOT,
                    "%s is the address of node %d already; nothing was changed",
                    owner.address(),
                    owner.id()))
        .findFirst()
        .orElse(null);
  }

  private static int idOf(MembersChange change) {
    return switch (change) {
      case MembersChange.Add add -> add.member().id();
      case MembersChange.Become become -> become.id();
      case MembersChange.Remove remove -> remove.id();
      case MembersChange.Move move -> move.id();
    };
  }

  private List<Member> changed(MembersChange change) {
    return switch (change) {
      case MembersChange.Add(Member added) ->
          with(new Member(added.id(), added.host(), added.port()).learningToBe(added.kind()));
      case MembersChange.Remove(int id) -> node.membership().configuration().without(id);
      case MembersChange.Move(int id, String host, int port) ->
          with(Objects.requireNonNull(node.membership().member(id)).at(host, port));
      case MembersChange.Become(int id, Member.Kind kind) -> {
        Member member = Objects.requireNonNull(node.membership().member(id));
        yield with(
            member.votes() && kind != Member.Kind.LEARNER
                ? member.as(kind)
                : member.learningToBe(kind));
      }
    };
  }

  private List<Member> with(Member member) {
    List<Member> next = new ArrayList<>(node.membership().configuration().without(member.id()));
    next.add(member);
    return next;
  }

  /**
   * Uses another list from now on, if the leader keeps at least half of its lease under it (rule
   * C5).
   *
   * @return why not; null if it does
   */
  private @Nullable MembersResult change(LeaderState leader, List<Member> next) {
    Configuration list = node.membership().configuration().changedTo(next);
    Quorum quorum = Membership.of(node.self.nodeId(), list).quorum();
    Lease lease = leader.lease();
    long wantedNanos = Math.max(node.pace.leaseNanos(), node.workLeaseNanos());
    if (lease.untilUnder(quorum) < node.now() + Math.min(lease.lengthNanos(), wantedNanos) / 2) {
      long answering =
          quorum.voters().stream()
              .filter(id -> id == node.self.nodeId() || lease.isPromisedBy(id, node.now()))
              .count();
      return new MembersResult.WouldLoseMajority((int) answering, quorum.voters().size());
    }
    lease.changeVoters(
        quorum, next.stream().filter(this::isWhoItWas).map(Member::id).collect(Collectors.toSet()));
    leader.listChanged(list);
    boolean isSeen = !list.looksLike(node.membership().configuration());
    node.configure(list);
    if (isSeen) {
      node.sendHeartbeats(leader);
    }
    return null;
  }

  /** C7, C11: what another directory has promised, or who left, counts for nothing. */
  private boolean isWhoItWas(Member member) {
    Member before = node.membership().member(member.id());
    return before != null
        && (before.directory() == null || before.directory().equals(member.directory()));
  }

  /** Whether another list may follow the present one now (rule C5). */
  boolean mayChange(LeaderState leader) {
    return node.holdsLease() && wish == null && isCommitted(leader);
  }

  /** A member of this list has promised something, and says which list is on its disk. */
  void answered(int follower, HeartbeatResponse response) {
    LeaderState leader = node.leading();
    if (leader != null
        && response.sender().configuration().isSameAs(node.membership().configuration())) {
      leader.confirmed(follower, node.now());
    }
  }

  /** C4: a majority of the voters has the list on disk in this term, the leader not by itself. */
  private boolean isCommitted(LeaderState leader) {
    boolean isWritten =
        node.record.durable().configuration().isSameAs(node.membership().configuration());
    return leader.isConfirmedBy(node.membership().quorum(), isWritten ? node.self.nodeId() : null);
  }

  /** Whatever the last step was: a list may be committed by now, or this node lead no more. */
  void goOn() {
    LeaderState leader = node.leading();
    boolean handsOver = node.role() instanceof HandingOverState;
    if (wish != null && (wish.leader() != leader || handsOver)) {
      end(wish, new MembersResult.Unknown());
    }
    if (leader == null || leader.isSettled() && !needsCare() || !isCommitted(leader)) {
      return;
    }
    leader.settle(node.membership().configuration());
    if (!node.membership().configuration().settled()) {
      node.configure(node.membership().configuration().whenSettled());
    }
    if (wish != null) {
      end(wish, new MembersResult.Changed(node.membership().configuration()));
    } else if (!handsOver && node.holdsLease() && needsCare()) {
      takeCare(leader);
    }
  }

  private void end(Wish ended, MembersResult result) {
    wish = null;
    node.outbox.add(new Effect.MembersChangeEnded(ended.request(), result));
  }

  private boolean needsCare() {
    return node.processes.hasSuccessors() || !node.membership().isComplete();
  }

  /** Changes one voter at most, and beside that notes directories. */
  private void takeCare(LeaderState leader) {
    List<Member> next = new ArrayList<>();
    boolean voterChanges = false;
    for (Member member : node.membership().configuration().members()) {
      Member known = member.directory() == null ? withDirectory(leader, member) : member;
      Member cared = voterChanges ? known : cared(leader, known);
      voterChanges |= cared.votes() != member.votes();
      next.add(cared);
    }
    if (!next.equals(node.membership().configuration().members())) {
      change(leader, next);
    }
  }

  private Member withDirectory(LeaderState leader, Member member) {
    Incarnation heard = node.processes.of(member.id());
    return heard != null && leader.lease().isPromisedBy(member.id(), node.now())
        ? member.on(heard.directory())
        : member;
  }

  private Member cared(LeaderState leader, Member member) {
    int id = member.id();
    if (member.becomes() != null
        && leader.isConfirmedSince(id, node.now() - node.timings.timeoutMinNanos())
        && leader.lease().isPromisedBy(id, node.now())) {
      return member.as(member.becomes());
    }
    Long successor = node.processes.successorOf(id, node.now() - node.timings.timeoutMaxNanos());
    long silentSince = Math.max(leader.lease().electedAtNanos(), node.contacts.lastHeard(id));
    if (successor != null && node.now() - silentSince >= node.timings.timeoutMaxNanos()) {
      Member.Kind kind = member.becomes() == null ? member.kind() : member.becomes();
      return member.on(successor).learningToBe(kind);
    }
    return member;
  }
}
