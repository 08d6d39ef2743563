package io.election.engine;

import io.election.api.HandOverResult;
import io.election.api.HandOverResult.HandedOver;
import io.election.api.HandOverResult.NotHandedOver;
import io.election.api.HandOverResult.NotLeading;
import io.election.api.HandOverResult.UnknownMember;
import io.election.api.transport.TableRequest;
import io.election.api.transport.TableResponse;
import io.election.api.transport.TimeoutNowRequest;
import io.election.api.transport.TimeoutNowResponse;
import io.election.api.transport.TransferToken;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Hands leadership over (dissertation §3.10, rules H1 to H3). */
final class HandOverRule {

  private final NodeState node;
  private final TermRule termRule;
  private final ShippingRule shippingRule;

  /** The wish whose outcome is still open, whatever became of this node's role meanwhile. */
  private @Nullable HandOver handOver;

  /** Whether this node goes on leading for now, as if nobody had wished anything. */
  private boolean isPreparing;

  /** What the target is told until it answers. */
  private @Nullable TimeoutNowRequest word;

  private long wordIntervalNanos;
  private long nextWordAtNanos;

  HandOverRule(NodeState node, TermRule termRule) {
    this.node = node;
    this.termRule = termRule;
    this.shippingRule = new ShippingRule(node);
  }

  /** A wish that cannot be met changes nothing. */
  void requested(Input.HandOverRequested wish) {
    Integer wanted = wish.target();
    LeaderState leader = node.leading();
    if (wanted != null && node.membership().member(wanted) == null) {
      refuse(wish, new UnknownMember(wanted));
    } else if (leader == null || !node.holdsLease() || handOver != null && !isPreparing) {
      refuse(wish, new NotLeading());
    } else if (wanted != null && wanted == node.self.nodeId()) {
      refuse(wish, new NotHandedOver(String.format(Locale.ROOT, "node %d leads already", wanted)));
    } else {
      Successors successors = leader.successors();
      Optional<String> refusal =
          wanted == null ? Optional.empty() : successors.refusal(wanted, node.now());
      Optional<Integer> target = wanted == null ? successors.best(node.now()) : Optional.of(wanted);
      if (refusal.isPresent()) {
        refuse(wish, new NotHandedOver(goesOn(refusal.get())));
      } else if (target.isEmpty()) {
        refuse(wish, new NotHandedOver(goesOn("no other node could lead now")));
      } else {
        prepare(wish, leader, target.get());
      }
    }
  }

  private String goesOn(String reason) {
    return reason + String.format(Locale.ROOT, "; node %d goes on leading", node.self.nodeId());
  }

  private void refuse(Input.HandOverRequested wish, HandOverResult result) {
    node.outbox.add(new Effect.HandOverEnded(wish.request(), result));
  }

  /**
   * While this node goes on leading, the heir learns what it has to know. That may take as long as
   * the holders of names would have to wait for an heir that knows nothing (rule N17). Where there
   * are none it takes no time.
   */
  private void prepare(Input.HandOverRequested wish, LeaderState leader, int target) {
    giveUp("somebody wants another hand-over");
    long capMillis = node.membership().configuration().leaseCapMillis();
    long untilNanos = node.now() + capMillis * 1_000_000;
    handOver =
        new HandOver(
            wish.request(),
            node.record.term(),
            target,
            wish.target() == null,
            wish.reason(),
            untilNanos,
            untilNanos);
    isPreparing = true;
    node.slowDown();
    shippingRule.begin(target, leader.intervalNanos());
    beginIfPrepared();
  }

  private void beginIfPrepared() {
    if (isPreparing
        && handOver != null
        && node.role() instanceof LeaderState leader
        && (shippingRule.isAbreast() || node.now() >= handOver.untilNanos())) {
      Optional<String> refusal = leader.successors().refusal(handOver.target(), node.now());
      if (refusal.isPresent() && !handOver.anyWillDo()) {
        giveUp(goesOn(refusal.get()));
        return;
      }
      isPreparing = false;
      // Work is told that it has half a lease to stop, and a tuned one may be longer than a
      // timeout.
      long longest =
          Math.max(
              node.timings.timeoutMaxNanos(),
              node.pace.lengthNanos(node.self.nodeId(), node.now()));
      handOver = handOver.within(node.now() + longest / 2, node.now() + longest);
      node.release(leader, handOver.target(), handOver.reason());
    }
  }

