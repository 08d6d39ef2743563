package io.election.engine.driver;

import io.election.api.ElectionControl;
import io.election.api.HandOverResult;
import io.election.api.HandOverResult.NotHandedOver;
import io.election.api.LossReason;
import io.election.api.MembersChange;
import io.election.api.MembersControl;
import io.election.api.MembersResult;
import io.election.engine.Effect;
import io.election.engine.Input;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Puts people's wishes into the inbox and brings back what came of them. Safe for use by any
 * thread.
 */
public final class LoopControl implements ElectionControl, MembersControl {

  private final Consumer<Input> inbox;
  private final long longestTtlMillis;
  private final Supplier<CompletableFuture<HandOverResult>> futures;
  private final OpenQuestions<HandOverResult> wishes;
  private final OpenQuestions<MembersResult> changes;

  /**
   * @param elsewhere runs what hangs on a result, which must not hold up the election
   */
  LoopControl(
      Consumer<Input> inbox,
      long longestTtlMillis,
      Supplier<CompletableFuture<HandOverResult>> futures,
      Executor elsewhere) {
    this.inbox = inbox;
    this.longestTtlMillis = longestTtlMillis;
    this.futures = futures;
    this.wishes =
        new OpenQuestions<>(
            () -> new NotHandedOver("this node has stopped or is overloaded"), elsewhere);
    this.changes = new OpenQuestions<>(MembersResult.NotLeading::new, elsewhere);
  }

  @Override
  public CompletionStage<HandOverResult> transfer(int memberId) {
    return handOver(memberId, LossReason.TRANSFERRED, true);
  }

  @Override
  public CompletionStage<HandOverResult> transfer() {
    return handOver(null, LossReason.TRANSFERRED, true);
  }

  @Override
  public CompletionStage<HandOverResult> resign() {
    return handOver(null, LossReason.RESIGNED, true);
  }

  /**
   * Drains and hands leadership over, if this node has it, before the node is stopped, and takes
   * none any more (rule H4). It drains also if no other node could lead.
   *
   * @return completes with what came of it: within about the longest election timeout after the
   *     drain, and where clients lead names, within about their longest lease more
   */
  public CompletionStage<HandOverResult> handOverBeforeStop() {
    pause();
    return handOver(null, LossReason.STOPPED, true);
  }

  /** The same as {@link #handOverBeforeStop}, but no other node is told to take over. */
  public CompletionStage<HandOverResult> drainBeforeStop() {
    pause();
    return handOver(null, LossReason.STOPPED, false);
  }

  private CompletionStage<HandOverResult> handOver(
      @Nullable Integer target, LossReason reason, boolean wantsSuccessor) {
    CompletableFuture<HandOverResult> result = futures.get();
    wishes.ask(
        wish -> inbox.accept(new Input.HandOverRequested(wish, target, reason, wantsSuccessor)),
        result::complete);
    return result;
  }

  @Override
  public CompletionStage<MembersResult> change(MembersChange change) {
    CompletableFuture<MembersResult> result = new CompletableFuture<>();
    changes.ask(
        wish -> inbox.accept(new Input.MembersChangeRequested(wish, change)), result::complete);
    return result.minimalCompletionStage();
  }

  @Override
  public CompletionStage<MembersResult> init() {
    CompletableFuture<MembersResult> result = new CompletableFuture<>();
    changes.ask(
        wish -> inbox.accept(new Input.InitRequested(wish, longestTtlMillis)), result::complete);
    return result.minimalCompletionStage();
  }

  @Override
  public void pause() {
    inbox.accept(new Input.Pause());
  }

  @Override
  public void resume() {
    inbox.accept(new Input.Resume());
  }

  void ended(Effect.HandOverEnded handOver) {
    wishes.answer(handOver.request(), handOver.result());
  }

  void ended(Effect.MembersChangeEnded change) {
    changes.answer(change.request(), change.result());
  }

  /** Nobody waits any longer. */
  void close() {
    changes.close();
    wishes.close();
  }
}
