package io.election.spring;

import io.election.framework.calls.OuterTransactions;
import jakarta.persistence.EntityManager;
import java.util.List;
import java.util.stream.Stream;
import org.hibernate.engine.spi.PersistenceContext;
import org.hibernate.engine.spi.SessionImplementor;
import org.hibernate.persister.entity.EntityPersister;
import org.springframework.orm.jpa.EntityManagerHolder;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/**
 * Looks for entities that the thread has loaded before a lock. It sends no statement, and neither
 * opens nor changes an entity manager. Loaded only where {@code spring-orm} and Hibernate are.
 */
final class HeldEntities {

  private HeldEntities() {}

  static void check(OuterTransactions outer, String lock, String call) {
    boolean hasTransaction = TransactionSynchronizationManager.isActualTransactionActive();
    // After the commit, a write needs a new transaction, which gets a new entity manager.
    if (hasTransaction && !SpringTransactionEnd.isAhead()) {
      return;
    }
    try {
      List<PersistenceContext> contexts =
          TransactionSynchronizationManager.getResourceMap().values().stream()
              .flatMap(HeldEntities::contextOf)
              .filter(context -> context.getNumberOfManagedEntities() > 0)
              .toList();
      if (!contexts.isEmpty()) {
        outer.checkEntities(
            lock,
            call,
            () -> unversioned(contexts),
            hasTransaction
                ? "take the lock before the transaction begins"
                : "set spring.jpa.open-in-view=false");
      }
    } catch (RuntimeException | LinkageError unreadable) {
      // Another version of Hibernate or Spring must not fail a call for the sake of a warning.
    }
  }

  /** A failed {@code unwrap} would mark another provider's transaction for rollback. */
  private static Stream<PersistenceContext> contextOf(Object resource) {
    if (resource instanceof EntityManagerHolder holder) {
      EntityManager manager = holder.getEntityManager();
      if (manager.isOpen() && manager.getDelegate() instanceof SessionImplementor session) {
        return Stream.of(session.getPersistenceContextInternal());
      }
    }
    return Stream.empty();
  }

  private static List<String> unversioned(List<PersistenceContext> contexts) {
    return contexts.stream()
        .flatMap(context -> Stream.of(context.reentrantSafeEntityEntries()))
        .map(entity -> entity.getValue().getPersister())
        .filter(type -> type.isMutable() && !type.isVersioned())
        .map(EntityPersister::getEntityName)
        .distinct()
        .sorted()
        .toList();
  }
}
