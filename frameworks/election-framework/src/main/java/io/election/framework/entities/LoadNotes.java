package io.election.framework.entities;

import java.util.HashMap;
import java.util.Map;
import java.util.WeakHashMap;
import org.hibernate.collection.spi.PersistentCollection;
import org.hibernate.engine.spi.CollectionEntry;
import org.hibernate.engine.spi.SessionImplementor;
import org.hibernate.internal.FilterImpl;
import org.hibernate.persister.collection.CollectionPersister;
import org.jspecify.annotations.Nullable;

/** Keeps what Hibernate forgets about the load of a collection: its filters, and its order. */
final class LoadNotes {

  private final SessionImplementor session;
  private final Map<CollectionEntry, Map<String, Object>> filters = new WeakHashMap<>(0);
  private final Map<CollectionEntry, Object> firstSnapshots = new WeakHashMap<>(0);

  LoadNotes(SessionImplementor session) {
    this.session = session;
  }

  void loaded(CollectionEntry entry) {
    Map<String, Object> enabled = filtersOf(entry);
    if (enabled.isEmpty()) {
      filters.remove(entry);
    } else {
      filters.put(entry, enabled);
    }
  }

  boolean hasFiltersOfItsLoad(CollectionEntry entry) {
    return filtersOf(entry).equals(filters.getOrDefault(entry, Map.of()));
  }

  /** Returns the enabled filters with their parameters, unless none concerns this collection. */
  private Map<String, Object> filtersOf(CollectionEntry entry) {
    CollectionPersister role = entry.getLoadedPersister();
    if (role == null || !role.isAffectedByEnabledFilters(session)) {
      return Map.of();
    }
    Map<String, Object> enabled = new HashMap<>();
    for (String name : session.getLoadQueryInfluencers().getEnabledFilterNames()) {
      if (session.getEnabledFilter(name) instanceof FilterImpl filter) {
        enabled.put(name, new HashMap<>(filter.getParameters()));
      }
    }
    return enabled;
  }

  /** A flush gives the snapshot the order of the collection, which the caller may have sorted. */
  void beforeFlush(PersistentCollection<?> collection) {
    CollectionEntry entry = session.getPersistenceContextInternal().getCollectionEntry(collection);
    CollectionPersister role = entry == null ? null : entry.getLoadedPersister();
    Object snapshot = collection.getStoredSnapshot();
    if (role != null && Elements.isSorted(role) && snapshot != null) {
      firstSnapshots.putIfAbsent(entry, snapshot);
    }
  }

  /** Returns the elements in the order in which the database has last given them. */
  @Nullable Object inLoadedOrder(CollectionEntry entry, PersistentCollection<?> collection) {
    return firstSnapshots.getOrDefault(entry, collection.getStoredSnapshot());
  }

  void readAgain(CollectionEntry entry) {
    firstSnapshots.remove(entry);
  }
}
