package io.election.engine;

import io.election.api.HandOverResult.NotHandedOver;
import io.election.api.HandOverResult.NotLeading;
import io.election.api.HandOverResult.UnknownMember;
import io.election.api.LossReason;
import io.election.api.Member;
import io.election.api.transport.TableRequest;
import io.election.api.transport.TableResponse;
import io.election.api.transport.TimeoutNowRequest;
import io.election.api.transport.TimeoutNowResponse;
import io.election.api.transport.TransferToken;
import io.election.engine.HandOver.Phase;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Drains a leader and hands leadership over (dissertation §3.10, rules H1 to H3, R2 to R4). */
final class HandOverRule {

  private static final String NO_SUCCESSOR = "no other node could lead now";

  private final NodeState node;
  private final TermRule termRule;
  private final ShippingRule shippingRule;
  private final HandOverWishes wishes;

  /** The one whose outcome is still open, whatever became of this node's role meanwhile. */
  private @Nullable HandOver handOver;

  /** What the target is told until it answers. */
  private @Nullable TimeoutNowRequest word;

  private long wordIntervalNanos;
  private long nextWordAtNanos;

  /** When the target has had its time, which counts from the end of the drain (rule H3). */
  private long untilNanos;

  HandOverRule(NodeState node, TermRule termRule) {
    this.node = node;
    this.termRule = termRule;
    this.shippingRule = new ShippingRule(node);
    this.wishes = new HandOverWishes(node);
  }

  /** A wish that cannot be met changes nothing. */
  void requested(Input.HandOverRequested wish) {
    if (wish.reason() == LossReason.STOPPED
        && node.role() instanceof LeaderState elected
        && !elected.isAnnounced()) {
      // Its first lease would start work that nobody waits for any more.
      node.stepDown(LossReason.STOPPED);
    }
    Integer wanted = wish.target();
    LeaderState leader = node.holdsLease() ? node.leading() : null;
    String refusal = leader == null || wanted == null ? null : refusal(leader, wanted);
    if (wanted != null && node.membership().member(wanted) == null) {
      wishes.reply(wish, new UnknownMember(wanted));
    } else if (refusal != null) {
      wishes.reply(wish, new NotHandedOver(refusal));
    } else if (handOver != null && handOver.phase() != Phase.SERVING) {
      join(wish, handOver, leader);
    } else if (leader == null || handOver != null) {
      wishes.reply(wish, new NotLeading());
    } else {
      begin(wish, leader);
    }
  }

  private @Nullable String refusal(LeaderState leader, int wanted) {
    if (wanted == node.self.nodeId()) {
      return String.format(
          Locale.ROOT,
          handOver == null ? "node %d leads already" : "node %d is handing over",
          wanted);
    }
    return refusalByKind(wanted)
        .or(() -> leader.successors().refusal(wanted, node.now()))
        .map(reason -> handOver == null ? goesOn(reason) : reason)
        .orElse(null);
  }

  private Optional<String> refusalByKind(int wanted) {
    Member member = node.membership().member(wanted);
    if (member == null || member.kind() == Member.Kind.VOTER) {
      return Optional.empty();
    }
    return Optional.of(
        String.format(
            Locale.ROOT,
            member.becomes() == Member.Kind.VOTER
                ? "node %d is a %s until it has caught up"
                : "node %d is a %s, and cannot lead until it is promoted",
            wanted,
            member.kind().name().toLowerCase(Locale.ROOT)));
  }

  private String goesOn(String reason) {
    return reason + String.format(Locale.ROOT, "; node %d goes on leading", node.self.nodeId());
  }

  /** R2: no deadline moves. The latest target that was named counts until the drain is over. */
  private void join(Input.HandOverRequested wish, HandOver begun, @Nullable LeaderState leader) {
    wishes.add(wish);
    Integer wanted = wish.target();
    boolean mayChoose = begun.phase() == Phase.PREPARING || begun.phase() == Phase.DRAINING;
    if (wanted != null && !wanted.equals(begun.target()) && leader != null && mayChoose) {
      wishes.supersedeBy(wanted);
      handOver = begun.to(wanted);
      shippingRule.begin(wanted, leader.intervalNanos(), false);
    }
  }

