package io.election.member.runtime;

import io.election.api.store.ElectionStore;
import io.election.api.store.PersistentState;
import io.election.api.store.StoreException;
import io.election.storage.file.internal.OtherRecordException;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/** Notes that a save has found a record that it must not replace (rule T11). */
final class WatchedStore implements ElectionStore {

  private final ElectionStore store;
  private final CompletableFuture<String> firstRefusal = new CompletableFuture<>();
  private volatile @Nullable String refusal;

  WatchedStore(ElectionStore store) {
    this.store = store;
  }

  @Override
  public Optional<PersistentState> load() throws StoreException {
    return store.load();
  }

  @Override
  public void save(PersistentState state) throws StoreException {
    try {
      store.save(state);
      refusal = null;
    } catch (OtherRecordException found) {
      String cause = String.valueOf(found.getMessage());
      refusal = cause;
      firstRefusal.complete(cause);
      throw found;
    }
  }

  /** Returns the latest refusal, or null if a save has succeeded since. */
  @Nullable String refusal() {
    return refusal;
  }

  CompletionStage<String> firstRefusal() {
    return firstRefusal;
  }

  @Override
  public void close() {
    store.close();
  }
}
