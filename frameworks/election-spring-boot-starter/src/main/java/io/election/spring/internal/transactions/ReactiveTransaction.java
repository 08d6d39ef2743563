package io.election.spring.internal.transactions;

import io.election.api.Registration;
import io.election.api.thread.CallScope;
import io.election.spring.internal.LibraryObjects;
import org.springframework.transaction.reactive.TransactionContext;
import reactor.util.context.ContextView;

/** Stands in the {@link CallScope} while a subscriber with an open transaction asks for a lock. */
public final class ReactiveTransaction {

  private static final boolean IS_POSSIBLE =
      LibraryObjects.isPresent("org.springframework.transaction.reactive.TransactionContext");

  private ReactiveTransaction() {}

  /** Shows the transaction of a subscriber's context, if it has one, until the result is closed. */
  public static Registration show(ContextView context) {
    return IS_POSSIBLE
            && context.hasKey(TransactionContext.class)
            && context.get(TransactionContext.class).isActualTransactionActive()
            // A listener that runs after the commit has a transaction, but no synchronization.
            && context.get(TransactionContext.class).getSynchronizations() != null
        ? CallScope.enter(new ReactiveTransaction())::close
        : () -> {};
  }
}
