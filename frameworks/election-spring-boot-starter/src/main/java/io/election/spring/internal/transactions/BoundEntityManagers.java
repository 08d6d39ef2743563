package io.election.spring.internal.transactions;

import io.election.api.Registration;
import io.election.engine.loop.GrantedCall;
import io.election.framework.entities.Entities;
import jakarta.persistence.EntityManager;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.springframework.orm.jpa.EntityManagerFactoryUtils;
import org.springframework.orm.jpa.EntityManagerHolder;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/**
 * Finds the entity managers of the thread's transaction or web request, and opens none. Loaded only
 * where {@code spring-orm} and JPA are.
 */
public final class BoundEntityManagers {

  private BoundEntityManagers() {}

  public static Registration afterGrant(GrantedCall grant) {
    if (SpringTransactionEnd.isAhead()) {
      return Entities.afterGrantInTransaction(grant, delegates(), BoundEntityManagers::translate);
    }
    // After the commit, a write needs a new transaction, which gets a new entity manager.
    boolean getsAnother = TransactionSynchronizationManager.isActualTransactionActive();
    return Entities.afterGrant(
        grant, getsAnother ? List.of() : delegates(), BoundEntityManagers::translate);
  }

  private static RuntimeException translate(RuntimeException failure) {
    return Objects.requireNonNullElse(
        EntityManagerFactoryUtils.convertJpaAccessExceptionIfPossible(failure), failure);
  }

  /** A failed {@code unwrap} would mark another provider's transaction for rollback. */
  private static List<Object> delegates() {
    return TransactionSynchronizationManager.getResourceMap().values().stream()
        .filter(EntityManagerHolder.class::isInstance)
        .flatMap(holder -> managerOf((EntityManagerHolder) holder))
        .filter(EntityManager::isOpen)
        .map(EntityManager::getDelegate)
        .distinct()
        .toList();
  }

  /** A holder with only a stateless session throws, and no public method tells that before. */
  private static Stream<EntityManager> managerOf(EntityManagerHolder holder) {
    try {
      return Stream.of(holder.getEntityManager());
    } catch (IllegalStateException _) {
      return Stream.empty();
    }
  }
}
