package io.election.spring;

import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/** Tells the end of a transaction. Loaded only where {@code spring-tx} is. */
record SpringTransactionEnd(CompletableFuture<Void> end) implements TransactionSynchronization {
  static Optional<CompletionStage<Void>> ofThisThread() {
    if (!TransactionSynchronizationManager.isActualTransactionActive()
        || !TransactionSynchronizationManager.isSynchronizationActive()) {
      return Optional.empty();
    }
    CompletableFuture<Void> end = new CompletableFuture<>();
    TransactionSynchronizationManager.registerSynchronization(new SpringTransactionEnd(end));
    return Optional.of(end);
  }

  @Override
  public void afterCompletion(int status) {
    end.complete(null);
  }
}
