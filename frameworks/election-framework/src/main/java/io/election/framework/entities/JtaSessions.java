package io.election.framework.entities;

import jakarta.transaction.Status;
import jakarta.transaction.SystemException;
import jakarta.transaction.Transaction;
import jakarta.transaction.TransactionManager;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.hibernate.engine.spi.SessionImplementor;
import org.hibernate.engine.transaction.jta.platform.spi.JtaPlatform;
import org.jspecify.annotations.Nullable;

/** Knows the sessions that have loaded entities in each JTA transaction, which no server tells. */
final class JtaSessions {

  private static final Map<Transaction, List<Object>> ALL = new ConcurrentHashMap<>();
  private static volatile @Nullable TransactionManager manager;

  private JtaSessions() {}

  /** Adds a session to the thread's transaction, and returns what removes it; null without one. */
  static @Nullable Runnable add(SessionImplementor session) {
    JtaPlatform platform = session.getFactory().getServiceRegistry().getService(JtaPlatform.class);
    TransactionManager found = platform == null ? null : platform.retrieveTransactionManager();
    if (found == null) {
      return null;
    }
    manager = found;
    Transaction transaction;
    try {
      transaction = activeIn(found);
    } catch (IllegalStateException _) {
      // This load may have no lock. A locked call asks the manager again, and fails then.
      return null;
    }
    if (transaction == null) {
      return null;
    }
    ALL.merge(
        transaction,
        List.of(session),
        (earlier, added) -> Stream.concat(earlier.stream(), added.stream()).toList());
    return () ->
        ALL.computeIfPresent(
            transaction,
            (same, all) ->
                all.size() == 1 ? null : all.stream().filter(one -> !one.equals(session)).toList());
  }

  static boolean isInTransaction() {
    return activeIn(manager) != null;
  }

  static List<Object> ofThisThread() {
    Transaction transaction = activeIn(manager);
    return transaction == null ? List.of() : ALL.getOrDefault(transaction, List.of());
  }

  private static @Nullable Transaction activeIn(@Nullable TransactionManager transactions) {
    try {
      return transactions != null && transactions.getStatus() == Status.STATUS_ACTIVE
          ? transactions.getTransaction()
          : null;
    } catch (SystemException failure) {
      throw new IllegalStateException("the transaction manager fails", failure);
    }
  }
}
