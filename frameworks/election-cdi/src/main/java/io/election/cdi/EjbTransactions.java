package io.election.cdi;

import io.election.framework.calls.LeaderOnlyMethod;
import io.election.tasks.GuardedCall;
import jakarta.transaction.Status;
import jakarta.transaction.Synchronization;
import jakarta.transaction.TransactionSynchronizationRegistry;

/**
 * Makes a hand-over wait for a commit. An EJB's transaction begins before all interceptors, and
 * commits after them. Loaded only where the server has transactions.
 */
final class EjbTransactions {

  private EjbTransactions() {}

  /** Keeps a call of this method open until the thread's transaction ends, if it has one. */
  static void holdUntilCompletion(LeaderOnlyMethod method) {
    OptionalApis.lookUp(
            "java:comp/TransactionSynchronizationRegistry",
            TransactionSynchronizationRegistry.class)
        .filter(registry -> registry.getTransactionStatus() == Status.STATUS_ACTIVE)
        .ifPresent(registry -> hold(registry, method.begin()));
  }

  private static void hold(TransactionSynchronizationRegistry registry, GuardedCall call) {
    try {
      registry.registerInterposedSynchronization(new Ending(call));
    } catch (IllegalStateException timedOut) {
      call.end();
    }
  }

  private record Ending(GuardedCall call) implements Synchronization {

    @Override
    public void beforeCompletion() {}

    @Override
    public void afterCompletion(int status) {
      call.end();
    }
  }
}
