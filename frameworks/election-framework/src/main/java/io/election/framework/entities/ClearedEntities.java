package io.election.framework.entities;

import io.election.engine.loop.GrantedCall;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.hibernate.engine.spi.EntityEntry;
import org.hibernate.engine.spi.EntityKey;
import org.hibernate.engine.spi.PersistenceContext;
import org.hibernate.persister.entity.EntityPersister;
import org.hibernate.proxy.HibernateProxy;
import org.hibernate.proxy.LazyInitializer;
import org.jspecify.annotations.Nullable;

/**
 * Rule 3: the session is cleared after the failure of an old version. A retry is refused if it
 * would lose a write for that reason.
 */
final class ClearedEntities {

  private final Values values;
  private final PersistenceContext context;

  /** What the session held at such a failure. */
  private @Nullable WeakIdentityMap<EntityPersister> heldBefore;

  /** The entities with unsaved changes by the caller of {@link #failedCall}. */
  private final List<EntityKey> unsaved = new ArrayList<>();

  private String failedCall = "";

  ClearedEntities(Values values) {
    this.values = values;
    this.context = values.session().getPersistenceContextInternal();
  }

  static String identityOf(GrantedCall grant) {
    return grant.call() + " of " + grant.locks();
  }

  /** It runs before the failure is thrown, because a rollback may clear the session first. */
  void beforeFailure(HeldCall call, EntityEntry outdated) {
    WeakIdentityMap<EntityPersister> all =
        heldBefore == null ? new WeakIdentityMap<>() : heldBefore;
    heldBefore = all;
    failedCall = call.identity;
    unsaved.clear();
    for (Map.Entry<Object, EntityEntry> each : context.reentrantSafeEntityEntries()) {
      EntityEntry entry = each.getValue();
      if (entry.getPersister().isMutable()) {
        all.put(each.getKey(), entry.getPersister());
        if (!entry.equals(outdated) && call.writes.isChangedByCaller(each.getKey(), entry)) {
          unsaved.add(entry.getEntityKey());
        }
      }
    }
  }

  void check(GrantedCall grant) {
    if (heldBefore == null) {
      return;
    }
    for (Object reached : Arguments.reachedFrom(grant.arguments(), this::isDetached, values)) {
      EntityPersister type = typeIfDetached(reached);
      if (type != null) {
        throw new IllegalStateException(
            grant.call()
                + " is refused: an earlier optimistic failure has detached the "
                + type.getEntityName()
                + " that it gets, so a change of it would be lost; load it again for each attempt, or only inside the lock");
      }
    }
    if (failedCall.equals(identityOf(grant))) {
      List<EntityKey> lost = unsaved.stream().filter(key -> !context.containsEntity(key)).toList();
      unsaved.clear();
      if (!lost.isEmpty()) {
        throw new IllegalStateException(
            grant.call()
                + " is refused: its optimistic failure has dropped the caller's unsaved change of "
                + lost.getFirst().getEntityName()
                + "; repeat that change in each attempt, or make it only inside the lock");
      }
    }
  }

  private boolean isDetached(Object reference) {
    return typeIfDetached(reference) != null;
  }

  private @Nullable EntityPersister typeIfDetached(Object reference) {
    LazyInitializer proxy = HibernateProxy.extractLazyInitializer(reference);
    Object entity =
        proxy == null || proxy.isUninitialized() ? reference : proxy.getImplementation();
    return heldBefore == null || context.getEntry(entity) != null ? null : heldBefore.get(entity);
  }
}
