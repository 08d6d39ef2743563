package org.acme;

import io.election.api.store.ElectionStore;
import io.election.api.store.ElectionStoreFactory;
import io.election.api.store.PersistentState;
import io.election.api.store.StoreException;
import io.election.api.store.StoreLocation;
import java.nio.file.Path;
import java.util.ServiceLoader;

/** Saves votes in the H2 store, and prints the term after each restart. */
public final class SavedVotes {

  private SavedVotes() {}

  public static void main(String[] arguments) throws StoreException {
    ElectionStoreFactory stores =
        ServiceLoader.load(ElectionStoreFactory.class).stream()
            .map(ServiceLoader.Provider::get)
            .filter(factory -> factory.name().equals("h2"))
            .findFirst()
            .orElseThrow();
    StoreLocation location = new StoreLocation("orders", 1, Path.of(arguments[0]));
    long term = 0;
    for (int lastTerm : new int[] {4, 5, 300}) {
      try (ElectionStore store = stores.open(location)) {
        while (term < lastTerm) {
          store.save(PersistentState.ofTermAndVote(++term, 1));
        }
      }
      try (ElectionStore store = stores.open(location)) {
        System.out.println("term " + store.load().orElseThrow().term());
      }
    }
  }
}