  /**
   * While this node goes on leading, the heir learns what it has to know. That may take as long as
   * the holders of names would have to wait for an heir that knows nothing (rule N17). Where there
   * are none it takes no time.
   */
  private void begin(Input.HandOverRequested wish, LeaderState leader) {
    Integer target = wish.target();
    if (target == null && wish.wantsSuccessor()) {
      target = leader.successors().best(node.now()).orElse(null);
    }
    if (target == null && wish.reason() != LossReason.STOPPED) {
      wishes.reply(wish, new NotHandedOver(goesOn(NO_SUCCESSOR)));
      return;
    }
    long drainNanos = node.timings.drainTimeout().toNanos();
    long capNanos = node.membership().configuration().leaseCapMillis() * 1_000_000;
    wishes.add(wish);
    handOver =
        new HandOver(
            Phase.PREPARING, target, wish.reason(), node.now() + drainNanos, node.now() + capNanos);
    node.slowDown();
    shippingRule.begin(target, leader.intervalNanos(), false);
    drainIfPrepared();
  }

  private void drainIfPrepared() {
    if (handOver != null
        && handOver.phase() == Phase.PREPARING
        && node.role() instanceof LeaderState leader
        && (shippingRule.isAbreast() || node.now() >= handOver.phaseUntilNanos())) {
      if (!wishes.anyWillDo() && !wishes.includeStop() && successor(handOver, leader) == null) {
        giveUp(goesOn(whyNot(handOver, leader)));
        return;
      }
      long drainUntilNanos = Math.max(handOver.drainUntilNanos(), shownUntilNanos(leader));
      handOver = handOver.in(Phase.DRAINING, drainUntilNanos);
      node.release(leader, handOver.target(), handOver.reason());
    }
  }

  /** R3: whatever the timeout, work may rely on the lease that it was shown, by its own clock. */
  private long shownUntilNanos(LeaderState leader) {
    long leftNanos = leader.lease().latestUntilNanos() - node.now();
    return node.now() + (long) (leftNanos / (1 - node.timings.maxClockDrift()));
  }

  /** When the present drain ends at the latest; null if this node does not drain. */
  @Nullable Long drainUntilNanos() {
    return handOver != null && handOver.phase() == Phase.DRAINING
        ? handOver.phaseUntilNanos()
        : null;
  }

  /** Nobody acts as the leader of this term any more: the lease may go (rule H1). */
  void workStopped(long term) {
    if (handOver != null
        && handOver.phase() == Phase.DRAINING
        && node.role() instanceof HandingOverState handingOver
        && node.record.term() == term) {
      endDrain(handOver, handingOver.leader());
    }
  }

  /** The work took its time: the target may have been paused or lost meanwhile (rule H2). */
  private void endDrain(HandOver drained, LeaderState leader) {
    long longest = longestNanos();
    untilNanos = node.now() + longest;
    Integer target = successor(drained, leader);
    if (target != null) {
      handOver = drained.to(target).in(Phase.FINISHING, node.now() + longest / 2);
      shippingRule.workStopped(target, leader.intervalNanos());
      dropLeaseIfNothingIsLeft();
    } else if (wishes.includeStop() && node.membership().configuration().leaseCapMillis() > 0) {
      wishes.answerAll(new NotHandedOver(whyNot(drained, leader)));
      shippingRule.begin(null, 0, true);
      handOver = drained.in(Phase.SERVING, Math.max(drained.drainUntilNanos(), untilNanos));
    } else {
      dropLease(drained, leader);
    }
  }

  /** A tuned lease may be longer than a timeout. */
  private long longestNanos() {
    return Math.max(
        node.timings.timeoutMaxNanos(), node.pace.lengthNanos(node.self.nodeId(), node.now()));
  }

  /** The target if it can lead, else the best member if any will do; null if there is none. */
  private @Nullable Integer successor(HandOver begun, LeaderState leader) {
    Integer target = begun.target();
    if (target != null && leader.successors().refusal(target, node.now()).isEmpty()) {
      return target;
    }
    return wishes.anyWillDo() ? leader.successors().best(node.now()).orElse(null) : null;
  }

  private String whyNot(HandOver begun, LeaderState leader) {
    return Optional.ofNullable(begun.target())
        .flatMap(target -> leader.successors().refusal(target, node.now()))
        .orElse(NO_SUCCESSOR);
  }

  /** The heir is to know this too (rule N17). */
  void tableWritten(Input.TableWritten written) {
    shippingRule.written(written);
    drainIfPrepared();
  }

  void answered(TableRequest request, TableResponse response) {
    if (request.term() == node.record.term()) {
      shippingRule.answered(request, response);
      drainIfPrepared();
      dropLeaseIfNothingIsLeft();
    }
  }

  private void dropLeaseIfNothingIsLeft() {
    if (handOver != null
        && handOver.phase() == Phase.FINISHING
        && shippingRule.isDone()
        && node.role() instanceof HandingOverState handingOver) {
      dropLease(handOver, handingOver.leader());
    }
  }

