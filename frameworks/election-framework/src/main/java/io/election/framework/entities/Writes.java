package io.election.framework.entities;

import io.election.framework.entities.Comparison.Clash;
import io.election.framework.entities.Comparison.Difference;
import io.election.framework.entities.Comparison.Old;
import io.election.framework.entities.Rows.Way;
import java.util.ArrayList;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BooleanSupplier;
import org.hibernate.LockMode;
import org.hibernate.annotations.DynamicUpdate;
import org.hibernate.collection.spi.PersistentCollection;
import org.hibernate.engine.spi.EntityEntry;
import org.hibernate.engine.spi.PersistenceContext;
import org.hibernate.engine.spi.Status;
import org.hibernate.persister.collection.CollectionPersister;
import org.hibernate.persister.entity.EntityPersister;
import org.jspecify.annotations.Nullable;

/**
 * Rule 5: before a flush writes an entity from before the lock, its row is read once more. The
 * update keeps the columns of others, and fails if the body would overwrite them.
 */
final class Writes {

  private final HeldCall call;
  private final HeldSession held;
  private final PersistenceContext context;

  /** What the caller had not changed; after the body, only what the body has changed of that. */
  private final Set<Object> leftToBody = Collections.newSetFromMap(new IdentityHashMap<>());

  /** What the caller had changed when it was made current, also in a collection. */
  private final Set<EntityEntry> changedByCaller = HeldCall.entries();

  /** The attributes that the caller and another transaction have changed, with their watches. */
  private final IdentityHashMap<Clash, BooleanSupplier> clashes = new IdentityHashMap<>();

  /** What was read for the flush before a query, which Hibernate then found needless. */
  private final Set<EntityEntry> unwritten = HeldCall.entries();

  Writes(HeldCall call, HeldSession held) {
    this.call = call;
    this.held = held;
    this.context = held.context();
  }

  /** Returns whether this transaction has written all of a row, so that no other can change it. */
  static boolean isOwnRow(EntityEntry entry) {
    EntityPersister type = entry.getPersister();
    return entry.getLockMode() == LockMode.WRITE
        && !type.hasCollections()
        && type.getPropertySpaces().length == 1
        && updatesAllColumns(type);
  }

  private static boolean updatesAllColumns(EntityPersister type) {
    return !type.getMappedClass().isAnnotationPresent(DynamicUpdate.class);
  }

  void madeCurrent(Object entity) {
    if (!held.values.isChanged(entity)) {
      leftToBody.add(entity);
    }
    EntityEntry entry = context.getEntry(entity);
    if (held.values.awaitsFlush(entity, entry)) {
      changedByCaller.add(entry);
    }
  }

  boolean isChangedByCaller(Object entity, EntityEntry entry) {
    return (changedByCaller.contains(entry)
            || !(call.current.contains(entry) || call.own.contains(entry)))
        && entry.isExistsInDatabase()
        && held.values.awaitsFlush(entity, entry);
  }

  void afterBody() {
    leftToBody.removeIf(
        entity -> context.getEntry(entity) == null || !held.values.isChanged(entity));
  }

  /** It gets the tables of the query that causes the flush; none, if they are unknown. */
  void beforeFlush(Set<String> tables) {
    if (!unwritten.isEmpty() && mayWrite(tables)) {
      readUnwritten();
    }
    List<Object> written = new ArrayList<>();
    for (Map.Entry<Object, EntityEntry> each : context.reentrantSafeEntityEntries()) {
      if (isWritten(each.getKey(), each.getValue())) {
        written.add(each.getKey());
        // An entity that only looks dirty is read again before its first real change is written.
        if (isChanged(each.getKey(), each.getValue())) {
          call.own.add(each.getValue());
          unwritten.add(each.getValue());
        }
      }
    }
    if (!written.isEmpty()) {
      call.rereading.read(written, wayOf(written), this::plan);
    }
  }

  /** Without this test, each query of a loop would read all that the loop has changed so far. */
  private boolean mayWrite(Set<String> tables) {
    return tables.isEmpty() || held.entitiesOf(tables).stream().anyMatch(this::causesFlush);
  }

  private boolean causesFlush(Object entity) {
    EntityEntry entry = context.getEntry(entity);
    return !entry.isExistsInDatabase()
        || held.values.awaitsFlush(entity, entry)
        || held.values.isDirty(entity, entry);
  }

  private void readUnwritten() {
    List<Object> entities = new ArrayList<>();
    for (Map.Entry<Object, EntityEntry> each : context.reentrantSafeEntityEntries()) {
      EntityEntry entry = each.getValue();
      if (unwritten.contains(entry)
          && entry.getStatus() == Status.MANAGED
          && updatesAllColumns(entry.getPersister())
          && held.values.isDirty(each.getKey(), entry)) {
        entities.add(each.getKey());
      }
    }
    if (!entities.isEmpty()) {
      call.rereading.read(entities, wayOf(entities), this::keepOtherColumns);
    }
  }

