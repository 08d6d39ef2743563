package io.election.framework.entities;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.WeakHashMap;
import org.hibernate.collection.spi.PersistentCollection;
import org.hibernate.engine.spi.CollectionEntry;
import org.hibernate.engine.spi.CollectionKey;
import org.hibernate.engine.spi.EntityEntry;
import org.hibernate.engine.spi.PersistenceContext;
import org.hibernate.engine.spi.SessionImplementor;
import org.hibernate.persister.collection.CollectionPersister;
import org.hibernate.type.CollectionType;
import org.hibernate.type.ComponentType;
import org.hibernate.type.Type;

/**
 * Knows which collections of a session Hibernate has loaded by its own statements. A query may have
 * fetched only a part of any other one.
 */
final class WholeCollections {

  private final SessionImplementor session;
  private final LoadNotes notes;
  private final Set<CollectionEntry> whole = Collections.newSetFromMap(new WeakHashMap<>());

  /** What each running load may initialize. A load that fails leaves its list at the bottom. */
  private final Deque<List<PersistentCollection<?>>> loads = new ArrayDeque<>();

  WholeCollections(SessionImplementor session, LoadNotes notes) {
    this.notes = notes;
    this.session = session;
  }

  boolean contains(PersistentCollection<?> collection) {
    return whole.contains(context().getCollectionEntry(collection));
  }

  void add(PersistentCollection<?> collection) {
    CollectionEntry entry = context().getCollectionEntry(collection);
    if (entry != null) {
      whole.add(entry);
      notes.loaded(entry);
    }
  }

  int runningLoads() {
    return loads.size();
  }

  void loadBegins() {
    loads.push(new ArrayList<>());
  }

  void loadBegins(PersistentCollection<?> collection) {
    List<PersistentCollection<?>> batch = new ArrayList<>(List.of(collection));
    loads.push(batch);
    CollectionEntry entry = context().getCollectionEntry(collection);
    if (entry == null) {
      return;
    }
    CollectionPersister role = entry.getLoadedPersister();
    Object owner = entry.getLoadedKey();
    if (role == null || owner == null) {
      return;
    }
    int size = Math.max(role.getBatchSize(), session.getFetchBatchSize());
    if (size > 1) {
      for (Object key : context().getBatchFetchQueue().getCollectionBatch(role, owner, size)) {
        PersistentCollection<?> other =
            key == null ? null : context().getCollection(new CollectionKey(role, key));
        if (other != null && !other.wasInitialized()) {
          batch.add(other);
        }
      }
    }
  }

  /** An entity that a load by id or of a collection has read brings its eager collections whole. */
  void loaded(Object entity) {
    List<PersistentCollection<?>> running = loads.peek();
    boolean isFiltered = session.getLoadQueryInfluencers().hasEnabledFilters();
    EntityEntry entry = running != null || isFiltered ? context().getEntry(entity) : null;
    if (entry == null || !entry.getPersister().hasCollections()) {
      return;
    }
    List<PersistentCollection<?>> collections = new ArrayList<>();
    addCollections(entry.getPersister().getPropertyTypes(), entity, collections);
    if (running != null) {
      running.addAll(collections);
    } else {
      // A query may have fetched them under these filters.
      collections.stream()
          .map(context()::getCollectionEntry)
          .filter(Objects::nonNull)
          .forEach(notes::loaded);
    }
  }

  /** It runs without a lock too, so it calls no getter, which might load something. */
  private void addCollections(Type[] attributes, Object owner, List<PersistentCollection<?>> into) {
    for (Type attribute : attributes) {
      if (attribute instanceof ComponentType parts) {
        addCollections(parts.getSubtypes(), owner, into);
      } else if (attribute instanceof CollectionType type) {
        Object key = type.getKeyOfOwner(owner, session);
        CollectionPersister role =
            session.getFactory().getMappingMetamodel().getCollectionDescriptor(type.getRole());
        PersistentCollection<?> collection =
            key == null ? null : context().getCollection(new CollectionKey(role, key));
        if (collection != null) {
          into.add(collection);
        }
      }
    }
  }

  /** Returns the collections that the load has initialized. */
  List<PersistentCollection<?>> loadEnds() {
    List<PersistentCollection<?>> ended = loads.isEmpty() ? new ArrayList<>() : loads.pop();
    ended.removeIf(collection -> !collection.wasInitialized());
    ended.forEach(this::add);
    return ended;
  }

  private PersistenceContext context() {
    return session.getPersistenceContextInternal();
  }
}
