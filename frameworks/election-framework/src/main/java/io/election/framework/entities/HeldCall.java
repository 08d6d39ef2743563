package io.election.framework.entities;

import jakarta.persistence.OptimisticLockException;
import java.util.Collections;
import java.util.Set;
import java.util.WeakHashMap;
import java.util.function.UnaryOperator;
import org.hibernate.engine.spi.EntityEntry;

/** One locked call in one session: what its rules share, and the words of its failures. */
final class HeldCall {

  final HeldSession held;

  /** Whether the body has suspended the session's transaction. */
  final boolean isApart;

  /** What has been made current since the grant. */
  final Set<EntityEntry> current = entries();

  /** What the body has loaded, found or written, as in a session of its own. */
  final Set<EntityEntry> own = entries();

  final Rereading rereading;
  final Lookups lookups;
  final CallerViews views;
  final Writes writes;

  /** Whether the body runs, or its caller's transaction still keeps the lock. */
  boolean isLocked = true;

  /** Whether some of the body's work may have committed. */
  boolean hasCommitted;

  private final String name;
  private final UnaryOperator<RuntimeException> translation;

  HeldCall(
      String name, HeldSession held, boolean isApart, UnaryOperator<RuntimeException> translation) {
    this.name = name;
    this.held = held;
    this.isApart = isApart;
    this.hasCommitted = isApart;
    this.translation = translation;
    this.rereading = new Rereading(this, held);
    this.lookups = new Lookups(this, held);
    this.views = new CallerViews(this, held);
    this.writes = new Writes(this, held);
  }

  /** Returns a new set that forgets what the session has detached or refreshed. */
  static Set<EntityEntry> entries() {
    return Collections.newSetFromMap(new WeakHashMap<>());
  }

  void loaded(EntityEntry entry) {
    current.add(entry);
    own.add(entry);
  }

  void afterBody() {
    views.giveBack();
    writes.afterBody();
    held.outdated.afterBody();
  }

  IllegalStateException refused(String what, String cause) {
    return new IllegalStateException(refusal(what, cause));
  }

  RuntimeException failsOptimistically(String what, String cause) {
    return translation.apply(new OptimisticLockException(refusal(what, cause)));
  }

  private String refusal(String what, String cause) {
    return name
        + " is refused: "
        + what
        + " was loaded before the lock, and "
        + cause
        + "; load it only inside the lock";
  }

  IllegalStateException unreadable(String statement, RuntimeException cause) {
    return new IllegalStateException(
        name
            + " is refused: its caller holds an entity that cannot be read again by its id; if only a native query fills it, mark it @Immutable or detach it first. The statement was: "
            + statement,
        cause);
  }

  /** Dooms the transaction, and returns why. */
  IllegalStateException failsWrite(String cause) {
    if (held.session.isTransactionInProgress()) {
      held.session.markForRollbackOnly();
    }
    return new IllegalStateException(
        (hasCommitted
                ? "a write after the commit of " + name + " is refused"
                : name + " is rolled back")
            + ": "
            + cause
            + "; load and change that entity only inside the lock");
  }
}
