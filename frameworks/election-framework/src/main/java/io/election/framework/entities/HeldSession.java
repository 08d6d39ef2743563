package io.election.framework.entities;

import io.election.api.Registration;
import io.election.engine.loop.GrantedCall;
import io.election.framework.entities.Rereading.Scope;
import java.io.Serializable;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.WeakHashMap;
import java.util.function.Function;
import java.util.function.Predicate;
import org.hibernate.Session;
import org.hibernate.SessionEventListener;
import org.hibernate.collection.spi.PersistentCollection;
import org.hibernate.engine.spi.CollectionEntry;
import org.hibernate.engine.spi.EntityEntry;
import org.hibernate.engine.spi.PersistenceContext;
import org.hibernate.engine.spi.SessionImplementor;
import org.hibernate.persister.collection.CollectionPersister;
import org.hibernate.persister.entity.EntityPersister;
import org.hibernate.type.Type;
import org.jspecify.annotations.Nullable;

/**
 * Decides when the entities of one Hibernate session are read again. A small session is read before
 * the body. In a large one, an entity is read when the body gets it, and any other is compared
 * before it is written. So is each entity of a session that a body has suspended. Like its session,
 * it serves one thread at a time.
 */
@SuppressWarnings("serial") // A session does not serialize its listeners.
final class HeldSession implements SessionEventListener {

  /** A session with no more entities is always small. */
  private static final int FEW = 20;

  /** All calls of a larger session read this many before their bodies, so a batch stays linear. */
  private static final int ALLOWANCE = 500;

  /** The session keeps its value alive, as a listener. */
  private static final WeakIdentityMap<HeldSession> ALL = new WeakIdentityMap<>();

  final WholeCollections whole;

  private final SessionImplementor session;
  private final Values values;

  /** The calls whose bodies run, the innermost first. */
  private final Deque<Rereading> running = new ArrayDeque<>();

  /** What a copy has brought into reach. */
  private final List<Object> late = new ArrayList<>();

  /** What a body with another session has been given in this transaction. */
  private final Set<EntityEntry> lent = Collections.newSetFromMap(new WeakHashMap<>());

  /** The last call, if its transaction has not ended. */
  private @Nullable Rereading unfinished;

  /** The last call that has suspended this transaction. */
  private @Nullable Rereading apart;

  /** The last call that has left old entities in the session. */
  private @Nullable Rereading partial;

  /** A call whose body has made a change that must never be written. */
  private @Nullable Rereading failed;

  private @Nullable Runnable leaveJta;
  private int allowance = ALLOWANCE;
  private boolean isReading;

  private HeldSession(SessionImplementor session) {
    this.session = session;
    this.values = new Values(session);
    this.whole = new WholeCollections(session);
  }

  static HeldSession of(SessionImplementor session) {
    HeldSession held = ALL.get(session);
    if (held == null) {
      held = new HeldSession(session);
      session.getEventListenerManager().addListener(held);
      ALL.put(session, held);
    }
    return held;
  }

  static Optional<HeldSession> find(@Nullable Object session) {
    return Optional.ofNullable(session).map(ALL::get);
  }

  static List<Object> delegatesOf(Function<Class<?>, List<Object>> sessions) {
    // In a transaction, the same objects stand for the sessions of that.
    if (JtaSessions.isInTransaction()) {
      return List.of();
    }
    return sessions.apply(Session.class).stream()
        .map(session -> ((Session) session).getDelegate())
        .toList();
  }

  /** Reads at most the given scope. */
  static Registration afterGrant(GrantedCall grant, Object manager, Scope most) {
    if (!(manager instanceof SessionImplementor session)
        || !session.isOpen()
        || session.getPersistenceContextInternal().getNumberOfManagedEntities() == 0) {
      return () -> {};
    }
    HibernateEvents.listenTo(session.getFactory());
    // The application may have a wrapper, and the events name the session itself.
    return of((SessionImplementor) session.getPersistenceContextInternal().getSession())
        .begin(grant, most);
  }

