package org.acme;

import io.election.api.store.ElectionRecord;
import io.election.api.store.ElectionStore;
import io.election.api.store.ElectionStoreFactory;
import io.election.api.store.PersistentState;
import io.election.api.store.StoreException;
import io.election.api.store.StoreLocation;
import jakarta.enterprise.context.ApplicationScoped;
import java.util.Optional;

/** A store as the guide describes it, but in memory. */
@ApplicationScoped
public class OwnStore implements ElectionStoreFactory {

  private volatile String text;

  @Override
  public String name() {
    return "acme";
  }

  @Override
  public boolean hasRecord(StoreLocation location) {
    return text != null;
  }

  @Override
  public ElectionStore open(StoreLocation location) {
    return new ElectionStore() {
      @Override
      public Optional<PersistentState> load() throws StoreException {
        return text == null
            ? Optional.empty()
            : Optional.of(ElectionRecord.decode(location, location.directory(), text));
      }

      @Override
      public void save(PersistentState state) {
        text = ElectionRecord.encode(location, state);
      }

      @Override
      public void close() {}
    };
  }
}
