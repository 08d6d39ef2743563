package io.election.framework.entities;

import io.election.framework.entities.Comparison.Clash;
import io.election.framework.entities.Comparison.Difference;
import io.election.framework.entities.Comparison.Old;
import io.election.framework.entities.Comparison.Unfit;
import io.election.framework.entities.Rows.Way;
import java.util.ArrayList;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.WeakHashMap;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.hibernate.LockMode;
import org.hibernate.annotations.DynamicUpdate;
import org.hibernate.collection.spi.PersistentCollection;
import org.hibernate.engine.spi.EntityEntry;
import org.hibernate.engine.spi.PersistenceContext;
import org.hibernate.engine.spi.SessionImplementor;
import org.hibernate.engine.spi.Status;
import org.hibernate.exception.SQLGrammarException;
import org.hibernate.persister.entity.EntityPersister;
import org.jspecify.annotations.Nullable;

/** Reads the entities of one session again for one locked call, each at most once. */
final class Rereading {

  /** What is read. */
  enum Scope {
    /** All entities, before the body. */
    ALL,
    /** Those that the body gets. */
    USED,
    /** The arguments of a body that suspends the session's transaction. */
    ARGUMENTS
  }

  /** Whether all entities were read before the body. */
  final boolean isComplete;

  private final boolean isApart;
  private final String call;
  private final SessionImplementor session;
  private final PersistenceContext context;
  private final Values values;
  private final WholeCollections whole;
  private final Set<EntityEntry> current = Collections.newSetFromMap(new WeakHashMap<>());

  /** What was read, but the body has not found or written yet. Its SQL may change those rows. */
  private final Set<EntityEntry> unused = Collections.newSetFromMap(new WeakHashMap<>());

  /** What the caller had not changed; after the body, only what the body has changed of that. */
  private final Set<Object> leftToBody = Collections.newSetFromMap(new IdentityHashMap<>());

  /** The values of a suspended caller's changed entities before the running flush. */
  private final IdentityHashMap<Object, Object[]> unflushed = new IdentityHashMap<>();

  private final Set<EntityEntry> lent;
  private final IdentityHashMap<Clash, BooleanSupplier> clashes = new IdentityHashMap<>();
  private final List<Runnable> oldValues = new ArrayList<>();
  private final List<Object> readOnly = new ArrayList<>();

  /** Whether some of the body's work may have committed. */
  private boolean hasCommitted;

  /** The session's calls share {@code lent}: what a body with another session has been given. */
  Rereading(
      String call,
      SessionImplementor session,
      WholeCollections whole,
      Set<EntityEntry> lent,
      Scope scope) {
    this.lent = lent;
    this.call = call;
    this.session = session;
    this.context = session.getPersistenceContextInternal();
    this.values = new Values(session);
    this.whole = whole;
    this.isComplete = scope == Scope.ALL;
    this.isApart = scope == Scope.ARGUMENTS;
  }

  /** Notes that an entity is current, and returns false if that was known. */
  boolean mark(Object entity) {
    return current.add(context.getEntry(entity));
  }

  /**
   * Copies what has changed in the rows of these entities. It copies nothing if it throws.
   *
   * @param mayClash whether only the caller can have changed them
   */
  void read(List<Object> entities, boolean mayClash) {
    List<Object> stored = entities.stream().filter(this::canBeOld).toList();
    if (stored.isEmpty()) {
      return;
    }
    Way way = isApart && Rows.hasSnapshot(session) ? Way.OTHER_CONNECTION : Way.PLAIN;
    try {
      stored.forEach(this::makeWritable);
      Rows.read(
          session,
          stored,
          way,
          rows -> {
            List<Runnable> changes = new ArrayList<>();
            List<Object> gone = new ArrayList<>();
            for (Object entity : stored) {
              @Nullable Object[] row = rows.stateOf(entity, context.getEntry(entity));
              // Only this transaction can have changed or hidden a row that it has written.
              boolean isWritten = context.getEntry(entity).getLockMode() == LockMode.WRITE;
              if (row != null && (way == Way.PLAIN || !isWritten)) {
                plan(entity, compare(entity, all -> way == Way.PLAIN, row), row, mayClash, changes);
              } else if (way == Way.PLAIN && !isOnlyHidden(entity, isWritten)) {
                requireUnchanged(entity);
                gone.add(entity);
              }
            }
            changes.forEach(Runnable::run);
            stored.forEach(entity -> (isApart ? lent : unused).add(context.getEntry(entity)));
            stored.stream().filter(entity -> !isChanged(entity)).forEach(leftToBody::add);
            gone.forEach(entity -> Detaching.detach(session, entity));
          });
    } catch (RuntimeException failure) {
      stored.forEach(entity -> current.remove(context.getEntry(entity)));
      throw failure instanceof SQLGrammarException refused ? unreadable(refused) : failure;
    }
  }

