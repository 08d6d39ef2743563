package io.election.storage.file;

import io.election.api.internal.DiskSync;
import io.election.api.store.ElectionStore;
import io.election.api.store.PersistentState;
import io.election.api.store.StoreException;
import io.election.api.store.StoreLocation;
import io.election.storage.file.internal.BuiltInStore;
import io.election.storage.file.internal.PinnedDirectory;
import io.election.storage.file.internal.RecordFile;
import io.election.storage.file.internal.SaveGuard;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.Optional;

/** One file, replaced as a whole and durably for each save (rule T1). */
final class FileElectionStore implements ElectionStore {

  static final String RECORD_FILE = BuiltInStore.FILE.fileName();

  private final RecordFile record;
  private final PinnedDirectory directory;
  private final Path file;
  private final SaveGuard guard;

  private FileElectionStore(StoreLocation location, PinnedDirectory directory) {
    this.record = new RecordFile(location, directory);
    this.directory = directory;
    this.file = directory.file(RECORD_FILE);
    this.guard = new SaveGuard(location, BuiltInStore.FILE);
  }

  static FileElectionStore open(StoreLocation location) throws StoreException {
    FileElectionStore store =
        new FileElectionStore(location, PinnedDirectory.open(location.directory()));
    try {
      store.directory.run(() -> BuiltInStore.FILE.refuseIfMoved(location.directory()));
      store.directory.run(store::finishInterruptedSave);
      store.load();
      return store;
    } catch (StoreException | RuntimeException e) {
      store.close();
      throw e;
    }
  }

  /**
   * A process that was killed inside {@code save} leaves a temporary file, which counts for
   * nothing, or a record that was renamed but not synced, which will be acted upon and so must not
   * vanish.
   */
  private void finishInterruptedSave() throws StoreException {
    try {
      directory.discardInterruptedReplace(RECORD_FILE);
      if (!Files.notExists(file, LinkOption.NOFOLLOW_LINKS)) {
        DiskSync.renamed(file);
      }
    } catch (IOException e) {
      throw StoreException.unavailable(file, "be made ready", e);
    }
  }

  @Override
  public Optional<PersistentState> load() throws StoreException {
    Optional<PersistentState> state = directory.query(record::read);
    state.ifPresent(guard::remember);
    return state;
  }

  @Override
  public void save(PersistentState state) throws StoreException {
    directory.pin();
    directory.run(
        () -> {
          guard.check(state, record::read);
          guard.expect(state);
          record.write(state);
        });
    guard.remember(state);
  }

  @Override
  public void close() {
    directory.close();
  }
}