  /** Nobody acts as the leader of this term any more: the lease may go (rule H1). */
  void workStopped(long term) {
    if (node.role() instanceof HandingOverState && node.record.term() == term) {
      shippingRule.workStopped();
      dropLeaseIfNothingIsLeft();
    }
  }

  /** The heir is to know this too (rule N17). */
  void tableWritten(Input.TableWritten written) {
    shippingRule.written(written);
    beginIfPrepared();
  }

  void answered(TableRequest request, TableResponse response) {
    if (request.term() == node.record.term()) {
      shippingRule.answered(request, response);
      beginIfPrepared();
      dropLeaseIfNothingIsLeft();
    }
  }

  private void dropLeaseIfNothingIsLeft() {
    if (handOver != null
        && shippingRule.isDone()
        && node.role() instanceof HandingOverState handingOver) {
      dropLease(handOver, handingOver.leader());
    }
  }

  private void dropLease(HandOver begun, LeaderState leader) {
    Successors successors = leader.successors();
    Optional<String> refusal = successors.refusal(begun.target(), node.now());
    // The work took its time to stop: the target may have been paused or lost meanwhile (rule H2).
    Optional<Integer> another = begun.anyWillDo() ? successors.best(node.now()) : Optional.empty();
    Optional<Integer> target = refusal.isEmpty() ? Optional.of(begun.target()) : another;
    node.dropLease(begun.reason());
    if (target.isPresent()) {
      // If the target fails, the followers let the leader that they lost come back first (rule P3).
      node.timer.expireAt(node.now() + node.timings.askedNanos());
      // While their promises run, nobody else stands: a word that is lost is told again in time.
      wordIntervalNanos = leader.intervalNanos();
      handOver = begun.to(target.get());
      tellToStand(target.get(), leader.token());
    } else {
      askAtOnce(refusal.orElseThrow());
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
    if (isPreparing) {
      shippingRule.act();
      beginIfPrepared();
    } else if (node.role() instanceof HandingOverState handingOver) {
      shippingRule.act();
      if (shippingRule.isDone() || node.now() >= handOver.workUntilNanos()) {
        dropLease(handOver, handingOver.leader());
        // A tuned lease may outlast a stall that has used up the target's time, too.
        if (handOver != null && node.now() >= handOver.untilNanos()) {
          giveUp("this node stood still for too long");
        }
      }
    } else if (node.now() >= handOver.untilNanos()) {
      giveUp(String.format(Locale.ROOT, "node %d was not elected in time", handOver.target()));
    } else if (isTelling() && node.now() >= nextWordAtNanos) {
      tellToStand(handOver.target(), Objects.requireNonNull(word).token());
    }
  }

  long nextNanos() {
    if (handOver == null) {
      return Long.MAX_VALUE;
    }
    if (isPreparing || node.role() instanceof HandingOverState) {
      return Math.min(handOver.workUntilNanos(), shippingRule.nextNanos());
    }
    return isTelling() ? Math.min(nextWordAtNanos, handOver.untilNanos()) : handOver.untilNanos();
  }

  /** The target stands, or will not: then this node is the first to ask. */
  void answered(TimeoutNowRequest request, TimeoutNowResponse response) {
    if (handOver == null || word == null || !isTelling() || word.round() != request.round()) {
      return;
    }
    if (termRule.isLater(response.term())) {
      termRule.moveTo(response.term(), handOver.target());
    } else if (response.accepted()) {
      word = null;
    } else {
      askAtOnce(String.format(Locale.ROOT, "node %d would not stand", handOver.target()));
    }
  }

  /** A leader is known: it is the one that was wanted, or it is not. */
  void leaderMayBeKnown() {
    Integer leader = node.role().leaderId();
    if (isPreparing && handOver != null) {
      if (!(node.role() instanceof LeaderState)) {
        end(handOver, new NotLeading());
      }
      return;
    }
    if (handOver == null || leader == null) {
      return;
    }
    if (leader == handOver.target() || handOver.anyWillDo() && leader != node.self.nodeId()) {
      end(handOver, new HandedOver(leader, node.record.term()));
    } else {
      giveUp(String.format(Locale.ROOT, "node %d was elected", leader));
    }
  }

  /** Whoever waits for the outcome is told that there is none. */
  void giveUp(String reason) {
    if (handOver != null) {
      end(handOver, new NotHandedOver(reason));
    }
  }

  private void end(HandOver ended, HandOverResult result) {
    isPreparing = false;
    handOver = null;
    word = null;
    node.outbox.add(new Effect.HandOverEnded(ended.request(), result));
  }
}