  private IllegalStateException unreadable(SQLGrammarException refused) {
    return new IllegalStateException(
        call
            + " is refused: its caller holds an entity that cannot be read again by its id; if only a native query fills it, mark it @Immutable or detach it first. The statement was: "
            + refused.getSQL(),
        refused);
  }

  /** Returns whether a restriction hides a row that no other transaction has changed. */
  private boolean isOnlyHidden(Object entity, boolean isWritten) {
    EntityEntry entry = context.getEntry(entity);
    EntityPersister type = entry.getPersister();
    if (!type.hasWhereRestrictions()) {
      return false;
    } else if (isWritten) {
      return true;
    }
    // A native query can load such a row, and a snapshot ignores the restriction too.
    Object[] row = type.getDatabaseSnapshot(entry.getId(), session);
    Object[] loaded = entry.getLoadedState();
    return row != null && loaded != null && type.findModified(row, loaded, entity, session) == null;
  }

  /** A new session would write the body's change to an entity that the caller only reads. */
  private void makeWritable(Object entity) {
    EntityEntry entry = context.getEntry(entity);
    if (!isApart
        && entry.getStatus() == Status.READ_ONLY
        && entry.getPersister().isMutable()
        && !context.isDefaultReadOnly()) {
      context.setReadOnly(entity, false);
      readOnly.add(entity);
    }
  }

  private List<Difference> compare(
      Object entity, Predicate<Object> collections, @Nullable Object[] row) {
    return new Comparison(
            values, whole, entity, collections, lent.contains(context.getEntry(entity)))
        .with(row);
  }

  /** Returns true at the body's first use of an entity that was read before that use. */
  boolean use(Object entity) {
    return unused.remove(context.getEntry(entity));
  }

  /** Copies what the body's own SQL has written to an entity's row. */
  void readAttributes(Object entity) {
    if (canBeOld(entity)) {
      copyAttributes(entity, Way.PLAIN, false);
    }
  }

  /**
   * Keeps an update from writing old values back.
   *
   * @param state what Hibernate is about to write
   * @param isLocked whether the lock still lasts. Then a change by both sides fails, unless it is
   *     known to be the caller's, beside a body in this session
   */
  void mend(Object entity, @Nullable Object[] state, boolean isLocked) {
    EntityEntry entry = context.getEntry(entity);
    if (entry == null || entry.getPersister().isVersioned() || isOwnRow(entry)) {
      return;
    }
    Object[] before = entry.getPersister().getValues(entity);
    copyAttributes(
        entity,
        isApart && Rows.hasSnapshot(session) ? Way.FOR_UPDATE : Way.PLAIN,
        isLocked && (isApart || leftToBody.contains(entity)));
    Object[] after = entry.getPersister().getValues(entity);
    for (int i = 0; i < state.length; i++) {
      if (!values.same(entry.getPersister().getPropertyTypes()[i], before[i], after[i])) {
        state[i] = after[i];
      }
    }
  }

  private void copyAttributes(Object entity, Way way, boolean failsOnClash) {
    Rows.read(
        session,
        List.of(entity),
        way,
        rows -> {
          @Nullable Object[] row = rows.stateOf(entity, context.getEntry(entity));
          if (row != null) {
            List<Difference> old = new ArrayList<>();
            for (Difference found : compare(entity, collection -> false, row)) {
              if (found instanceof Old) {
                old.add(found);
              } else if (failsOnClash
                  && !isSetByFlush(entity, found.name())
                  && clashes.keySet().stream().noneMatch(it -> it.name().equals(found.name()))) {
                throw overwrites(found.name());
              }
            }
            List<Runnable> changes = new ArrayList<>();
            plan(entity, old, row, false, changes);
            changes.forEach(Runnable::run);
          }
        });
  }

