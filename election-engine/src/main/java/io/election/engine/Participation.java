package io.election.engine;

import io.election.api.Impediment;
import io.election.api.Member;
import io.election.api.transport.ClusterReport;
import io.election.api.transport.Sender;
import java.util.Locale;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Whether this process may take part in elections, and what keeps it from that. */
final class Participation {

  private final Sender self;
  private final MemberList members;
  private final DurableState record;
  private final Acquaintances acquaintances;
  private final Founding founding;
  private final @Nullable FirstDirectory firstDirectory;
  private @Nullable String toldToStop;
  private @Nullable Supersession supersession;
  private long winnerLeasedUntilNanos = View.NEVER;

  Participation(
      Sender self,
      MemberList members,
      DurableState record,
      Acquaintances acquaintances,
      RestoredState restored) {
    this.self = self;
    this.members = members;
    this.record = record;
    this.acquaintances = acquaintances;
    this.founding = restored.founding();
    this.firstDirectory = restored.firstDirectory();
    this.supersession = restored.supersession();
  }

  /** B3: whether it has no birth, and must not help to draw one. */
  boolean awaitsInit() {
    return founding == Founding.ON_INIT && members.membership().configuration().birth() == 0;
  }

  /** B8: whether it has lost a directory that has voted, and its list does not show that. */
  boolean hasLostVotesUnseen() {
    return firstDirectory != null
        && firstDirectory.isReplacedUnseen(members.membership().configuration(), self);
  }

  /** B2: null unless another cluster goes on in the place of this node's. */
  @Nullable Supersession supersession() {
    return supersession;
  }

  void supersede(@Nullable Supersession next) {
    supersession = next;
  }

  void winnerIsLeasedUntil(long nanos) {
    winnerLeasedUntilNanos = nanos;
  }

  /** B2: what every message of a superseded node says; null for any other node. */
  @Nullable ClusterReport report(long nowNanos) {
    return supersession == null
        ? null
        : new ClusterReport(nowNanos < winnerLeasedUntilNanos, supersession.winner());
  }

  /**
   * Another process goes by this node's id: it neither votes, stands nor leads until it is
   * restarted (rule D11).
   */
  void stop(String cause) {
    if (toldToStop == null) {
      toldToStop = cause;
    }
  }

  /**
   * Whether it may help a leader, as the one process of a member (rules D11, C11): it was not told
   * to stop, and the list of members does not know it by another data directory.
   */
  boolean goesByItsId() {
    return toldToStop == null && supersession == null && isAdmitted();
  }

  /** C8, C11: whether the list of members means this very directory, or none yet. */
  boolean isAdmitted() {
    Member own = members.membership().own();
    return own != null
        && (own.directory() == null || own.directory() == self.incarnation().directory());
  }

  /** Why this node takes no part, or does not stand; null if nothing keeps it from that. */
  @Nullable Impediment impediment(long nowNanos) {
    if (toldToStop != null) {
      return new Impediment(Impediment.Kind.TOLD_TO_STOP, toldToStop);
    }
    if (supersession != null) {
      return new Impediment(
          Impediment.Kind.SUPERSEDED,
          String.format(
              Locale.ROOT,
              "another cluster '%s' with the members %s has a leader and goes on; stop node %d, empty its data directory, start it with election.bootstrap=false, and add it to that cluster unless it is listed there",
              self.clusterId(),
              supersession.winner().idsInWords(),
              self.nodeId()));
    }
    String failure = record.failure();
    if (failure != null) {
      return new Impediment(Impediment.Kind.STORE, failure);
    }
    String disagreement = acquaintances.disagreement();
    if (disagreement != null && members.membership().configuration().birth() == 0) {
      return new Impediment(Impediment.Kind.OTHER_MEMBERS, disagreement);
    }
    if (hasLostVotesUnseen()) {
      return new Impediment(
          Impediment.Kind.OTHER_DIRECTORY,
          String.format(
              Locale.ROOT,
              "node %d has voted from a directory that is gone, so a vote from this one could repeat a token; the leader of the other voters admits it, so start any of them that is down: %s",
              self.nodeId(),
              members.membership().configuration().without(self.nodeId()).stream()
                  .filter(Member::votes)
                  .map(voter -> "node " + voter.id() + " at " + voter.address())
                  .collect(Collectors.joining(", "))));
    }
    Impediment asMember = members.membership().impediment(self);
    return asMember == null && awaitsInit()
        ? new Impediment(
            Impediment.Kind.NOT_FOUNDED,
            "it waits until its cluster calls, so a lost disk needs no command")
        : asMember;
  }
}
