package io.election.engine;

import io.election.api.Configuration;
import io.election.api.LossReason;
import io.election.api.Member;
import io.election.api.store.Vote;
import io.election.api.transport.ClusterReport;
import io.election.api.transport.HeartbeatRequest;
import io.election.api.transport.PeerRequest;
import io.election.api.transport.PromiseRequest;
import io.election.api.transport.Recipient;
import io.election.api.transport.Sender;
import io.election.api.transport.TransferToken;
import io.election.api.transport.VoteRequest;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Set;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * What this node is and remembers, with the moves from one role to another (Raft Fig. 4). When to
 * move is for the rules to say; they are the callers.
 */
final class NodeState {

  final Sender self;
  final Timings timings;
  final Pace pace;
  final DurableState record;
  final ElectionTimer timer;
  final Promise promise;
  final PromiseCap promiseCap;
  final PeerContacts contacts = new PeerContacts();
  final HeardTerms terms = new HeardTerms();
  final KnownProcesses processes;
  final Acquaintances acquaintances;
  final Participation participation;
  final Outbox outbox;

  private final int priority;
  private final RandomGenerator random;

  private final MemberList members;
  private RoleState role = FollowerState.OF_NOBODY;
  private boolean paused;
  private long workLeaseNanos;
  private long lastRound;
  private long nowNanos;

  NodeState(
      Sender self,
      Timings timings,
      int priority,
      RestoredState restored,
      RandomGenerator random,
      long nowNanos) {
    this.self = self;
    this.outbox = new Outbox();
    this.members = new MemberList(self, restored.state().configuration());
    this.timings = timings;
    this.pace = Pace.of(self.nodeId(), timings);
    this.nowNanos = nowNanos;
    this.record = new DurableState(self.nodeId(), restored.state(), timings, nowNanos);
    this.priority = priority;
    this.random = random;
    this.timer = new ElectionTimer(timings, priority, random);
    // D8: where there is one voter there is nobody to be quiet for.
    boolean isAlone = membership().isAlone() && !ForcedCluster.isYetToElect(restored.state());
    this.promise = new Promise(isAlone ? nowNanos : nowNanos + restored.quietNanos());
    this.promiseCap = new PromiseCap(nowNanos);
    this.processes = new KnownProcesses(this);
    this.acquaintances = new Acquaintances(membership().peers());
    this.participation = new Participation(self, members, record, acquaintances, restored);
  }

  /** Time never goes back, whatever the driver says. */
  void advanceTime(long nanos) {
    nowNanos = Math.max(nowNanos, nanos);
  }

  long now() {
    return nowNanos;
  }

  RoleState role() {
    return role;
  }

  /** Another list of members counts from now on; which one is for the rules C1 to C7 to say. */
  void configure(Configuration next) {
    Configuration before = membership().configuration();
    record.configure(next);
    for (Member member : next.members()) {
      Long directory = before.member(member.id()).map(Member::directory).orElse(null);
      if (directory != null && !directory.equals(member.directory())) {
        terms.forget(member.id());
        processes.forget(member.id());
      }
    }
    if (members.replaceBy(next)) {
      outbox.add(new Effect.MembersKnown(next, record.term(), role.shown()));
    }
  }

  /** What the newest list of members means to this node. */
  Membership membership() {
    return members.membership();
  }

  /** How a request is signed. */
  Sender asking() {
    return members.asking().reporting(participation.report(nowNanos));
  }

  /** How an answer is signed. */
  Sender answering() {
    return members
        .answering(record.durable().configuration())
        .reporting(participation.report(nowNanos));
  }

  /** B2: the same for a node of another cluster, which learns whether this one has a leader. */
  Sender answeringARival() {
    boolean followsALease =
        role instanceof FollowerState follower
            && follower.leader() != null
            && follower.leader().leased()
            && promise.forbidsStanding(nowNanos);
    return holdsLease() || followsALease
        ? answering().reporting(new ClusterReport(true, null))
        : answering();
  }

