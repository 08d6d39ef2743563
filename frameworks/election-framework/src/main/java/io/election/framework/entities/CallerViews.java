package io.election.framework.entities;

import io.election.framework.entities.Comparison.Difference;
import io.election.framework.entities.Comparison.Fetched;
import java.util.ArrayList;
import java.util.List;
import org.hibernate.FlushMode;
import org.hibernate.engine.spi.EntityEntry;
import org.hibernate.engine.spi.PersistenceContext;
import org.hibernate.engine.spi.Status;

/**
 * Rule 4: a read-only entity or a fetched list is the caller's own view. A lookup sees it complete
 * until the body ends. As an argument, it is refused if it differs from its rows.
 */
final class CallerViews {

  private final HeldCall call;
  private final HeldSession held;
  private final List<Runnable> afterBody = new ArrayList<>();

  /** The read-only entities and proxies that the body may change. */
  private final List<Object> writable = new ArrayList<>();

  CallerViews(HeldCall call, HeldSession held) {
    this.call = call;
    this.held = held;
  }

  static boolean isView(EntityEntry entry, List<Difference> differences) {
    return isReadOnly(entry) || differences.stream().anyMatch(Fetched.class::isInstance);
  }

  static boolean isReadOnly(EntityEntry entry) {
    return entry.getStatus() == Status.READ_ONLY && entry.getPersister().isMutable();
  }

  void checkArgument(EntityEntry entry, List<Difference> differences) {
    for (Difference found : differences) {
      if (found instanceof Fetched) {
        throw call.refusedView(entry, found, Comparison.FETCHED);
      } else if (isReadOnly(entry) && found.isForeign()) {
        throw call.refusedView(entry, found, "it is read-only and differs from its row");
      }
    }
  }

  void lend(Fetched list) {
    afterBody.add(list.fill().get());
  }

  /** Lends values that have been assigned. */
  void lend(List<Runnable> giveBack) {
    afterBody.add(() -> giveBack.forEach(Runnable::run));
  }

  /** A new session would write the body's change to an entity that the caller only reads. */
  void lendReadOnly(Object entity, List<Runnable> giveBack) {
    makeWritable(entity, giveBack);
    Values.visit(
        held.context().getEntry(entity).getPersister(),
        entity,
        (_, value) -> {
          if (held.values.isReadOnlyProxy(value) && held.values.held(value) == null) {
            makeWritable(value, List.of());
          }
        });
  }

  private void makeWritable(Object reference, List<Runnable> giveBack) {
    PersistenceContext context = held.context();
    EntityEntry entry = context.getEntry(reference);
    context.setReadOnly(reference, context.isDefaultReadOnly());
    writable.add(reference);
    afterBody.add(
        () -> {
          boolean isHeld =
              entry == null
                  ? context.containsProxy(reference)
                  : entry.equals(context.getEntry(reference));
          if (isHeld && !awaitsFlush(reference)) {
            giveBack.forEach(Runnable::run);
            context.setReadOnly(reference, true);
          }
        });
  }

  /** An entity that stayed writable until a later flush would store its caller's changes too. */
  void giveBack() {
    try {
      if (mayFlush() && writable.stream().anyMatch(this::awaitsFlush)) {
        held.session.flush();
      }
    } finally {
      afterBody.forEach(Runnable::run);
      afterBody.clear();
      writable.clear();
    }
  }

  private boolean mayFlush() {
    return !writable.isEmpty()
        && held.session.isTransactionInProgress()
        && held.session.getHibernateFlushMode() != FlushMode.MANUAL;
  }

  private boolean awaitsFlush(Object reference) {
    Object entity = held.values.held(reference);
    return entity != null && held.values.awaitsFlush(entity, held.context().getEntry(entity));
  }
}
