package io.election.framework.entities;

import io.election.framework.entities.Comparison.Difference;
import io.election.framework.entities.Comparison.Fetched;
import java.util.ArrayList;
import java.util.List;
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
        throw call.refused(found.name(), Comparison.FETCHED);
      } else if (isReadOnly(entry) && found.isForeign()) {
        throw call.refused(found.name(), "it is read-only and differs from its row");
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
    PersistenceContext context = held.context();
    EntityEntry entry = context.getEntry(entity);
    context.setReadOnly(entity, context.isDefaultReadOnly());
    afterBody.add(
        () -> {
          if (entry.equals(context.getEntry(entity))
              && entry.getStatus() != Status.DELETED
              && !held.values.isChanged(entity)) {
            giveBack.forEach(Runnable::run);
            context.setReadOnly(entity, true);
          }
        });
  }

  void giveBack() {
    afterBody.forEach(Runnable::run);
    afterBody.clear();
  }
}
