package io.election.engine;

import io.election.api.LossReason;
import io.election.api.transport.HeartbeatRequest;
import io.election.api.transport.HeartbeatResponse;
import io.election.api.transport.PeerRequest;
import io.election.api.transport.PeerResponse;
import io.election.api.transport.Refusal;
import io.election.api.transport.Sender;
import io.election.api.transport.TableRequest;
import io.election.api.transport.TableResponse;
import io.election.api.transport.TimeoutNowRequest;
import io.election.api.transport.TimeoutNowResponse;
import io.election.api.transport.VoteRequest;
import io.election.api.transport.VoteResponse;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * One node's election (Raft §5.2 with pre-vote, leader stickiness and a lease), as a function from
 * inputs and time to effects (rule S1).
 *
 * <p>The same restored state, random generator, inputs and times always give the same effects. Not
 * safe for use by several threads: one thread feeds it (rule S3).
 */
public final class ElectionStateMachine {

  private final NodeState node;
  private final Admission admission;
  private final ConfigurationRule configurationRule;
  private final StandAsideRule standAsideRule;
  private final GreetingRule greetingRule;
  private final FoundingRule foundingRule;
  private final RivalRule rivalRule;
  private final ForgottenTermRule forgottenTermRule;
  private final VoteRequestRule voteRequestRule;
  private final HeartbeatRule heartbeatRule;
  private final WinningRule winningRule;
  private final LeaseRule leaseRule;
  private final MembersRule membersRule;
  private final LeaseCapRule leaseCapRule;
  private final HandOverRule handOverRule;
  private final HeirsRule heirsRule;
  private final TakeOverRule takeOverRule;
  private final InheritedTable inheritedTable;
  private final TermRule termRule;
  private final DeadlineRule deadlineRule;
  private List<Input.RequestArrived> waitingHeartbeats = new ArrayList<>();
  private long wakeUpAtNanos = Long.MAX_VALUE;
  private boolean stopped;

  /**
   * @param self how this process signs its messages, whom it counts as members included
   * @param timings how fast
   * @param priority how much this node is preferred as a leader, from 0, which never leads
   * @param restored what this node's store remembers
   * @param random for election timeouts
   * @param nowNanos the time of the start
   */
  public ElectionStateMachine(
      Sender self,
      Timings timings,
      int priority,
      RestoredState restored,
      RandomGenerator random,
      long nowNanos) {
    this(self, timings, priority, restored, random, nowNanos, Long.MAX_VALUE);
  }

  /**
   * Creates a machine with limited memory.
   *
   * @param longestTable the most letters that it takes of a leader's table of named elections
   */
  public ElectionStateMachine(
      Sender self,
      Timings timings,
      int priority,
      RestoredState restored,
      RandomGenerator random,
      long nowNanos,
      long longestTable) {
    node = new NodeState(self, timings, priority, restored, random, nowNanos);
    admission = new Admission(node);
    configurationRule = new ConfigurationRule(node);
    standAsideRule = new StandAsideRule(node);
    greetingRule = new GreetingRule(node);
    termRule = new TermRule(node);
    foundingRule = new FoundingRule(node, greetingRule, restored, random);
    rivalRule = new RivalRule(node, termRule, greetingRule);
    forgottenTermRule = new ForgottenTermRule(node, termRule);
    voteRequestRule = new VoteRequestRule(node, termRule);
    heartbeatRule = new HeartbeatRule(node);
    winningRule = new WinningRule(node, termRule);
    membersRule = new MembersRule(node);
    leaseCapRule = new LeaseCapRule(node, membersRule);
    leaseRule = new LeaseRule(node, termRule, membersRule);
    handOverRule = new HandOverRule(node, termRule);
    heirsRule = new HeirsRule(node);
    takeOverRule = new TakeOverRule(node, termRule);
    inheritedTable = new InheritedTable(node, longestTable);
    deadlineRule = new DeadlineRule(node, termRule, winningRule, handOverRule, greetingRule);
  }

