package io.election.framework.entities;

import io.election.api.Registration;
import io.election.framework.entities.Comparison.Old;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.WeakHashMap;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.hibernate.LockMode;
import org.hibernate.engine.spi.EntityEntry;
import org.hibernate.engine.spi.PersistenceContext;

/**
 * Knows the rows that a session has written past its loaded objects. Its program may repeat such a
 * write in those objects, which would count twice if Election had copied it there.
 */
final class SessionWrites {

  /** It stands for the outermost body that runs on this thread. */
  private static final ThreadLocal<Object> BODY = new ThreadLocal<>();

  private record Watch(
      String name, HeldCall call, Supplier<BooleanSupplier> start, BooleanSupplier isChanged) {}

  private final PersistenceContext context;

  /** What code outside any body has saved. */
  private final Set<EntityEntry> saved = HeldCall.entries();

  /** What an update statement of this transaction may have changed, with the body that sent it. */
  private final Map<EntityEntry, Optional<Object>> updated = new WeakHashMap<>(0);

  /** The updates noted since the session last got an entity. A loop scans the session only once. */
  private final Set<Set<String>> noted = new HashSet<>(0);

  private Optional<Object> notedBody = Optional.empty();

  /** It reveals an entity that came without a load or a save, as by a cascade. */
  private int notedSize;

  private final List<Watch> watches = new ArrayList<>();

  SessionWrites(PersistenceContext context) {
    this.context = context;
  }

  static Registration beforeBody() {
    if (BODY.get() != null) {
      return () -> {};
    }
    BODY.set(new Object());
    return BODY::remove;
  }

  /** Hibernate announces an update statement with the same event as a query. */
  static boolean isUpdateRunning() {
    return StackWalker.getInstance()
        .walk(
            frames ->
                frames
                    .dropWhile(frame -> !isHibernates(frame))
                    .takeWhile(SessionWrites::isHibernates)
                    .anyMatch(frame -> frame.getMethodName().equals("executeUpdate")));
  }

  private static boolean isHibernates(StackWalker.StackFrame frame) {
    return frame.getClassName().startsWith("org.hibernate.");
  }

  void afterLoad() {
    noted.clear();
  }

  void afterSave(Object entity) {
    noted.clear();
    EntityEntry entry = BODY.get() == null ? context.getEntry(entity) : null;
    if (entry != null && (!entry.isExistsInDatabase() || entry.getLockMode() == LockMode.WRITE)) {
      saved.add(entry);
    }
  }

  boolean isSavedByCaller(Object entity) {
    return saved.contains(context.getEntry(entity));
  }

  void beforeUpdateOf(Set<String> tables, Supplier<List<Object>> entities) {
    Optional<Object> body = Optional.ofNullable(BODY.get());
    if (!body.equals(notedBody) || context.getNumberOfManagedEntities() != notedSize) {
      noted.clear();
      notedBody = body;
      notedSize = context.getNumberOfManagedEntities();
    }
    if (noted.add(Set.copyOf(tables))) {
      entities.get().forEach(entity -> updated.put(context.getEntry(entity), body));
    }
  }

  boolean mayBeUpdated(EntityEntry entry) {
    return updated.containsKey(entry);
  }

  boolean mayBeUpdatedByOuterBody(EntityEntry entry) {
    return BODY.get() != null && Optional.of(BODY.get()).equals(updated.get(entry));
  }

  /** Begins to watch a value that has just been assigned, and that such a write may explain. */
  void watch(Old assigned, EntityEntry entry, Object entity, HeldCall call) {
    Supplier<BooleanSupplier> start =
        () -> {
          BooleanSupplier isChanged = assigned.watch().get();
          return () -> entry.equals(context.getEntry(entity)) && isChanged.getAsBoolean();
        };
    watches.add(new Watch(assigned.name(), call, start, start.get()));
  }

  void requireNoRepetition() {
    for (Watch watch : watches) {
      if (watch.isChanged.getAsBoolean()) {
        throw watch.call.failsWrite(
            "a change to "
                + watch.name
                + " might count twice, because that value was read again after the body's own SQL, which no refresh has followed");
      }
    }
  }

  /** What a flush changes, such as the time of an audit, is no change by the program. */
  void afterFlush() {
    watches.replaceAll(old -> new Watch(old.name, old.call, old.start, old.start.get()));
  }

  void afterTransaction() {
    updated.clear();
    noted.clear();
  }

  void endWatches() {
    watches.clear();
  }
}
