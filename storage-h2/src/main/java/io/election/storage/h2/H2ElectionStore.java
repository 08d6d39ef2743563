package io.election.storage.h2;

import io.election.api.store.ElectionRecord;
import io.election.api.store.ElectionStore;
import io.election.api.store.PersistentState;
import io.election.api.store.StoreException;
import io.election.api.store.StoreLocation;
import io.election.storage.file.internal.BuiltInStore;
import io.election.storage.file.internal.PinnedDirectory;
import io.election.storage.file.internal.SaveGuard;
import java.io.IOException;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * One row in a database of its own, over one connection. After a failure the connection is dropped
 * and the next call opens the database anew, as H2 gives a database up that it could not write.
 *
 * <p>A database of schema 1 is only read. The first save replaces it as a whole. So does a save
 * that finds the open file deleted or changed by somebody else, if {@link SaveGuard} allows it, and
 * one that finds it too large.
 */
final class H2ElectionStore implements ElectionStore {

  /** Only a file whose space H2 does not use again reaches this size. */
  private static final long MOST_BYTES = 1 << 20;

  private final StoreLocation location;
  private final PinnedDirectory directory;
  private final DatabaseFile database;
  private final SaveCount saveCount;
  private final SaveGuard guard;

  private @Nullable Connection connection;
  private @Nullable FileStamp stamp;
  private long saves;

  /** Whether somebody else has deleted or changed the file since the last successful save. */
  private boolean isLost;

  private H2ElectionStore(StoreLocation location, PinnedDirectory directory, String fileSystem) {
    this.location = location;
    this.directory = directory;
    this.database = new DatabaseFile(directory, fileSystem);
    this.saveCount = new SaveCount(directory);
    this.guard = new SaveGuard(location, BuiltInStore.H2);
  }

  static H2ElectionStore open(StoreLocation location, String fileSystem) throws StoreException {
    H2ElectionStore store =
        new H2ElectionStore(location, PinnedDirectory.open(location.directory()), fileSystem);
    try {
      store.directory.run(() -> BuiltInStore.H2.refuseIfMoved(location.directory()));
      store.load();
      return store;
    } catch (StoreException | RuntimeException e) {
      store.close();
      throw e;
    }
  }

  @Override
  public Optional<PersistentState> load() throws StoreException {
    return directory.query(this::read);
  }

  private Optional<PersistentState> read() throws StoreException {
    try {
      Optional<EarlierTable> earlier = earlierTable();
      Optional<RecordRow> row = earlier.isPresent() ? earlier.get().row() : table().read();
      if (row.isEmpty()) {
        return Optional.empty();
      }
      PersistentState state = stateIn(row.get());
      guard.remember(state);
      return Optional.of(state);
    } catch (SQLException | RuntimeException e) {
      disconnect();
      throw DatabaseFailure.whenReading(database.path(), e);
    }
  }

  private PersistentState stateIn(RecordRow row) throws StoreException {
    return ElectionRecord.decode(location, database.path(), row.record());
  }

  @Override
  public void save(PersistentState state) throws StoreException {
    directory.pin();
    directory.run(() -> write(state));
    guard.remember(state);
  }

  private void write(PersistentState state) throws StoreException {
    if (stamp != null && !stamp.fits(database.path())) {
      isLost = true;
      disconnect();
    }
    // Without a connection, the save goes to whichever database is at the path now.
    if (connection == null) {
      guard.check(state, () -> Optional.of(stateIn(database.readUnchanged())));
    }
    guard.expect(state);
    boolean isTooLarge = stamp != null && stamp.size() > MOST_BYTES;
    RecordTable table = isLost || isTooLarge || earlierTable().isPresent() ? null : table();
    long count = (isLost ? savesAtPath() : saves) + 1;
    try {
      RecordRow row = new RecordRow(ElectionRecord.encode(location, state), count);
      if (table == null) {
        disconnect();
        database.replaceBy(row);
      } else {
        table.write(row);
        stamp = Objects.requireNonNull(stamp).renewed(database.path());
      }
      saveCount.write(count);
      saves = count;
      isLost = false;
    } catch (SQLException | RuntimeException | IOException e) {
      disconnect();
      throw StoreException.unavailable(database.path(), "be written", e);
    }
  }

  /** A new database must continue the count beside it, or a crash would leave the two apart. */
  private long savesAtPath() {
    try {
      return saveCount.read();
    } catch (StoreException damagedToo) {
      return saves;
    }
  }

  /** The table of schema 1, checked like the present one; empty if the database is not of it. */
  private Optional<EarlierTable> earlierTable() throws StoreException {
    Optional<EarlierTable> earlier = connection == null ? database.readEarlier() : Optional.empty();
    if (earlier.isPresent()) {
      long finishedSaves = saveCount.read();
      if (check(earlier.get().row(), finishedSaves)) {
        try {
          database.sync();
          finishInterruptedSave(finishedSaves);
        } catch (IOException e) {
          throw StoreException.unavailable(database.path(), "be made ready", e);
        }
      }
    }
    return earlier;
  }

  private RecordTable table() throws StoreException {
    if (connection == null) {
      connection = connect();
    }
    return new RecordTable(connection);
  }

  private Connection connect() throws StoreException {
    long finishedSaves = saveCount.read();
    Connection opened = database.connect(finishedSaves > 0);
    boolean ready = false;
    try {
      RecordTable table = new RecordTable(opened);
      if (check(table.read(), finishedSaves)) {
        table.sync();
        finishInterruptedSave(finishedSaves);
      }
      FileStamp opening = FileStamp.of(database.path());
      directory.requirePinned();
      stamp = opening;
      ready = true;
      return opened;
    } catch (SQLException | RuntimeException e) {
      throw DatabaseFailure.whenReading(database.path(), e);
    } catch (IOException e) {
      throw StoreException.unavailable(database.path(), "be made ready", e);
    } finally {
      if (!ready) {
        DatabaseFile.closeQuietly(opened);
      }
    }
  }

  /**
   * Refuses a row that is not the latest of this node, before anything is changed.
   *
   * @return whether there is a row
   */
  private boolean check(Optional<RecordRow> row, long finishedSaves) throws StoreException {
    saves = row.map(RecordRow::saveCount).orElse(0L);
    database.requireLatest(saves, finishedSaves);
    if (row.isPresent()) {
      stateIn(row.get());
    }
    return row.isPresent();
  }

  /**
   * What a process that was killed inside {@code save} has written will be acted upon from now on,
   * so it must not vanish: neither unsynced nor unnoticed. The caller has synced the database.
   */
  private void finishInterruptedSave(long finishedSaves) throws IOException {
    directory.sync();
    if (saves > finishedSaves) {
      saveCount.write(saves);
    }
  }

  private void disconnect() {
    if (connection != null) {
      DatabaseFile.closeQuietly(connection);
      connection = null;
      stamp = null;
    }
  }

  @Override
  public void close() {
    disconnect();
    directory.close();
  }
}
