package io.election.member.runtime;

import io.election.api.ElectionStatus;
import io.election.api.ElectionStatus.MemberStatus;
import io.election.api.Member;
import io.election.api.internal.ConnectionFault;
import io.election.api.transport.CallFailure;
import io.election.api.transport.PeerTransport;
import io.election.member.peer.CallOutcome;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Finds what would fail at the next change of leader (rule E4): a member with other logins, and a
 * voter that this node cannot call. Followers send each other nothing else. Safe for use by any
 * thread.
 */
final class PeerComparison {

  static final Duration INTERVAL = Duration.ofSeconds(10);

  /** A member that restarts, or stalls for a moment, needs no warning. */
  static final int FAILURES_TO_WARN = 3;

  private final PeerTransport transport;
  private final List<Member> files;
  private final Map<Integer, Peer> peers = new ConcurrentHashMap<>();
  private volatile @Nullable List<Integer> firstMembers;

  /** What is known of a member since it last became reachable. Guarded by itself. */
  private static final class Peer {
    private Duration dueAt = Duration.ZERO;
    private boolean hasResult;
    private boolean differs;
    private int failures;
    private String trouble = "";
    private String advice = "";
  }

  /**
   * @param files the members with the addresses that this node is configured with
   */
  PeerComparison(PeerTransport transport, List<Member> files) {
    this.transport = transport;
    this.files = files;
  }

  /** Calls the members that are due. It stays out of the way of an election. */
  void look(ElectionStatus status) {
    List<MemberStatus> reachable = reachable(status);
    peers.keySet().retainAll(reachable.stream().map(MemberStatus::id).toList());
    if (status.leader() == null) {
      return;
    }
    if (firstMembers == null) {
      firstMembers = status.members().stream().map(MemberStatus::id).toList();
    }
    reachable.forEach(
        member -> callIfDue(member, peers.computeIfAbsent(member.id(), id -> new Peer()), status));
  }

  private static List<MemberStatus> reachable(ElectionStatus status) {
    return status.members().stream().filter(each -> each.reachable() && !each.self()).toList();
  }

  private void callIfDue(MemberStatus member, Peer peer, ElectionStatus status) {
    Member shown = Member.of(member.id(), member.address());
    Member called;
    synchronized (peer) {
      if (status.uptime().compareTo(peer.dueAt) < 0) {
        return;
      }
      peer.dueAt = status.uptime().plus(INTERVAL);
      // An election also tries the address in the files if the listed one fails.
      called =
          files.stream()
              .filter(filed -> filed.id() == shown.id() && !filed.hasWildcardAddress())
              .filter(filed -> peer.failures % 2 != 0)
              .findFirst()
              .orElse(shown);
    }
    transport
        .hasSameLogins(called)
        .whenComplete((same, failure) -> take(peer, called, same, failure));
  }

  private static void take(
      Peer peer, Member called, Optional<Boolean> same, @Nullable Throwable failure) {
    synchronized (peer) {
      if (failure == null) {
        peer.hasResult = true;
        peer.differs = !same.orElse(true);
        peer.failures = 0;
      } else if (++peer.failures == FAILURES_TO_WARN) {
        peer.trouble = String.valueOf(CallOutcome.of(called, null, failure).trouble());
        peer.advice = adviceOn(failure);
      } else if (peer.failures == 1) {
        // The first call to a cold member may be slow, and members add waits for the result.
        peer.dueAt = Duration.ZERO;
      }
    }
  }

  /** Returns the reachable members that were added while this node ran, and have no result yet. */
  List<Integer> uncompared(ElectionStatus status) {
    List<Integer> first = firstMembers;
    return reachable(status).stream()
        .map(MemberStatus::id)
        .filter(id -> status.isLeader() && first != null && !first.contains(id) && !hasResult(id))
        .toList();
  }

  private boolean hasResult(int id) {
    Peer peer = peers.getOrDefault(id, new Peer());
    synchronized (peer) {
      return peer.hasResult;
    }
  }

  List<String> warnings(ElectionStatus status) {
    Member self = status.configuration().member(status.nodeId()).orElse(null);
    if (self == null || !mayLead(self)) {
      return List.of();
    }
    List<String> warnings = new ArrayList<>();
    List<Integer> alike = new ArrayList<>();
    List<Integer> others = new ArrayList<>();
    for (Member member : status.configuration().members()) {
      Peer peer = peers.getOrDefault(member.id(), new Peer());
      synchronized (peer) {
        if (mayLead(member) && (peer.hasResult || member.id() == self.id())) {
          (peer.differs ? others : alike).add(member.id());
        }
        if (peer.failures >= FAILURES_TO_WARN && member.votes() && !status.isLeader()) {
          warnings.add(
              String.format(
                  Locale.ROOT,
                  "node %d cannot call node %d, so it would not get its vote at the next election: %s; %s",
                  self.id(),
                  member.id(),
                  peer.trouble,
                  peer.advice));
        }
      }
    }
    if (!others.isEmpty()) {
      warnings.add(alike.get(0) < others.get(0) ? differ(alike, others) : differ(others, alike));
    }
    return warnings;
  }

  private static String adviceOn(Throwable failure) {
    boolean isSilent = CallFailure.of(failure) == CallFailure.TIMEOUT;
    String advice = (isSilent ? ConnectionFault.SILENCE : ConnectionFault.of(failure)).advice();
    return advice.isEmpty() ? "check the network, secrets and certificates between them" : advice;
  }

  private static boolean mayLead(Member member) {
    return member.kind() != Member.Kind.WITNESS && member.becomes() != Member.Kind.WITNESS;
  }

  /** Both sides use the same words, so that a command prints them once. */
  private static String differ(List<Integer> some, List<Integer> others) {
    return String.format(
        Locale.ROOT,
        "the logins of %s differ from those of %s, so the next leader may refuse clients and operators; give all members the same users, passwords, roles and access keys",
        inWords(others),
        inWords(some));
  }

  private static String inWords(List<Integer> ids) {
    return (ids.size() == 1 ? "node " : "nodes ")
        + ids.stream().map(String::valueOf).collect(Collectors.joining(", "));
  }
}
