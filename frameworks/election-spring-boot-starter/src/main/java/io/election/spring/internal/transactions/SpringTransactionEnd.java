package io.election.spring.internal.transactions;

import io.election.tasks.internal.calls.TransactionEnd;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/** Tells the end of a transaction. Loaded only where {@code spring-tx} is. */
public record SpringTransactionEnd(CompletableFuture<Void> end, TransactionEnd ofLocks)
    implements TransactionSynchronization {

  /** Returns whether the thread has a transaction that has not ended. */
  static boolean isAhead() {
    // A listener that runs after the commit has a transaction, but no synchronization.
    return TransactionSynchronizationManager.isActualTransactionActive()
        && TransactionSynchronizationManager.isSynchronizationActive();
  }

  public static Optional<CompletionStage<Void>> ofThisThread() {
    if (!isAhead()) {
      return Optional.empty();
    }
    // Only adjacent locks share an end. Spring runs callbacks in this order, and one that was
    // registered between two locks may rely on the first being free and the second being held.
    List<TransactionSynchronization> all = TransactionSynchronizationManager.getSynchronizations();
    if (!all.isEmpty() && all.get(all.size() - 1) instanceof SpringTransactionEnd last) {
      return Optional.of(last.ofLocks);
    }
    CompletableFuture<Void> end = new CompletableFuture<>();
    TransactionEnd ofLocks = TransactionEnd.after(end);
    TransactionSynchronizationManager.registerSynchronization(
        new SpringTransactionEnd(end, ofLocks));
    return Optional.of(ofLocks);
  }

  @Override
  public void afterCompletion(int status) {
    end.complete(null);
  }
}