  private void dropLease(HandOver begun, LeaderState leader) {
    Integer target = successor(begun, leader);
    node.dropLease(begun.reason());
    if (target != null) {
      // If the target fails, the followers let the leader that they lost come back (rule P3).
      node.timer.expireAt(node.now() + node.timings.askedNanos());
      // While their promises run, nobody else stands: a word that is lost is told again in time.
      wordIntervalNanos = leader.intervalNanos();
      handOver = begun.to(target).in(Phase.AWAITING, untilNanos);
      tellToStand(target, leader.token());
    } else {
      askAtOnce(whyNot(begun, leader));
    }
  }

  private void tellToStand(int target, TransferToken token) {
    word = new TimeoutNowRequest(node.asking(), token.term(), node.nextRound(), token.number());
    nextWordAtNanos = node.now() + wordIntervalNanos;
    node.send(target, word);
  }

  /** The followers let the leader that they lost come back (rule P3), so no timeout is lost. */
  private void askAtOnce(String reason) {
    node.timer.expireAt(node.now());
    giveUp(reason);
  }

  /** Nobody is told in a later term than the one that ends (rule H3). */
  private boolean isTelling() {
    return word != null && word.term() == node.record.term();
  }

  /** Who asks for votes itself has given the target up. */
  void standsItself() {
    word = null;
  }

  /** What time brings about: work that does not stop is left behind, and so is a target. */
  void act() {
    if (handOver == null) {
      return;
    }
    if (handOver.phase() == Phase.PREPARING) {
      shippingRule.act();
      drainIfPrepared();
    } else if (node.role() instanceof HandingOverState handingOver) {
      shippingRule.act();
      actWithLease(handOver, handingOver.leader());
    } else if (node.now() >= handOver.phaseUntilNanos()) {
      giveUp(String.format(Locale.ROOT, "node %d was not elected in time", handOver.target()));
    } else if (isTelling() && node.now() >= nextWordAtNanos) {
      tellToStand(targetOf(handOver), Objects.requireNonNull(word).token());
    }
  }

  private void actWithLease(HandOver begun, LeaderState leader) {
    if (node.now() < begun.phaseUntilNanos()) {
      dropLeaseIfNothingIsLeft();
    } else if (begun.phase() == Phase.DRAINING) {
      endDrain(begun, leader);
    } else if (begun.phase() == Phase.SERVING) {
      node.stepDown(begun.reason());
    } else {
      dropLease(begun, leader);
      // A tuned lease may outlast a stall that has used up the target's time, too.
      if (node.now() >= untilNanos) {
        giveUp("this node was suspended for too long");
      }
    }
  }

  private static int targetOf(HandOver begun) {
    return Objects.requireNonNull(begun.target());
  }

  long nextNanos() {
    if (handOver == null) {
      return Long.MAX_VALUE;
    }
    long phaseUntilNanos = handOver.phaseUntilNanos();
    if (handOver.phase() != Phase.AWAITING) {
      return Math.min(phaseUntilNanos, shippingRule.nextNanos());
    }
    return isTelling() ? Math.min(nextWordAtNanos, phaseUntilNanos) : phaseUntilNanos;
  }

  /** The target stands, or will not: then this node is the first to ask. */
  void answered(TimeoutNowRequest request, TimeoutNowResponse response) {
    if (handOver == null || word == null || !isTelling() || word.round() != request.round()) {
      return;
    }
    if (termRule.isLater(response.term())) {
      termRule.moveTo(response.term(), targetOf(handOver));
    } else if (response.accepted()) {
      word = null;
    } else {
      askAtOnce(String.format(Locale.ROOT, "node %d would not stand", handOver.target()));
    }
  }

  /** The lease may have been lost (rule R4), or a leader may be known. */
  void leaderMayBeKnown() {
    if (handOver == null || node.role() instanceof HandingOverState) {
      return;
    }
    Phase phase = handOver.phase();
    Integer leader = node.role().leaderId();
    if (phase == Phase.PREPARING || phase == Phase.SERVING) {
      if (!(node.role() instanceof LeaderState)) {
        wishes.answerAll(new NotLeading());
        end();
      }
    } else if (leader != null) {
      wishes.answerThatItLeads(leader);
      end();
    } else if (phase != Phase.AWAITING) {
      // A node that stops must not linger with its work while the others elect.
      giveUp(
          String.format(
              Locale.ROOT, "node %d lost its lease before it could hand over", node.self.nodeId()));
    }
  }

  /** Whoever waits for the outcome is told that there is none. */
  void giveUp(String reason) {
    wishes.answerAll(new NotHandedOver(reason));
    end();
  }

  private void end() {
    handOver = null;
    word = null;
  }
}