  private Registration begin(GrantedCall grant, Scope most) {
    if (most == Scope.ARGUMENTS) {
      Rereading call = new Rereading(grant.call(), session, whole, lent, most);
      read(call, Arguments.reachedFrom(grant.arguments()), false);
      call.forget();
      apart = call;
      partial = call;
      return call::afterBody;
    }
    int size = context().getNumberOfManagedEntities();
    boolean isSmall = most == Scope.ALL && size <= Math.max(FEW, allowance);
    Rereading call =
        new Rereading(grant.call(), session, whole, lent, isSmall ? Scope.ALL : Scope.USED);
    try {
      if (isSmall) {
        allowance = Math.max(0, allowance - size);
        read(call, entities(type -> true), true);
      } else {
        read(call, Arguments.reachedFrom(grant.arguments()), false);
      }
    } catch (RuntimeException refusal) {
      call.afterBody();
      throw refusal;
    }
    partial = isSmall ? null : call;
    running.push(call);
    return () -> afterBody(call);
  }

  private void afterBody(Rereading call) {
    running.remove(call);
    if (!session.isOpen()) {
      return;
    }
    unfinished = session.isTransactionInProgress() ? call : null;
    try {
      call.requireNoClash();
    } catch (IllegalStateException clash) {
      failed = call;
      throw clash;
    } finally {
      call.afterBody();
    }
  }

  // What the body gets

  void loaded(Object entity) {
    whole.loaded(entity);
    if (leaveJta == null
        && session.getTransactionCoordinator().getTransactionCoordinatorBuilder().isJta()) {
      leaveJta = JtaSessions.add(session);
    }
    if (partial != null && apart == null && values.held(entity) != null) {
      partial.mark(entity);
    }
    Rereading call = running.peek();
    if (call != null && !call.isComplete && values.held(entity) != null) {
      running.forEach(each -> each.mark(entity));
      List<Object> reached = new ArrayList<>();
      addReferences(entity, reached);
      bodyGetsAll(reached);
    }
  }

  /** Returns false if the entity's row is gone. A new session would read it at the first find. */
  boolean bodyGets(Object reference, boolean isFind) {
    Object entity = running.isEmpty() ? null : values.held(reference);
    if (entity == null) {
      return true;
    }
    Rereading call = running.element();
    boolean isUse = isFind && !isReading;
    if (isUse && call.use(entity)) {
      call.readAttributes(entity);
    }
    if (readsOnUse()) {
      bodyGetsAll(List.of(entity));
      if (isUse) {
        call.use(entity);
      }
    }
    return context().getEntry(entity) != null;
  }

  void bodyGetsElements(PersistentCollection<?> collection) {
    if (readsOnUse()) {
      List<Object> reached = new ArrayList<>();
      addElements(collection, reached);
      bodyGetsAll(reached);
    }
  }

  /** A native query names no tables. */
  void bodyQueries(Set<String> tables) {
    if (readsOnUse()) {
      bodyGetsAll(
          entities(
              type ->
                  tables.isEmpty()
                      || Arrays.<Serializable>stream(type.getQuerySpaces())
                          .anyMatch(tables::contains)));
    }
    beforeFlush();
  }

  /** Hibernate announces no query outside a transaction. */
  @Override
  public void jdbcPrepareStatementStart() {
    if (readsOnUse() && !session.isTransactionInProgress()) {
      bodyQueries(Set.of());
    }
  }

  private boolean readsOnUse() {
    return !running.isEmpty() && !running.element().isComplete;
  }

  private void bodyGetsAll(List<Object> references) {
    if (isReading) {
      late.addAll(references);
    } else {
      read(running.element(), references, false);
    }
  }

  private List<Object> entities(Predicate<EntityPersister> wanted) {
    return Arrays.stream(context().reentrantSafeEntityEntries())
        .filter(entity -> wanted.test(entity.getValue().getPersister()))
        .map(Map.Entry::getKey)
        .toList();
  }

