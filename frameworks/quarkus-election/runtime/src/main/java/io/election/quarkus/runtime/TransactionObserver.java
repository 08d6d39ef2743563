package io.election.quarkus.runtime;

import io.election.framework.fence.FencedScope;
import jakarta.enterprise.context.Initialized;
import jakarta.enterprise.event.Observes;
import jakarta.inject.Singleton;
import jakarta.transaction.TransactionScoped;

/** Reports each JTA transaction to the fenced calls of the thread that begins it. */
@Singleton
public class TransactionObserver {

  void began(@Observes @Initialized(TransactionScoped.class) Object transaction) {
    FencedScope.enlistTransaction();
  }
}