  /** Starts the clock of the first election. To be called once, before the first step. */
  public List<Effect> start() {
    if (node.membership().isAlone()) {
      // Nobody else could lead: there is nobody to wait for.
      node.timer.expireAt(node.now());
    } else {
      node.startTimer();
    }
    greetingRule.greet();
    return finishStep();
  }

  /**
   * Takes one input in.
   *
   * @param nowNanos the time of this step; a time before the last step's counts as the last step's
   * @return what is to be done, in this order
   */
  public List<Effect> step(long nowNanos, Input input) {
    node.advanceTime(nowNanos);
    foundingRule.beginToListen();
    if (node.now() > wakeUpAtNanos) {
      node.pace.stalled(node.now() - wakeUpAtNanos, node.now());
    }
    boolean gaveStoreUp = deadlineRule.enforceLimits(hasOverslept());
    handle(input);
    if (gaveStoreUp) {
      // After the input, which may be the late answer of the store: no answer names an older term
      // than the view does.
      recordCannotBeWritten();
    }
    return finishStep();
  }

  /** What may be seen of this node after the last step. */
  public View view() {
    return node.view();
  }

  /**
   * As what this node may decide about named elections, also while it hands over; null if it does
   * not lead.
   */
  public @Nullable Mandate mandate() {
    LeaderState leader = node.leading();
    return leader != null && leader.isAnnounced()
        ? leader.mandate(node.membership().configuration().birth(), node.workLeaseNanos())
        : null;
  }

  /**
   * The length of a lease that was just renewed, in nanoseconds; at most what the configured
   * timings give.
   */
  public long leaseNanos() {
    LeaderState leader = node.leading();
    long asked = node.pace.leaseNanos();
    // D4: followers may promise less than they are asked for.
    return leader == null ? asked : Math.min(asked, leader.lease().lengthNanos());
  }

  /** When the present drain ends at the latest; null if this node does not drain (rule R3). */
  public @Nullable Long drainUntilNanos() {
    return handOverRule.drainUntilNanos();
  }

  /** The end of the lease that covers the work of a drain (rule R2), or {@link View#NO_LEASE}. */
  public long drainLeaseUntilNanos() {
    return drainUntilNanos() != null && node.role() instanceof HandingOverState draining
        ? draining.leader().lease().untilNanos()
        : View.NO_LEASE;
  }

  /**
   * Why the last write to the store failed or was late, even if it was only a test (rule T11); null
   * if it succeeded in time.
   */
  public @Nullable String storeTrouble() {
    return node.record.trouble();
  }

  private boolean hasOverslept() {
    return node.now() - node.timings.heartbeatNanos() > wakeUpAtNanos;
  }

  private void handle(Input input) {
    switch (input) {
      case Input.WakeUp _ -> {
        if (!stopped) {
          deadlineRule.act();
        }
      }
      case Input.RequestArrived arrived -> receive(arrived);
      case Input.LastWordsHeard heard ->
          reply(heard.exchange(), stopped ? isStopping() : takeOverRule.told(heard.token()));
      case Input.ResponseArrived arrived -> take(arrived);
      case Input.Stored stored -> {
        node.record.stored(stored.state(), node.now());
        recordIsWritten();
      }
      case Input.StoreFailed failed -> {
        node.record.failed(failed.state(), failed.cause(), node.now());
        if (deadlineRule.storeFailed()) {
          recordCannotBeWritten();
        }
      }
      case Input.HandOverRequested wish -> handOverRule.requested(wish);
      case Input.MembersChangeRequested wish -> membersRule.requested(wish);
      case Input.InitRequested wish -> foundingRule.initRequested(wish);
      case Input.WorkStopped(long term) -> handOverRule.workStopped(term);
      case Input.TableWritten written -> handOverRule.tableWritten(written);
      case Input.LeaseSeenOver(long term) -> deadlineRule.leaseSeenOver(term);
      case Input.LeaseCapWanted(long millis) -> leaseCapRule.wanted(millis);
      case Input.WorkElsewhereExpected _ -> {
        node.pace.neverShorten(node.now());
        node.slowDown();
      }
      case Input.WorkLeaseWanted(long nanos) -> node.wantWorkLease(nanos);
      case Input.StartedCold _ -> leaseRule.startedCold();
      case Input.Pause _ -> node.pause();
      case Input.Resume _ -> node.resume();
      case Input.Stop _ -> stop();
    }
  }