  /** It refuses nothing: the callbacks have run, so the time of an audit looks like a clash. */
  private void keepOtherColumns(Object entity, @Nullable Object[] row, List<Runnable> steps) {
    for (Difference found : call.rereading.compare(entity, row, _ -> false)) {
      if (found instanceof Old old) {
        steps.add(() -> held.assignments.assign(entity, old, call));
      }
    }
  }

  void afterWrite() {
    unwritten.clear();
  }

  private boolean isWritten(Object entity, EntityEntry entry) {
    return entry.isExistsInDatabase()
        && !(entry.getStatus() == Status.MANAGED && held.values.isPlainlyUnchanged(entity, entry))
        && !OutdatedEntities.isVersioned(entry.getPersister())
        && !call.own.contains(entry)
        && !isOwnRow(entry)
        && (entry.getStatus() == Status.DELETED
            || (entry.getStatus() == Status.MANAGED
                && (held.values.isDirty(entity, entry) || overwritesElements(entity, entry))));
  }

  private Way wayOf(List<Object> entities) {
    if (!call.rereading.isBehindSnapshot()) {
      return Way.PLAIN;
    }
    return entities.stream().anyMatch(it -> overwritesElements(it, context.getEntry(it)))
        ? Way.OTHER_CONNECTION
        : Way.FOR_UPDATE;
  }

  /** An update keeps what others have written, unless the body may have relied on the old value. */
  private void plan(Object entity, @Nullable Object[] row, List<Runnable> steps) {
    EntityEntry entry = context.getEntry(entity);
    boolean isUnseen = !call.isApart && !call.current.contains(entry) && isChanged(entity, entry);
    boolean isByBody = call.isApart || leftToBody.contains(entity);
    List<PersistentCollection<?>> changed = held.values.changedCollections(entity, entry);
    for (Difference found :
        call.rereading.compare(
            entity, row, all -> Values.has(changed, all) && overwritesRows(all))) {
      // Under the lock, an equal value is one that the body has also written by its own SQL.
      if (found instanceof Clash clash && clash.isEqual() && call.current.contains(entry)) {
        continue;
      }
      if (call.isLocked && (isUnseen ? found.isForeign() : isByBody && !(found instanceof Old))) {
        throw overwrites(found);
      } else if (found instanceof Old old && entry.getStatus() == Status.MANAGED) {
        steps.add(() -> held.assignments.assign(entity, old, call));
      }
    }
  }

  private boolean isChanged(Object entity, EntityEntry entry) {
    return entry.getStatus() == Status.DELETED
        || held.values.isChanged(entity, entry)
        || overwritesElements(entity, entry);
  }

  private boolean overwritesElements(Object entity, EntityEntry entry) {
    return entry.getPersister().hasCollections()
        && held.values.changedCollections(entity, entry).stream().anyMatch(this::overwritesRows);
  }

  /** Only a list with a table of its own can overwrite what another transaction has added. */
  private boolean overwritesRows(PersistentCollection<?> changed) {
    CollectionPersister role = changed.wasInitialized() ? held.values.roleOf(changed) : null;
    return role != null
        && !role.isInverse()
        && !role.isOneToMany()
        && !(call.isApart
            && (changed instanceof Set
                || held.lent.contains(context.getEntry(changed.getOwner()))));
  }

  /** A refresh or a rollback replaces the entry, and the caller's value with it. */
  void watch(Clash clash, Object entity) {
    EntityEntry entry = context.getEntry(entity);
    Clash whileHeld =
        new Clash(
            clash.name(),
            () -> {
              BooleanSupplier isChanged = clash.watch().get();
              return () -> entry.equals(context.getEntry(entity)) && isChanged.getAsBoolean();
            },
            clash.isEqual());
    clashes.put(whileHeld, whileHeld.watch().get());
  }

  /** What a flush changes, such as the time of an audit, is no change by the body. */
  void afterFlush() {
    clashes.replaceAll((clash, _) -> clash.watch().get());
  }

  /** Fails if the body has changed a value that its caller and another transaction had changed. */
  void requireNoClash() {
    clashes.forEach(
        (clash, isChangedAgain) -> {
          if (isChangedAgain.getAsBoolean()) {
            throw overwrites(clash);
          }
        });
  }

  IllegalStateException overwrites(Difference found) {
    return call.failsWrite(
        "it would overwrite what another transaction or its own SQL has written to "
            + found.name()
            + ", which was loaded before the lock");
  }
}