  /** Notes the values, which a callback of the flush may replace. */
  void beforeFlush(List<Object> entities) {
    unflushed.clear();
    entities.stream()
        .filter(entity -> canBeOld(entity) && isChanged(entity))
        .forEach(
            entity ->
                unflushed.put(entity, context.getEntry(entity).getPersister().getValues(entity)));
  }

  /** The last write decides such a value, for example the time of an audit. */
  private boolean isSetByFlush(Object entity, String attribute) {
    EntityPersister type = context.getEntry(entity).getPersister();
    Object[] before = unflushed.get(entity);
    return before != null
        && IntStream.range(0, before.length)
            .filter(i -> attribute.equals(type.getEntityName() + "." + type.getPropertyNames()[i]))
            .anyMatch(i -> !Objects.equals(before[i], type.getValue(entity, i)));
  }

  private boolean canBeOld(Object entity) {
    EntityEntry entry = context.getEntry(entity);
    return entry.isExistsInDatabase()
        && (entry.getStatus() == Status.MANAGED || entry.getStatus() == Status.READ_ONLY)
        && (entry.getPersister().isMutable() || entry.getPersister().hasCollections());
  }

  private boolean isChanged(Object entity) {
    EntityEntry entry = context.getEntry(entity);
    EntityPersister type = entry.getPersister();
    Object[] loaded = entry.getLoadedState();
    Object[] own = type.getValues(entity);
    // Hibernate's own test fails on a reference to an entity that has no row yet.
    return loaded != null
        && IntStream.range(0, own.length)
            .filter(i -> type.getPropertyUpdateability()[i] && !Values.isUnfetched(own[i]))
            .anyMatch(
                i ->
                    Values.isUnfetched(loaded[i])
                        || !values.same(type.getPropertyTypes()[i], loaded[i], own[i]));
  }

  private void requireUnchanged(Object entity) {
    if (isChanged(entity)) {
      throw new IllegalStateException(
          call
              + " is refused: its caller has changed "
              + context.getEntry(entity).getEntityName()
              + ", whose row is deleted or hidden; load and change it only inside the lock");
    }
  }

  private void plan(
      Object entity,
      List<Difference> differences,
      @Nullable Object[] row,
      boolean mayClash,
      List<Runnable> changes) {
    EntityEntry entry = context.getEntry(entity);
    int place = Comparison.versionOf(entry.getPersister());
    Object version = entry.getVersion();
    boolean isOldVersion =
        place >= 0
            && !values.same(entry.getPersister().getPropertyTypes()[place], version, row[place]);
    for (Difference difference : differences) {
      switch (difference) {
        case Unfit unfit ->
            throw new IllegalStateException(
                call
                    + " is refused: "
                    + unfit.name()
                    + " was loaded before the lock and differs from its rows, but cannot be read again, because "
                    + unfit.cause()
                    + "; load it only inside the lock");
        case Clash _ when isOwnRow(entry) -> {}
        case Clash clash -> {
          if (!mayClash) {
            throw overwrites(clash.name());
          }
          changes.add(() -> watch(whileHeld(clash, entity, entry)));
        }
        case Old old ->
            changes.add(
                () -> {
                  Runnable giveBack = old.copy().get();
                  if (isOldVersion) {
                    oldValues.add(() -> ifStillAt(entity, entry, version, giveBack));
                  }
                });
      }
    }
  }

  /** A refresh or a rollback replaces the entry, and the caller's value with it. */
  private Clash whileHeld(Clash clash, Object entity, EntityEntry entry) {
    return new Clash(
        clash.name(),
        () -> {
          BooleanSupplier isChanged = clash.watch().get();
          return () -> entry.equals(context.getEntry(entity)) && isChanged.getAsBoolean();
        });
  }

