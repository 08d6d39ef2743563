package io.election.framework.entities;

import io.election.framework.entities.Rereading.Reason;
import java.util.ArrayList;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.hibernate.collection.spi.PersistentCollection;
import org.hibernate.engine.spi.CollectionEntry;
import org.hibernate.engine.spi.EntityEntry;
import org.hibernate.type.Type;

/**
 * Rule 1: the row of a held entity is read when the body gets it: as an argument, by its id, by a
 * query, or through another entity. A small session is first read as a whole, because the body may
 * reach an entity unseen.
 */
final class Lookups {

  private final HeldCall call;
  private final HeldSession held;

  /** What the body can have got. */
  private final Set<EntityEntry> got = HeldCall.entries();

  /** What the arguments lead to. A find leaves it as it is, as in any session. */
  private final Set<EntityEntry> given = HeldCall.entries();

  private final int loadsOfCaller;

  Lookups(HeldCall call, HeldSession held) {
    this.call = call;
    this.held = held;
    this.loadsOfCaller = held.whole.runningLoads();
  }

  void beforeBody(List<Object> arguments, boolean isSmall) {
    if (isSmall) {
      call.rereading.makeCurrent(held.entitiesOf(Set.of()), Reason.HELD);
    }
    follow(Arguments.reachedFrom(arguments, _ -> false, held.values), Reason.ARGUMENT);
    given.addAll(got);
  }

  boolean mayHaveGot(EntityEntry entry) {
    return got.contains(entry);
  }

  /** Returns false if the entity's row is gone. A new session would read it at the first find. */
  boolean finds(Object reference) {
    Object entity = held.values.held(reference);
    if (entity == null) {
      return true;
    }
    EntityEntry entry = held.context().getEntry(entity);
    if (!call.own.contains(entry) && !given.contains(entry)) {
      Reason reason = call.current.contains(entry) ? Reason.AGAIN : Reason.LOOKUP;
      if (!call.rereading.makeCurrent(List.of(entity), reason).isEmpty()) {
        held.outdated.missed(entity, true);
        return false;
      }
      call.own.add(entry);
    }
    gets(entity);
    return true;
  }

  void gets(Object reference) {
    follow(List.of(reference), Reason.LOOKUP);
  }

  void getsElements(PersistentCollection<?> collection) {
    List<Object> reached = new ArrayList<>();
    addElements(collection, reached);
    follow(reached, Reason.LOOKUP);
  }

  /** A query may give any entity of its tables that has a row. A native one names no tables. */
  void queries(Set<String> tables) {
    follow(currentEntitiesOf(tables), Reason.LOOKUP);
  }

  /** An update gives no entity, but a later read could not tell its changes from a rival's. */
  void updates(Set<String> tables) {
    currentEntitiesOf(tables);
  }

  private List<Object> currentEntitiesOf(Set<String> tables) {
    List<Object> candidates = new ArrayList<>(held.entitiesOf(tables));
    Set<Object> gone = Collections.newSetFromMap(new IdentityHashMap<>());
    gone.addAll(call.rereading.makeCurrent(candidates, Reason.LOOKUP));
    gone.forEach(entity -> held.outdated.missed(entity, false));
    candidates.removeIf(gone::contains);
    return candidates;
  }

  /** A statement is a query unless it loads by id or a collection, which has its own event. */
  void preparesStatement() {
    if (held.whole.runningLoads() <= loadsOfCaller) {
      queries(Set.of());
    }
  }

  /** Reads these entities, and the held ones that they lead to. */
  private void follow(List<Object> references, Reason reason) {
    List<Object> next = references;
    while (!next.isEmpty()) {
      List<Object> entities = notGotYet(next);
      held.outdated.refuseGone(call.rereading.makeCurrent(entities, reason), call);
      next = new ArrayList<>();
      for (Object entity : entities) {
        got.add(held.context().getEntry(entity));
        addReferences(entity, next);
      }
    }
  }

  private List<Object> notGotYet(List<Object> references) {
    List<Object> entities = new ArrayList<>();
    Set<Object> once = Collections.newSetFromMap(new IdentityHashMap<>());
    for (Object reference : references) {
      Object entity = held.values.held(reference);
      if (entity != null && !got.contains(held.context().getEntry(entity)) && once.add(entity)) {
        entities.add(entity);
      }
    }
    return entities;
  }

  private void addReferences(Object entity, List<Object> reached) {
    EntityEntry entry = held.context().getEntry(entity);
    if (entry != null) {
      Values.visit(
          entry.getPersister(), entity, (type, value) -> addReference(type, value, reached));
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
    CollectionEntry entry = held.context().getCollectionEntry(collection);
    if (collection.wasInitialized() && entry != null && entry.getLoadedPersister() != null) {
      Elements elements = new Elements(held.values, entry.getLoadedPersister());
      for (Object element : Elements.of(collection)) {
        Values.visit(elements.type(), element, (type, value) -> addReference(type, value, reached));
      }
      if (collection instanceof Map<?, ?> map) {
        reached.addAll(map.keySet());
      }
    }
  }
}
