package io.election.framework.entities;

import java.util.IdentityHashMap;
import java.util.List;
import java.util.stream.IntStream;
import org.hibernate.engine.spi.EntityEntry;
import org.hibernate.engine.spi.PersistenceContext;
import org.hibernate.persister.entity.EntityPersister;
import org.hibernate.type.Type;
import org.jspecify.annotations.Nullable;

/**
 * Rule 3: an entity with an old version or without a row stays untouched and managed, so that
 * Hibernate still refuses a write of it. A body that gets one fails, except that a lookup misses a
 * deleted row.
 */
final class OutdatedEntities {

  private final Values values;
  private final PersistenceContext context;

  /** What a lookup has missed, and whether that was a find of its id. */
  private final IdentityHashMap<Object, Boolean> missed = new IdentityHashMap<>(0);

  private boolean hasFailed;

  OutdatedEntities(Values values) {
    this.values = values;
    this.context = values.session().getPersistenceContextInternal();
  }

  /** Returns whether Hibernate checks a version, or else the old columns, when it writes a row. */
  static boolean isVersioned(EntityPersister type) {
    return type.isVersioned() || type.optimisticLockStyle().isAllOrDirty();
  }

  boolean hasOldVersion(EntityEntry entry, @Nullable Object[] row) {
    EntityPersister type = entry.getPersister();
    Type[] attributes = type.getPropertyTypes();
    int version = Comparison.versionOf(type);
    if (version >= 0) {
      return !values.same(attributes[version], entry.getVersion(), row[version]);
    }
    Object[] loaded = entry.getLoadedState();
    return isVersioned(type)
        && loaded != null
        && IntStream.range(0, row.length)
            .filter(i -> type.getPropertyVersionability()[i] && type.getPropertyUpdateability()[i])
            .filter(i -> !Values.isUnfetched(loaded[i]) && !Values.isUnfetched(row[i]))
            .anyMatch(
                i ->
                    !attributes[i].isCollectionType()
                        && !values.same(attributes[i], loaded[i], row[i])
                        && Values.isForeign(loaded[i], row[i]));
  }

  /** A new value would hide the conflict from a caller that has decided on the old one. */
  RuntimeException refuseOldVersion(EntityEntry entry, HeldCall call) {
    hasFailed = true;
    call.held.cleared.beforeFailure(call, entry);
    return call.failsOptimistically(
        entry.getEntityName(),
        entry.getPersister().isVersioned() ? "its @Version is old" : "its row has changed since");
  }

  /** A rollback would clear the session, and a retry relies on that. */
  void afterBody() {
    if (hasFailed && !values.session().isTransactionInProgress()) {
      values.session().clear();
    }
    hasFailed = false;
  }

  void refuseGone(List<Object> entities, HeldCall call) {
    if (!entities.isEmpty()) {
      String name = context.getEntry(entities.getFirst()).getEntityName();
      throw call.refused(name, "its row is now deleted or hidden");
    }
  }

  /** Returns whether a restriction hides a row that no other transaction has changed. */
  boolean isOnlyHidden(Object entity) {
    EntityEntry entry = context.getEntry(entity);
    EntityPersister type = entry.getPersister();
    // A native query can load such a row, and a snapshot ignores the restriction too.
    Object[] row =
        type.hasWhereRestrictions()
            ? type.getDatabaseSnapshot(entry.getId(), values.session())
            : null;
    Object[] loaded = entry.getLoadedState();
    return row != null
        && loaded != null
        && type.findModified(row, loaded, entity, values.session()) == null;
  }

  void missed(Object entity, boolean isFind) {
    missed.merge(entity, isFind, Boolean::logicalOr);
  }

  /**
   * A new entity may take the id of one that a lookup has missed. A merge may bring an old copy
   * back, so it needs a find: a query may have looked for other rows.
   */
  void beforeSave(Object entity, boolean isMerge) {
    if (missed.isEmpty() || values.held(entity) != null) {
      return;
    }
    missed.keySet().removeIf(old -> context.getEntry(old) == null);
    missed.forEach(
        (old, isFind) -> {
          if ((isFind || !isMerge) && values.keyOf(old).equals(values.keyOf(entity))) {
            Detaching.detach(values.session(), old);
          }
        });
  }
}
