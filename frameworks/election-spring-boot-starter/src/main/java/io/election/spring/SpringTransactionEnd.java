package io.election.spring;

import io.election.tasks.TransactionEnd;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/** Tells the end of a transaction. Loaded only where {@code spring-tx} is. */
record SpringTransactionEnd(CompletableFuture<Void> end, TransactionEnd ofLocks)
    implements TransactionSynchronization {
  static Optional<CompletionStage<Void>> ofThisThread() {
    if (!TransactionSynchronizationManager.isActualTransactionActive()
        || !TransactionSynchronizationManager.isSynchronizationActive()) {
      return Optional.empty();
    }
    for (TransactionSynchronization each :
        TransactionSynchronizationManager.getSynchronizations()) {
      if (each instanceof SpringTransactionEnd known) {
        return Optional.of(known.ofLocks);
      }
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
