package io.election.tasks;

import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentLinkedQueue;

/**
 * The end of one transaction, which all its holds share. It ends them all before its thread waits
 * for their releases (rule O7). Safe for use by any thread.
 */
public final class TransactionEnd extends CompletableFuture<Void> {
  private final Queue<NameHold> holds = new ConcurrentLinkedQueue<>();

  private TransactionEnd() {}

  /** Follows a stage that completes or fails when the transaction has ended. */
  @SuppressWarnings("FutureReturnValueIgnored") // The action does not fail.
  public static TransactionEnd after(CompletionStage<Void> transaction) {
    TransactionEnd end = new TransactionEnd();
    transaction.whenComplete(
        (committed, failure) -> {
          end.complete(null);
          DirectCall.awaitReleases(end.holds);
        });
    return end;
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