  private void receive(Input.RequestArrived arrived) {
    PeerRequest request = arrived.request();
    configurationRule.heard(request.sender(), request instanceof HeartbeatRequest);
    rivalRule.heard(request.sender(), request instanceof HeartbeatRequest);
    Optional<Refusal> refusal = stopped ? Optional.of(isStopping()) : admission.refuse(request);
    if (refusal.isEmpty()) {
      heard(request);
      standAsideRule.told(request.sender().nodeId(), request.recipient());
      refusal = forgottenTermRule.catchUp(request);
    }
    if (refusal.isPresent()) {
      reply(arrived, refusal.get());
    } else {
      answer(arrived);
    }
  }

  /** Who leads has its term on disk; who stands may not, yet (rule T2). */
  private void heard(PeerRequest request) {
    heard(request.sender().nodeId(), request instanceof HeartbeatRequest ? request.term() : 0);
  }

  private void answer(Input.RequestArrived arrived) {
    switch (arrived.request()) {
      case HeartbeatRequest heartbeat -> hear(arrived, heartbeat);
      case TimeoutNowRequest word -> reply(arrived, takeOverRule.told(word.token()));
      case TableRequest part -> reply(arrived, inheritedTable.take(part));
      case VoteRequest request when request.preVote() ->
          reply(arrived, voteRequestRule.answerPreVote(request));
      case VoteRequest request -> vote(arrived, request);
    }
  }

  /**
   * What the follower is about to rest on is durable first: the term, and how long it may be bound
   * (rules M1, D3). Until then the heartbeat waits, and is handled again.
   */
  private void hear(Input.RequestArrived arrived, HeartbeatRequest heartbeat) {
    greetingRule.greet();
    if (!termRule.judge(heartbeat)) {
      reply(arrived, heartbeatRule.refuse());
      return;
    }
    long promiseNanos = heartbeatRule.promiseNanos(heartbeat);
    node.record.raisePromiseCap(promiseNanos);
    if (node.record.isAvailable() && !node.record.coversPromise(promiseNanos)
        || node.record.isBeingWritten()) {
      waitingHeartbeats.add(arrived);
    } else {
      reply(arrived, heartbeatRule.hear(heartbeat));
    }
  }

  /** Decided once; a grant is told when it is on disk, and not if it cannot be (rules T1, T5). */
  private void vote(Input.RequestArrived arrived, VoteRequest request) {
    if (voteRequestRule.grants(request)) {
      node.outbox.holdVote(arrived.exchange(), node.record.latest());
      sendWhatIsDurable();
    } else {
      reply(arrived, voteRequestRule.denial());
    }
  }

  private void recordIsWritten() {
    sendWhatIsDurable();
    if (node.record.isDurable()) {
      winningRule.ownRecordIsDurable();
      takeInHeartbeats();
    }
  }

  private void sendWhatIsDurable() {
    if (node.outbox.releaseVotes(node.record.durable(), voteRequestRule.denial())) {
      voteRequestRule.isTold();
    }
  }

  private void recordCannotBeWritten() {
    node.outbox.denyHeldVotes(voteRequestRule.denial(), VoteReason.STORE_FAILED);
    takeInHeartbeats();
  }

  private void takeInHeartbeats() {
    List<Input.RequestArrived> waiting = waitingHeartbeats;
    waitingHeartbeats = new ArrayList<>();
    waiting.forEach(this::answer);
  }

