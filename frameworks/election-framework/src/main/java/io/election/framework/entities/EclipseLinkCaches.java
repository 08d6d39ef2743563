package io.election.framework.entities;

import io.election.engine.loop.GrantedCall;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.eclipse.persistence.descriptors.ClassDescriptor;
import org.eclipse.persistence.internal.sessions.AbstractSession;
import org.eclipse.persistence.internal.sessions.UnitOfWorkImpl;
import org.eclipse.persistence.jpa.JpaEntityManager;
import org.eclipse.persistence.sessions.factories.SessionManager;
import org.eclipse.persistence.transaction.AbstractTransactionController;

/**
 * Keeps EclipseLink from giving a locked call old entities. It invalidates the shared caches, and
 * refuses a caller that holds an entity without a version.
 */
final class EclipseLinkCaches {

  private EclipseLinkCaches() {}

  static void afterGrant(GrantedCall grant, List<Object> managers) {
    if (grant.wasHeld()) {
      return;
    }
    for (Object manager : managers) {
      Object work = manager instanceof JpaEntityManager own ? own.getUnitOfWork() : manager;
      if (work instanceof UnitOfWorkImpl unit) {
        requireNoEntity(grant, unit);
      }
    }
    units().forEach(unit -> unit.getIdentityMapAccessor().invalidateAll());
  }

  /** EclipseLink does not list the entity managers of a transaction, so this asks Payara. */
  static List<Object> ofJtaTransaction() {
    return units()
        .flatMap(
            unit ->
                unit.getExternalTransactionController() instanceof AbstractTransactionController jta
                    ? Stream.ofNullable(jta.getTransaction())
                    : Stream.empty())
        .distinct()
        .flatMap(transaction -> managersOnPayara(transaction).stream())
        .toList();
  }

  private static List<Object> managersOnPayara(Object transaction) {
    List<Object> managers = new ArrayList<>();
    try {
      for (String name : List.of("getTxEntityManagerMap", "getExtendedEntityManagerMap")) {
        Method getter = transaction.getClass().getDeclaredMethod(name);
        getter.setAccessible(true);
        for (Object wrapper : ((Map<?, ?>) getter.invoke(transaction)).values()) {
          Object manager = wrapper.getClass().getMethod("getEM").invoke(wrapper);
          if (manager instanceof JpaEntityManager own && own.isOpen()) {
            managers.add(own);
          }
        }
      }
      return managers;
    } catch (ReflectiveOperationException otherServer) {
      return List.of();
    }
  }

  private static Stream<AbstractSession> units() {
    return SessionManager.getManager().getSessions().values().stream()
        .filter(unit -> unit.isConnected() && unit instanceof AbstractSession)
        .map(AbstractSession.class::cast);
  }

  private static void requireNoEntity(GrantedCall grant, UnitOfWorkImpl unit) {
    Map<?, ?> held = unit.getCloneMapping();
    for (Object entity : held.keySet()) {
      ClassDescriptor type = unit.getDescriptor(entity);
      if (!type.usesOptimisticLocking()
          && !type.shouldBeReadOnly()
          && !unit.isCloneNewObject(entity)) {
        throw new IllegalStateException(
            grant.call()
                + " is refused: its caller has loaded "
                + type.getJavaClassName()
                + " before the lock, and EclipseLink would keep its old values; load it only inside the lock, or give it a @Version");
      }
    }
  }
}
