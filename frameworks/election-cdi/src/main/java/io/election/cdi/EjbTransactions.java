package io.election.cdi;

import jakarta.transaction.RollbackException;
import jakarta.transaction.Status;
import jakarta.transaction.Synchronization;
import jakarta.transaction.TransactionSynchronizationRegistry;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * Makes a hand-over wait for a commit. An EJB's transaction begins before all interceptors, and
 * commits after them. Loaded only where the server has transactions.
 */
final class EjbTransactions {

  private EjbTransactions() {}

  /** Returns the end of the thread's transaction, if it has one. A rollback makes it fail. */
  static CompletionStage<Void> completion() {
    CompletableFuture<Void> end = new CompletableFuture<>();
    try {
      OptionalApis.lookUp(
              "java:comp/TransactionSynchronizationRegistry",
              TransactionSynchronizationRegistry.class)
          .filter(registry -> registry.getTransactionStatus() != Status.STATUS_NO_TRANSACTION)
          .ifPresentOrElse(
              registry -> registry.registerInterposedSynchronization(new Ending(end)),
              () -> end.complete(null));
    } catch (IllegalStateException timedOut) {
      end.completeExceptionally(timedOut);
    }
    return end;
  }

  private record Ending(CompletableFuture<Void> end) implements Synchronization {

    @Override
    public void beforeCompletion() {}

    @Override
    public void afterCompletion(int status) {
      if (status == Status.STATUS_COMMITTED) {
        end.complete(null);
      } else {
        end.completeExceptionally(new RollbackException("the transaction was rolled back"));
      }
    }
  }
}