  /** Reads these entities, and the held ones that they lead to. */
  private void read(Rereading call, List<Object> references, boolean mayClash) {
    isReading = true;
    try {
      for (List<Object> next = references; !next.isEmpty(); ) {
        List<Object> unread = new ArrayList<>();
        for (Object reference : next) {
          Object entity = values.held(reference);
          if (entity != null && call.mark(entity)) {
            unread.add(entity);
          }
        }
        call.read(unread, mayClash);
        next = new ArrayList<>(late);
        late.clear();
        for (Object entity : call.isComplete ? List.of() : unread) {
          addReferences(entity, next);
        }
      }
    } finally {
      isReading = false;
    }
  }

  private void addReferences(Object entity, List<Object> reached) {
    if (context().getEntry(entity) != null) {
      Values.visit(
          context().getEntry(entity).getPersister(),
          entity,
          (type, value) -> addReference(type, value, reached));
    }
  }

  private void addReference(Type type, Object value, List<Object> reached) {
    if (Values.isReference(type)) {
      reached.add(value);
    } else if (value instanceof PersistentCollection<?> collection) {
      addElements(collection, reached);
    } else if (type.isCollectionType()) {
      Elements.of(value).stream().filter(element -> element != null).forEach(reached::add);
    }
  }

  private void addElements(PersistentCollection<?> collection, List<Object> reached) {
    CollectionEntry entry = context().getCollectionEntry(collection);
    if (collection.wasInitialized() && entry != null && entry.getLoadedPersister() != null) {
      Elements elements = new Elements(values, entry.getLoadedPersister());
      for (Object element : Elements.of(collection)) {
        Values.visit(elements.type(), element, (type, value) -> addReference(type, value, reached));
      }
      if (collection instanceof Map<?, ?> map) {
        reached.addAll(map.keySet());
      }
    }
  }

  // What is written

  void beforeFlush() {
    running.forEach(Rereading::requireNoClash);
    if (failed != null) {
      failed.requireNoClash();
    }
    if (apart != null) {
      apart.beforeFlush(entities(type -> true));
    }
  }

  void afterFlush() {
    running.forEach(Rereading::afterFlush);
  }

  void beforeDelete(Object entity) {
    requireCurrent(entity, collection -> false);
  }

  void beforeUpdate(Object entity, @Nullable Object[] state) {
    requireCurrent(entity, collection -> false);
    Rereading call = running.isEmpty() ? unfinished : running.element();
    if (apart != null) {
      apart.mend(entity, state, true);
    } else if (call != null && call.use(entity)) {
      call.mend(entity, state, true);
    } else if (call == null && partial != null && partial.mark(entity)) {
      partial.mend(entity, state, false);
    }
  }

  /** Only a collection with a table of its own can overwrite what another transaction has added. */
  @SuppressWarnings("ReferenceEquality") // Only the same object counts.
  void beforeWriteOf(PersistentCollection<?> collection) {
    CollectionEntry entry = context().getCollectionEntry(collection);
    CollectionPersister role = entry == null ? null : entry.getLoadedPersister();
    if (role != null && !role.isInverse() && !role.isOneToMany() && collection.wasInitialized()) {
      requireCurrent(collection.getOwner(), other -> other == collection);
      // Hibernate writes only the changes of a set.
      if (apart != null && !(collection instanceof Set)) {
        apart.requireCurrentElements(collection, role.getAttributeMapping().getAttributeName());
      }
    }
  }

  private void requireCurrent(Object entity, Predicate<Object> collections) {
    Rereading call = running.isEmpty() ? unfinished : running.element();
    if (call != null && !call.isComplete) {
      call.requireCurrent(entity, collections);
    }
  }

  @Override
  public void transactionCompletion(boolean successful) {
    if (successful) {
      running.forEach(Rereading::afterCommit);
    }
    unfinished = null;
    apart = null;
    lent.clear();
    if (leaveJta != null) {
      leaveJta.run();
      leaveJta = null;
    }
  }

  @Override
  public void end() {
    transactionCompletion(false);
    ALL.remove(session);
  }

  private PersistenceContext context() {
    return session.getPersistenceContextInternal();
  }
}
