package io.election.tasks.internal.calls;

import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * The end of a transaction for some of its holds. The transaction's thread waits for their releases
 * only after this end and all its siblings have come (rule O7). Safe for use by any thread.
 */
public final class TransactionEnd extends CompletableFuture<Void> {
  // Siblings share both.
  private final Queue<NameHold> holds;
  private final AtomicInteger pendingEnds;

  private TransactionEnd(Queue<NameHold> holds, AtomicInteger pendingEnds) {
    this.holds = holds;
    this.pendingEnds = pendingEnds;
  }

  /** Follows a stage that completes or fails when the transaction has ended. */
  public static TransactionEnd after(CompletionStage<Void> transaction) {
    return new TransactionEnd(new ConcurrentLinkedQueue<>(), new AtomicInteger())
        .follow(transaction);
  }

  /** Follows another such stage of the same transaction, which may come earlier or later. */
  public TransactionEnd siblingAfter(CompletionStage<Void> transaction) {
    return new TransactionEnd(holds, pendingEnds).follow(transaction);
  }

  @SuppressWarnings("FutureReturnValueIgnored") // The action does not fail.
  private TransactionEnd follow(CompletionStage<Void> transaction) {
    pendingEnds.incrementAndGet();
    transaction.whenComplete(
        (committed, failure) -> {
          complete(null);
          if (pendingEnds.decrementAndGet() == 0) {
            DirectCall.awaitReleases(holds);
          }
        });
    return this;
  }

  /**
   * Keeps a hold until a transaction has ended.
   *
   * @param ending ends the transaction's part in the hold, and does not block
   */
  @SuppressWarnings("FutureReturnValueIgnored") // The action does not fail.
  static void keep(CompletionStage<Void> transaction, NameHold hold, Runnable ending) {
    TransactionEnd end = transaction instanceof TransactionEnd shared ? shared : after(transaction);
    end.holds.add(hold);
    end.thenRun(ending);
  }
}