  /** The leader that this node was elected as, also while it hands over; null in other roles. */
  @Nullable LeaderState leading() {
    if (role instanceof HandingOverState handingOver) {
      return handingOver.leader();
    }
    return role instanceof LeaderState leader ? leader : null;
  }

  /** What a pre-candidate or candidate asks for; null in other roles. */
  @Nullable Ballot ballot() {
    if (role instanceof PreCandidateState preCandidate) {
      return preCandidate.ballot();
    }
    return role instanceof CandidateState candidate ? candidate.ballot() : null;
  }

  boolean holdsLease() {
    LeaderState leader = leading();
    return leader != null && leader.lease().isHeldAt(nowNanos);
  }

  /** How much it is preferred as a leader; 0 if it is not to stand for election. */
  int priority() {
    return paused ? 0 : priority;
  }

  /** The same, and 0 also while it could not take leadership over (rule H2). */
  int priorityNow() {
    return membership().mayLead()
            && participation.impediment(nowNanos) == null
            && record.trouble() == null
            && !promise.isQuiet(nowNanos)
        ? priority()
        : 0;
  }

  /** From now on it does not stand, and if it just does, gives that up. */
  void pause() {
    paused = true;
    giveUpStanding();
  }

  void resume() {
    paused = false;
  }

  /** From now on it neither stands nor leads, until what keeps it from that is over. */
  void standAside(LossReason reason) {
    if (leading() != null) {
      stepDown(reason);
    } else {
      giveUpStanding();
    }
  }

  /** The number of the next round of messages. */
  long nextRound() {
    return ++lastRound;
  }

  /**
   * Follows the leader of the current term. A leader names only one preferred successor, so that
   * node needs no random wait to avoid a split vote (rule H6).
   */
  void follow(HeartbeatRequest heartbeat) {
    if (heartbeat.heir()) {
      timer.expireAt(promise.endNanos());
    } else {
      timer.restartBehindSuccessor(nowNanos, promise.endNanos(), heartbeat.promise().spreadNanos());
    }
    become(
        new FollowerState(FollowerState.Heard.of(heartbeat, nowNanos)), "its heartbeat was heard");
  }

  /** The first timeout, by this node's own timings: who is preferred is likely to be the first. */
  void startTimer() {
    long earliestNanos = Math.max(nowNanos + timings.timeoutMinNanos(), promise.endNanos());
    timer.restartPreferred(nowNanos, earliestNanos, timings.spreadNanos());
  }

  /** A new timeout, by this node's own timings. */
  void restartTimer() {
    timer.restart(nowNanos, promise.endNanos());
  }

  /** Asks no longer for itself; in any other role nothing changes. */
  void giveUpStanding() {
    if (ballot() != null) {
      role = FollowerState.OF_NOBODY;
    }
  }

  void becomeFollowerOfNobody(String reason) {
    become(FollowerState.OF_NOBODY, reason);
  }

  /** Whoever leads is not known any more; in any other role than a follower's nothing changes. */
  void forgetLeader(String reason) {
    if (role instanceof FollowerState) {
      become(FollowerState.OF_NOBODY, reason);
    }
  }

  /** Moves to another role, and tells if another leader is known by that. */
  private void become(RoleState next, String reason) {
    Integer before = role.leaderId();
    role = next;
    tellIfAnotherThan(before, reason);
  }

  private void tellIfAnotherThan(@Nullable Integer before, String reason) {
    if (!Objects.equals(before, role.leaderId())) {
      outbox.add(new Effect.LeaderKnown(role.leaderId(), record.term(), role.shown(), reason));
    }
  }

  /** Asks everybody "would you vote for me in the next term?" and changes no term (rule P1). */
  void askForPreVotes() {
    restartTimer();
    Ballot ballot = open(record.term() + 1, true, null);
    ballot.count(self.nodeId());
    become(new PreCandidateState(ballot), silence());
    reportOwnVote(ballot, VoteReason.NO_LEADER);
    ask(ballot);
  }

  /** The leader was not heard for a whole timeout: it is given up, whoever follows. */
  void waitAnotherTimeout() {
    restartTimer();
    forgetLeader(silence());
  }

