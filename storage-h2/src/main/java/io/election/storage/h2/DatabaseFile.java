package io.election.storage.h2;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.election.api.internal.DiskSync;
import io.election.api.store.StoreException;
import io.election.storage.file.internal.PinnedDirectory;
import io.election.storage.h2.internal.ClosingFileSystem;
import io.election.storage.h2.internal.PinnedFileSystem;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Optional;
import org.h2.engine.Constants;
import org.h2.jdbcx.JdbcDataSource;

/** The database as a file: how H2 is told to open it, and what its refusals mean. */
final class DatabaseFile {

  static final String NAME = "election.mv.db";

  /** The database that is being built to replace one of schema 1, or to take a moved record. */
  static final String REPLACEMENT = "election-new.mv.db";

  /** H2 adds this to the name in the URL. */
  private static final String SUFFIX = ".mv.db";

  /**
   * <ul>
   *   <li>WRITE_DELAY=0: a commit is written at once; that a sync then really happens is up to
   *       {@link RecordTable}.
   *   <li>DB_CLOSE_ON_EXIT=FALSE: the store is closed by its owner; H2's own hook would close it
   *       under an election that is still handing over.
   *   <li>RETENTION_TIME=0: space that a save has set free may be used by the next. H2 keeps it for
   *       45 seconds because it does not sync; here each save is synced before the next begins, and
   *       the file keeps its size of a few pages.
   *   <li>MAX_COMPACT_TIME=0: closing does not move the record about.
   *   <li>CACHE_SIZE: KiB; one row needs none.
   *   <li>TRACE_LEVEL_FILE=0: no trace file; errors are thrown, not filed.
   *   <li>REUSE_SPACE=FALSE, only for H2 2.5: its header points to the part before the newest, so
   *       after a restart it finds the last save only at the end of the file. That file grows, and
   *       {@link H2ElectionStore} replaces it in time.
   * </ul>
   */
  private static final String SETTINGS =
      ";WRITE_DELAY=0;DB_CLOSE_ON_EXIT=FALSE;RETENTION_TIME=0;MAX_COMPACT_TIME=0"
          + ";CACHE_SIZE=64;TRACE_LEVEL_FILE=0"
          + (Constants.VERSION.startsWith("2.5.") ? ";REUSE_SPACE=FALSE" : "");

  private final PinnedDirectory directory;
  private final String fileSystem;
  private final Path path;
  private final String address;

  DatabaseFile(PinnedDirectory directory, String fileSystem) {
    this(directory, fileSystem, NAME);
  }

  private DatabaseFile(PinnedDirectory directory, String fileSystem, String name) {
    this.directory = directory;
    this.fileSystem = fileSystem;
    this.path = directory.file(name);
    String nameForH2 = name.substring(0, name.length() - SUFFIX.length());
    this.address = fileSystem + directory.file(nameForH2).toAbsolutePath().normalize() + SETTINGS;
  }

  Path path() {
    return path;
  }

  /**
   * Opens the database and brings its schema up to date.
   *
   * @param mustExist whether a store has saved here, so that an empty database has lost its record
   */
  Connection connect(boolean mustExist) throws StoreException {
    JdbcDataSource source = new JdbcDataSource();
    String wrappers = PinnedFileSystem.PREFIX + ClosingFileSystem.PREFIX;
    source.setURL("jdbc:h2:" + wrappers + address + (mustExist ? ";IFEXISTS=TRUE" : ""));
    return PinnedFileSystem.connect(directory, () -> connect(source, mustExist));
  }

  private Connection connect(JdbcDataSource source, boolean mustExist) throws StoreException {
    Connection connection = null;
    boolean ready = false;
    try {
      connection = ClosingFileSystem.connect(source);
      new Schema(source, path).bringUpToDate(mustExist);
      ready = true;
      return connection;
    } catch (SQLException | RuntimeException e) {
      throw DatabaseFailure.whenReading(path, e);
    } finally {
      if (!ready && connection != null) {
        closeQuietly(connection);
      }
    }
  }

  /**
   * Reads a database of schema 1 without writing to it. H2 changes every file that it opens for
   * writing, and a power cut at that moment can damage the file.
   *
   * @return empty for any other database
   */
  Optional<EarlierTable> readEarlier() throws StoreException {
    try {
      if (!Files.exists(path)
          || !Files.readString(path, ISO_8859_1).contains(EarlierTable.DEFINITION)) {
        return Optional.empty();
      }
      try (Connection connection = ClosingFileSystem.connect(readOnly())) {
        return Optional.of(EarlierTable.in(connection, path));
      }
    } catch (IOException | SQLException | RuntimeException e) {
      throw DatabaseFailure.whenReading(path, e);
    }
  }

  /** Reads the row of either schema without writing to the database. */
  RecordRow readUnchanged() throws StoreException {
    Optional<RecordRow> earlier = readEarlier().flatMap(EarlierTable::row);
    if (earlier.isPresent()) {
      return earlier.get();
    }
    try (Connection connection = ClosingFileSystem.connect(readOnly())) {
      new Schema(readOnly(), path).check(true);
      return new RecordTable(connection)
          .read()
          .orElseThrow(() -> StoreException.damaged(path, "its row is gone", null));
    } catch (SQLException | RuntimeException e) {
      throw DatabaseFailure.whenReading(path, e);
    }
  }

  private JdbcDataSource readOnly() {
    JdbcDataSource source = new JdbcDataSource();
    source.setURL(
        "jdbc:h2:" + ClosingFileSystem.PREFIX + address + ";IFEXISTS=TRUE;ACCESS_MODE_DATA=r");
    return source;
  }

  /** The row may be one save ahead of the count, by a crash between the two, and nothing else. */
  void requireLatest(long saves, long finishedSaves) throws StoreException {
    if (saves < finishedSaves || saves > finishedSaves + 1) {
      throw StoreException.damaged(
          path,
          "it shows save " + saves + ", but " + SaveCount.FILE + " says " + finishedSaves,
          null);
    }
  }

  /** Syncs a database that is not open. */
  void sync() throws IOException {
    DiskSync.file(path);
  }

  /**
   * Replaces the database by a new one that holds this row. The new one is complete and synced
   * before it gets the name, so a crash leaves one of the two whole (rule T1).
   */
  void replaceBy(RecordRow row) throws StoreException, SQLException, IOException {
    DatabaseFile replacement = new DatabaseFile(directory, fileSystem, REPLACEMENT);
    Files.deleteIfExists(replacement.path);
    Connection connection;
    try {
      connection = replacement.connect(false);
    } catch (StoreException failure) {
      directory.discardIfReplaced(replacement.path, failure);
      throw failure;
    }
    try {
      new RecordTable(connection).write(row);
    } finally {
      closeQuietly(connection);
    }
    directory.rename(replacement.path, path);
  }

  /**
   * Lets go of the files as they are. What was saved is synced already, and H2 must not mark the
   * database as cleanly closed: the next start writes over old parts of the file before it takes
   * that mark away, and if it is cut short between the two, H2 believes the mark and falls back to
   * a part from long ago (rule T3; found as a crash state).
   */
  static void closeQuietly(Connection connection) {
    try (connection;
        Statement shutdown = connection.createStatement()) {
      shutdown.execute("SHUTDOWN IMMEDIATELY");
    } catch (SQLException e) {
      // Said already, by the failure that led here, or without consequence.
    }
  }
}
