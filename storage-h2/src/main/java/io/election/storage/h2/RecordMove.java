package io.election.storage.h2;

import io.election.api.store.ElectionRecord;
import io.election.api.store.PersistentState;
import io.election.api.store.StoreException;
import io.election.api.store.StoreLocation;
import io.election.storage.file.internal.BuiltInStore;
import io.election.storage.file.internal.PinnedDirectory;
import io.election.storage.file.internal.RecordFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;

/**
 * Moves the record between the file store and H2, in a locked directory (rule T9). The target has
 * it durably before the source gives it up, and no file that holds a record is changed in place.
 */
record RecordMove(StoreLocation location, PinnedDirectory directory, DatabaseFile database) {

  void to(BuiltInStore target) throws StoreException {
    Path path = location.directory();
    BuiltInStore source = target.other();
    if (!source.hasRecord(path)) {
      return;
    }
    try {
      // A killed process may have left renames that a power cut would still undo.
      directory.sync();
      BuiltInStore last = source.wasUsedLast(path) ? source : target;
      PersistentState state =
          target.hasRecord(path) ? RecordMerge.of(read(last), read(last.other())) : read(source);
      if (target == BuiltInStore.H2) {
        writeDatabase(state);
        source.markMoved(directory);
      } else {
        new RecordFile(location, directory).write(state);
        source.markMoved(directory);
        directory.requirePinned();
        Files.delete(database.path());
      }
    } catch (IOException | SQLException | RuntimeException e) {
      throw StoreException.unavailable(path, "be switched to store " + target, e);
    }
  }

  private PersistentState read(BuiltInStore store) throws StoreException {
    if (store == BuiltInStore.FILE) {
      return new RecordFile(location, directory).read().orElseThrow();
    }
    RecordRow row = database.readUnchanged();
    database.requireLatest(row.saveCount(), new SaveCount(directory).read());
    return ElectionRecord.decode(location, database.path(), row.record());
  }

  private void writeDatabase(PersistentState state)
      throws StoreException, SQLException, IOException {
    SaveCount saves = new SaveCount(directory);
    long count = BuiltInStore.H2.hasRecord(location.directory()) ? saves.read() + 1 : 1;
    database.replaceBy(new RecordRow(ElectionRecord.encode(location, state), count));
    saves.write(count);
  }
}
