package io.election.framework.fence;

import io.election.api.lease.ApplicationResources;
import io.election.tasks.internal.calls.TransactionEnd;
import jakarta.transaction.RollbackException;
import jakarta.transaction.Status;
import jakarta.transaction.Synchronization;
import jakarta.transaction.TransactionSynchronizationRegistry;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** Tells the end of a transaction of Quarkus or Jakarta EE. Loaded only where JTA is. */
public final class JtaTransactionEnd implements Synchronization {
  private final CompletableFuture<Void> end = new CompletableFuture<>();

  private JtaTransactionEnd() {}

  /** Returns the end of the thread's transaction for its locks, if it has one. */
  public static Optional<CompletionStage<Void>> ofThisThread(ApplicationResources resources) {
    return resources
        .find(TransactionSynchronizationRegistry.class, Optional.empty())
        .flatMap(JtaTransactionEnd::ofLocks);
  }

  /**
   * The same with a known registry. Each lock has its own place among the synchronizations, since
   * one that was registered between two locks may rely on their order. They share the wait for
   * their releases.
   */
  public static Optional<CompletionStage<Void>> ofLocks(
      TransactionSynchronizationRegistry registry) {
    try {
      if (registry.getTransactionStatus() == Status.STATUS_NO_TRANSACTION) {
        return Optional.empty();
      } else if (registry.getResource(TransactionEnd.class) instanceof TransactionEnd first) {
        return in(registry).map(first::siblingAfter);
      }
      Optional<CompletionStage<Void>> end = in(registry).map(TransactionEnd::after);
      end.ifPresent(shared -> registry.putResource(TransactionEnd.class, shared));
      return end;
    } catch (IllegalStateException timedOut) {
      return in(registry);
    }
  }

  /** Returns a new stage that ends with the thread's transaction. A rollback makes it fail. */
  public static Optional<CompletionStage<Void>> in(TransactionSynchronizationRegistry registry) {
    JtaTransactionEnd listener = new JtaTransactionEnd();
    try {
      if (registry.getTransactionStatus() == Status.STATUS_NO_TRANSACTION) {
        return Optional.empty();
      }
      registry.registerInterposedSynchronization(listener);
    } catch (IllegalStateException timedOut) {
      listener.end.completeExceptionally(timedOut);
    }
    return Optional.of(listener.end);
  }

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