  private void take(Input.ResponseArrived arrived) {
    int peer = arrived.peer();
    PeerResponse response = arrived.response();
    switch (response) {
      case Refusal refusal -> standAsideRule.refused(refusal);
      case VoteResponse vote
          when arrived.request() instanceof VoteRequest request
              && admission.admits(peer, vote, vote.term()) -> {
        isAnswered(peer, vote.term());
        winningRule.answered(peer, request, vote);
      }
      case HeartbeatResponse heartbeat
          when arrived.request() instanceof HeartbeatRequest request
              && admission.admits(peer, heartbeat, heartbeat.term()) -> {
        isAnswered(peer, heartbeat.term());
        leaseRule.answered(peer, request, heartbeat);
      }
      case TimeoutNowResponse word
          when arrived.request() instanceof TimeoutNowRequest request
              && admission.admits(peer, word, word.term()) -> {
        isAnswered(peer, word.term());
        handOverRule.answered(request, word);
      }
      case TableResponse table
          when arrived.request() instanceof TableRequest request
              && admission.admits(peer, table, table.term()) -> {
        isAnswered(peer, table.term());
        handOverRule.answered(request, table);
      }
      case VoteResponse _, HeartbeatResponse _, TimeoutNowResponse _, TableResponse _ -> {}
    }
    // Last: a later term that it tells ends this node's ballot in order.
    configurationRule.heard(response.sender(), false);
    rivalRule.heard(response.sender(), false);
    foundingRule.answered(peer, response);
  }

  private void isAnswered(int peer, long durableTerm) {
    node.acquaintances.know(peer);
    heard(peer, durableTerm);
  }

  private void heard(int peer, long durableTerm) {
    node.contacts.heard(peer, node.now());
    node.terms.heard(peer, durableTerm);
  }

  private void stop() {
    stopped = true;
    node.standAside(LossReason.STOPPED);
    handOverRule.giveUp(String.format(Locale.ROOT, "node %d is stopping", node.self.nodeId()));
    node.outbox.denyHeldVotes(voteRequestRule.denial(), VoteReason.STOPPING);
    waitingHeartbeats.forEach(waiting -> reply(waiting, isStopping()));
    waitingHeartbeats.clear();
  }

  private Refusal isStopping() {
    return new Refusal(
        node.answering(),
        Refusal.Reason.UNAVAILABLE,
        String.format(Locale.ROOT, "node %d is stopping", node.self.nodeId()));
  }

  private void reply(Input.RequestArrived arrived, PeerResponse response) {
    reply(arrived.exchange(), response);
  }

  private void reply(long exchange, PeerResponse response) {
    node.outbox.add(new Effect.Reply(exchange, response));
  }

  private List<Effect> finishStep() {
    leaseRule.goOn();
    rivalRule.goOn();
    foundingRule.goOn();
    handOverRule.leaderMayBeKnown();
    inheritedTable.leaderMayBeKnown();
    membersRule.goOn();
    leaseCapRule.goOn();
    heirsRule.goOn();
    if (!stopped) {
      lowerPromiseCap();
      // A4: a stall during a write must not end a lease that would have outlasted it.
      node.record.waitAtLeast(node.leading() == null ? 0 : node.workLeaseNanos());
      node.record.startWrite(node.now(), node.leading() != null).ifPresent(node.outbox::addFirst);
      scheduleWakeUp();
    }
    return node.outbox.take();
  }

  /**
   * D8: what is on record is shortened when nothing that long was promised for a while; never below
   * what this node itself asks for, which it may do at any time (rule D3).
   */
  private void lowerPromiseCap() {
    long longest = node.promiseCap.longestOfAMinute(node.now());
    long needed = Math.max(longest, node.timings.askedNanos());
    if (longest > 0
        && waitingHeartbeats.isEmpty()
        && node.promise.leftNanos(node.now()) <= needed) {
      node.record.lowerPromiseCap(needed);
    }
  }

  private void scheduleWakeUp() {
    long next = Math.min(deadlineRule.nextNanos(), foundingRule.nextNanos());
    if (next != wakeUpAtNanos) {
      wakeUpAtNanos = next;
      node.outbox.add(new Effect.ScheduleWakeUp(next));
    }
  }
}
