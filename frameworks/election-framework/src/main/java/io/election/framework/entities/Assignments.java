package io.election.framework.entities;

import io.election.framework.entities.Comparison.Old;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Set;
import org.hibernate.Hibernate;
import org.hibernate.collection.spi.PersistentCollection;
import org.hibernate.engine.spi.CollectionEntry;
import org.hibernate.engine.spi.EntityEntry;
import org.hibernate.engine.spi.PersistenceContext;
import org.hibernate.engine.spi.Status;
import org.hibernate.persister.collection.CollectionPersister;
import org.hibernate.persister.entity.EntityPersister;
import org.hibernate.type.CollectionType;
import org.hibernate.type.Type;
import org.jspecify.annotations.Nullable;

/**
 * Rule 2: a changed value is assigned only to its entity's own attribute or collection, because
 * others may share the old object. Hibernate would not write a later change of that object, so such
 * a change fails the transaction.
 */
final class Assignments {

  private record Replaced(
      String name, Object owner, EntityEntry entry, Type type, Object copy, HeldCall call) {}

  private final Values values;
  private final PersistenceContext context;
  private final IdentityHashMap<Object, Replaced> replaced = new IdentityHashMap<>(0);
  private boolean hasAssigned;

  Assignments(Values values) {
    this.values = values;
    this.context = values.session().getPersistenceContextInternal();
  }

  /** Assigns the row's value, and returns what gives the old one back. */
  Runnable assign(Object entity, Old attribute, HeldCall call) {
    IdentityHashMap<Object, Type> before = mutableParts(entity);
    Runnable giveBack = attribute.copy().get();
    hasAssigned = true;
    mutableParts(entity).keySet().forEach(before::remove);
    before.forEach(
        (part, type) -> {
          Object copy = type.deepCopy(part, values.session().getFactory());
          replaced.put(
              part,
              new Replaced(
                  nameOf(attribute, entity), entity, context.getEntry(entity), type, copy, call));
        });
    return giveBack;
  }

  /** Returns the name of the entity's own attribute, also for a part of an embeddable. */
  private String nameOf(Old attribute, Object entity) {
    int part = attribute.name().indexOf('.', context.getEntry(entity).getEntityName().length() + 1);
    return part < 0 ? attribute.name() : attribute.name().substring(0, part);
  }

  /** It lasts as long as the owner is managed, because the caller may keep such an object too. */
  void requireReplacedUnchanged() {
    replaced.values().removeIf(old -> !old.entry.equals(context.getEntry(old.owner)));
    replaced.forEach(
        (part, old) -> {
          if (old.entry.getStatus() == Status.MANAGED
              && !values.same(old.type, old.copy, part)
              && !mutableParts(old.owner).containsKey(part)) {
            throw old.call.failsWrite(
                "a change to the "
                    + part.getClass().getSimpleName()
                    + " of "
                    + old.name
                    + " would be lost, because that object is from before the lock and has been replaced by a current one");
          }
        });
  }

  private IdentityHashMap<Object, Type> mutableParts(Object entity) {
    IdentityHashMap<Object, Type> found = new IdentityHashMap<>();
    EntityPersister owner = context.getEntry(entity).getPersister();
    Object[] all = owner.getValues(entity);
    for (int i = 0; i < all.length; i++) {
      Type type = owner.getPropertyTypes()[i];
      Collection<? extends @Nullable Object> each = Collections.singleton(all[i]);
      if (type instanceof CollectionType role) {
        each = Hibernate.isInitialized(all[i]) ? Elements.of(all[i]) : List.of();
        type = role.getElementType(values.session().getFactory());
      }
      for (Object part : each) {
        if (part != null && !Values.isUnfetched(part) && type.isMutable()) {
          found.put(part, type);
        }
      }
    }
    return found;
  }

  /** An assignment can change the hash of an entity, so that a set no longer finds it. */
  void hashSetsAgain() {
    if (hasAssigned) {
      hasAssigned = false;
      context.forEachCollectionEntry(this::hashAgain, true);
    }
  }

  private void hashAgain(PersistentCollection<?> held, CollectionEntry known) {
    CollectionPersister role = known.getLoadedPersister();
    if (held instanceof Set<?> set && held.wasInitialized() && !held.isDirty() && role != null) {
      Elements elements = new Elements(values, role);
      List<Object> all = new ArrayList<>(set);
      if (Values.isReference(elements.type()) && !set.containsAll(all)) {
        elements.copy(all, held, held.getOwner());
      }
    }
  }
}
