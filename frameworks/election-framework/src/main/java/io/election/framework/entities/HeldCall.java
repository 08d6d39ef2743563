package io.election.framework.entities;

import io.election.engine.loop.GrantedCall;
import io.election.framework.entities.Comparison.Difference;
import io.election.framework.entities.Comparison.Unfit;
import jakarta.persistence.OptimisticLockException;
import java.util.Collections;
import java.util.Set;
import java.util.WeakHashMap;
import java.util.function.UnaryOperator;
import org.hibernate.engine.spi.EntityEntry;
import org.hibernate.exception.SQLGrammarException;

/** One locked call in one session: what its rules share, and the words of its failures. */
final class HeldCall {

  final HeldSession held;

  /** A retry has the same one. */
  final String identity;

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
      GrantedCall grant,
      HeldSession held,
      boolean isApart,
      UnaryOperator<RuntimeException> translation) {
    this.name = grant.call();
    this.identity = ClearedEntities.identityOf(grant);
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

  IllegalStateException refused(String entity, String cause) {
    return new IllegalStateException(refusal(entity, cause, "load it"));
  }

  IllegalStateException refused(EntityEntry entry, Unfit found) {
    return new IllegalStateException(
        refusal(found.name(), found.cause(), "load that " + entry.getEntityName()));
  }

  IllegalStateException refusedView(EntityEntry entry, Difference found, String cause) {
    String remedy = "pass the id of that " + entry.getEntityName() + ", or load it";
    return new IllegalStateException(refusal(found.name(), cause, remedy));
  }

  RuntimeException failsOptimistically(String entity, String cause) {
    return translation.apply(new OptimisticLockException(refusal(entity, cause, "load it")));
  }

  private String refusal(String what, String cause, String remedy) {
    return name
        + " is refused: "
        + what
        + " was loaded before the lock, and "
        + cause
        + "; "
        + remedy
        + " only inside the lock";
  }

  IllegalStateException unreadable(String entity, SQLGrammarException cause) {
    return new IllegalStateException(
        name
            + " is refused: its caller holds "
            + entity
            + ", which cannot be read again by its id; if only a native query fills it, mark it @Immutable. The statement was: "
            + cause.getSQL(),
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