  private String silence() {
    return role instanceof FollowerState follower && follower.leader() != null
        ? String.format(
            Locale.ROOT,
            "node %d was not heard for %d ms",
            follower.leader().leaderId(),
            (nowNanos - follower.leader().atNanos()) / 1_000_000)
        : "";
  }

  /**
   * Votes for itself in the term just begun and asks for votes (Raft §5.2). The requests may leave
   * while its own vote is being written; its own vote counts once it is durable (rule T2).
   *
   * @param transfer by which leader's word it stands; null if it waited for a timeout
   */
  void stand(@Nullable TransferToken transfer) {
    record.voteFor(ownVote());
    // D3: what it will ask for as a leader is on record before it can be one.
    record.raisePromiseCap(timings.askedNanos());
    restartTimer();
    Ballot ballot = open(record.term(), false, transfer);
    reportOwnVote(ballot, transfer == null ? VoteReason.PRE_VOTE_WON : VoteReason.LEADER_GAVE_UP);
    role = new CandidateState(ballot);
    ask(ballot);
  }

  private void reportOwnVote(Ballot ballot, VoteReason reason) {
    VoteRequest request = ballot.request();
    outbox.add(new Effect.VoteDecided(self.nodeId(), request.term(), request.preVote(), reason));
  }

  Vote ownVote() {
    return new Vote(self.nodeId(), self.incarnation());
  }

  private Ballot open(long term, boolean preVote, @Nullable TransferToken transfer) {
    return new Ballot(
        new VoteRequest(asking(), term, nextRound(), preVote, transfer), membership().quorum());
  }

  /**
   * Asks those who have not granted it, and again each interval. A voter whose disk takes longer
   * than a call has its vote durable by then and answers at once; without this, slow disks would
   * never elect anybody (rule V1, Raft §5.1).
   */
  void ask(Ballot ballot) {
    ballot.askAgainAt(nowNanos + timings.heartbeatNanos());
    for (int peer : membership().votingPeers()) {
      if (!ballot.has(peer)) {
        send(peer, ballot.request());
      }
    }
  }

  /**
   * Takes over the term it was elected in; leads as soon as a majority answers (rule L1). From now
   * on the list of members is one of this term, in memory at first (rule C3).
   *
   * @param electors who has voted for it
   */
  void lead(Set<Integer> electors) {
    promise.end();
    Configuration list = membership().configuration();
    configure(
        list.electedIn(
            record.term(),
            list.birth() == 0 ? random.nextLong() | 1 : 0,
            members.withDirectoriesOf(electors, processes)));
    Lease lease =
        new Lease(self.nodeId(), membership().quorum(), timings, timings.askedNanos(), nowNanos);
    LeaderState leader =
        new LeaderState(
            lease,
            TransferToken.draw(self.nodeId(), record.term(), random),
            new Successors(lease),
            membership().configuration());
    role = leader;
    sendHeartbeats(leader);
  }

  void sendHeartbeats(LeaderState leader) {
    long round = nextRound();
    long longestNanos = promiseToAskOf(self.nodeId());
    for (int peer : membership().peers()) {
      longestNanos = Math.max(longestNanos, promiseToAskOf(peer));
    }
    long askedNanos = onRecord(longestNanos);
    leader.lease().asksFor(askedNanos);
    long intervalNanos = Math.min(pace.intervalNanos(), leader.lease().longestIntervalNanos());
    leader.lease().sent(round, nowNanos);
    leader.sent(nowNanos, intervalNanos);
    pace.sent(round, nowNanos);
    Set<Integer> reachable = contacts.heardSince(nowNanos - timings.timeoutMaxNanos());
    List<Integer> heirs = leader.successors().all(nowNanos);
    // B2: a leader without a lease stops no other cluster.
    Sender sender = holdsLease() ? asking() : asking().reporting(new ClusterReport(false, null));
    for (int peer : membership().peers()) {
      boolean heir = heirs.indexOf(peer) == 0;
      PromiseRequest asked =
          new PromiseRequest(
              Math.min(askedNanos, promiseToAskOf(peer)), pace.spreadNanos(), intervalNanos);
      send(
          peer,
          new HeartbeatRequest(
              sender,
              record.term(),
              round,
              reachable,
              leader.seal(),
              asked,
              heir,
              Recipient.UNKNOWN));
    }
    announceLeaseIfNew();
  }

