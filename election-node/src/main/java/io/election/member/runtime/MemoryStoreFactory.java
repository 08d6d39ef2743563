package io.election.member.runtime;

import io.election.api.store.ElectionStore;
import io.election.api.store.ElectionStoreFactory;
import io.election.api.store.PersistentState;
import io.election.api.store.StoreLocation;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A store for tests, which forgets when it is closed. Anywhere else a node could vote twice in one
 * term, so {@link MemberRuntime} offers it only in tests.
 */
final class MemoryStoreFactory implements ElectionStoreFactory {

  static final String NAME = "memory";

  @Override
  public String name() {
    return NAME;
  }

  @Override
  public boolean hasRecord(StoreLocation location) {
    return false;
  }

  @Override
  public ElectionStore open(StoreLocation location) {
    return new ElectionStore() {

      private volatile @Nullable PersistentState saved;

      @Override
      public Optional<PersistentState> load() {
        return Optional.ofNullable(saved);
      }

      @Override
      public void save(PersistentState state) {
        saved = state;
      }

      @Override
      public void close() {}
    };
  }
}