  private void watch(Clash clash) {
    clashes.put(clash, clash.watch().get());
  }

  /** What a flush changes, such as the time of an audit, is no change by the body. */
  void afterFlush() {
    clashes.replaceAll((clash, earlier) -> clash.watch().get());
  }

  void afterCommit() {
    hasCommitted = true;
  }

  /** Forgets which entities are current, because the body may change their rows elsewhere. */
  void forget() {
    current.clear();
    hasCommitted = true;
  }

  private void ifStillAt(Object entity, EntityEntry entry, Object version, Runnable action) {
    if (entry.equals(context.getEntry(entity)) && Objects.equals(version, entry.getVersion())) {
      action.run();
    }
  }

  /** Returns whether this transaction has written all of a row, so that no other can change it. */
  private static boolean isOwnRow(EntityEntry entry) {
    EntityPersister type = entry.getPersister();
    return entry.getLockMode() == LockMode.WRITE
        && !type.hasCollections()
        && type.getPropertySpaces().length == 1
        && !type.getMappedClass().isAnnotationPresent(DynamicUpdate.class);
  }

  /** Fails if an entity that the body may have used unseen is about to be written, and is old. */
  void requireCurrent(Object entity, Predicate<Object> collections) {
    EntityEntry entry = context.getEntry(entity);
    if (entry == null
        || current.contains(entry)
        || !entry.isExistsInDatabase()
        || entry.getPersister().isVersioned()
        || isOwnRow(entry)) {
      return;
    }
    Rows.read(
        session,
        List.of(entity),
        Way.PLAIN,
        rows -> {
          // Hibernate itself reports a row that is gone.
          @Nullable Object[] row = rows.stateOf(entity, entry);
          if (row != null) {
            for (Difference found : compare(entity, collections, row)) {
              if (!(found instanceof Old old) || old.isForeign()) {
                throw overwrites(found.name());
              }
            }
          }
        });
  }

  /** Fails if a suspended caller is about to write a collection whose rows have changed. */
  @SuppressWarnings("ReferenceEquality") // Only the same object counts.
  void requireCurrentElements(PersistentCollection<?> collection, String attribute) {
    Object entity = collection.getOwner();
    if (entity == null) {
      return;
    }
    EntityEntry entry = context.getEntry(entity);
    if (entry == null || lent.contains(entry) || entry.getPersister().isVersioned()) {
      return;
    }
    Rows.read(
        session,
        List.of(entity),
        Rows.hasSnapshot(session) ? Way.OTHER_CONNECTION : Way.PLAIN,
        rows -> {
          @Nullable Object[] row = rows.stateOf(entity, entry);
          if (row != null) {
            for (Difference found : compare(entity, other -> other == collection, row)) {
              if (found.name().endsWith("." + attribute)) {
                throw overwrites(found.name());
              }
            }
          }
        });
  }

  /** Fails if the body has changed a value that its caller and another transaction had changed. */
  void requireNoClash() {
    clashes.forEach(
        (clash, isChangedAgain) -> {
          if (isChangedAgain.getAsBoolean()) {
            throw overwrites(clash.name());
          }
        });
  }

  /**
   * Gives the caller the values of its versions back, so that its own check sees a conflict. What
   * it had loaded read-only is so again, unless the body's change awaits a flush.
   */
  void afterBody() {
    oldValues.forEach(Runnable::run);
    oldValues.clear();
    for (Object entity : readOnly) {
      EntityEntry entry = context.getEntry(entity);
      if (entry != null && entry.getStatus() == Status.MANAGED && !isChanged(entity)) {
        context.setReadOnly(entity, true);
      }
    }
    readOnly.clear();
    leftToBody.removeIf(entity -> context.getEntry(entity) == null || !isChanged(entity));
  }

  private IllegalStateException overwrites(String attribute) {
    if (session.isTransactionInProgress()) {
      session.markForRollbackOnly();
    }
    return new IllegalStateException(
        (hasCommitted
                ? "a write after the commit of " + call + " is refused"
                : call + " is rolled back")
            + ": it would overwrite what another transaction has written to "
            + attribute
            + ", which was loaded before the lock; load and change that entity only inside the lock");
  }
}