  private long promiseToAskOf(int member) {
    return Math.max(pace.lengthNanos(member, nowNanos), workLeaseNanos);
  }

  /** A4: the next heartbeats ask for at least this, as far as this node's ceiling allows. */
  void wantWorkLease(long nanos) {
    workLeaseNanos = timings.promisedNanos(nanos);
  }

  /** The length of promise that work in another process wants; 0 if none does. */
  long workLeaseNanos() {
    return workLeaseNanos;
  }

  /** D3: how much of this a leader may ask for now. The rest is being written. */
  private long onRecord(long wantedNanos) {
    promiseCap.needs(wantedNanos);
    record.raisePromiseCap(wantedNanos);
    return Math.min(wantedNanos, Math.max(timings.askedNanos(), record.coveredNanos()));
  }

  /** Something is about to take longer than a tuned lease may last (rule A3). */
  void slowDown() {
    LeaderState leader = leading();
    if (leader != null && pace.slowDown(nowNanos)) {
      sendHeartbeats(leader);
    }
  }

  /** A majority may have answered: the first time, leadership begins. */
  void announceLeaseIfNew() {
    if (role instanceof LeaderState leader && holdsLease() && !leader.isAnnounced()) {
      leader.announce(nowNanos);
      tellIfAnotherThan(null, "elected by a majority");
      outbox.add(new Effect.LeadershipBegan(record.term()));
    }
  }

  /**
   * Leads no more, from this instant; only then is anybody told (rule L3). Whatever acted as the
   * leader may still be stopping: until the lease would have ended, this node helps nobody else to
   * lead, as the followers do not (rules H1, P3).
   */
  void stepDown(LossReason reason) {
    promise.keepQuietUntil(Objects.requireNonNull(leading()).lease().latestUntilNanos());
    pace.steppedDown(reason);
    dropLease(reason);
  }

  /** The same, and the lease is over at once: it is handed over (rule H1). */
  void dropLease(LossReason reason) {
    // Who hands over has said so when it began to.
    if (role instanceof LeaderState leader && leader.isAnnounced()) {
      outbox.add(new Effect.LeadershipEnded(record.term(), reason));
    }
    restartTimer();
    become(FollowerState.OF_NOBODY, "this node stepped down, " + reason);
  }

  /**
   * Leads no more for whoever asks, from this instant, but keeps the lease and the followers'
   * loyalty until the leader's work has stopped (rule H1).
   */
  void release(LeaderState leader, @Nullable Integer target, LossReason reason) {
    outbox.add(new Effect.LeadershipEnded(record.term(), reason));
    become(
        new HandingOverState(leader),
        target == null
            ? String.format(Locale.ROOT, "node %d is stopping", self.nodeId())
            : String.format(Locale.ROOT, "node %d hands over to node %d", self.nodeId(), target));
  }

  void send(int peer, PeerRequest request) {
    Recipient known = new Recipient(terms.of(peer), processes.of(peer));
    outbox.add(new Effect.Send(peer, request.to(known)));
  }

  View view() {
    FollowerState.Heard heard = role instanceof FollowerState follower ? follower.leader() : null;
    return new View(
        role.shown(),
        record.durable().term(),
        record.durable().votedFor(),
        role.leaderId(),
        role instanceof LeaderState leader ? leader.lease().untilNanos() : View.NO_LEASE,
        heard == null ? View.NEVER : heard.atNanos(),
        heard == null ? View.NEVER : heard.silentAtNanos(),
        contacts.all(),
        heard == null ? Set.of() : heard.reachable(),
        paused,
        participation.impediment(nowNanos),
        membership().configuration());
  }
}
