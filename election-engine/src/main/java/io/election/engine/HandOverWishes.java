package io.election.engine;

import io.election.api.HandOverResult;
import io.election.api.HandOverResult.HandedOver;
import io.election.api.HandOverResult.NotHandedOver;
import io.election.api.LossReason;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.Predicate;

/** The requests that wait for the hand-over under way. Each is answered once (rules H3, R2). */
final class HandOverWishes {

  private final NodeState node;
  private final List<Input.HandOverRequested> open = new ArrayList<>();

  HandOverWishes(NodeState node) {
    this.node = node;
  }

  void add(Input.HandOverRequested wish) {
    open.add(wish);
  }

  /** Whether somebody is content with another leader than the target. */
  boolean anyWillDo() {
    return open.stream().anyMatch(wish -> wish.target() == null && wish.wantsSuccessor());
  }

  /** Whether the node is about to stop. */
  boolean includeStop() {
    return open.stream().anyMatch(wish -> wish.reason() == LossReason.STOPPED);
  }

  /** A later request names this member, so those that named another one have failed. */
  void supersedeBy(int target) {
    answer(
        wish -> wish.target() != null && wish.target() != target,
        new NotHandedOver("another hand-over was requested"));
  }

  void answerThatItLeads(int leader) {
    if (leader != node.self.nodeId()) {
      answer(
          wish -> wish.target() == null || wish.target() == leader,
          new HandedOver(leader, node.record.term()));
    }
    answerAll(new NotHandedOver(String.format(Locale.ROOT, "node %d was elected", leader)));
  }

  void answerAll(HandOverResult result) {
    answer(wish -> true, result);
  }

  private void answer(Predicate<Input.HandOverRequested> which, HandOverResult result) {
    open.stream().filter(which).forEach(wish -> reply(wish, result));
    open.removeIf(which);
  }

  /** Answers one request, whether it has waited or not. */
  void reply(Input.HandOverRequested wish, HandOverResult result) {
    node.outbox.add(new Effect.HandOverEnded(wish.request(), result));
  }
}
