package io.election.storage.file.internal;

import io.election.api.log.QueuedLogger;
import io.election.api.store.PersistentState;
import io.election.api.store.StoreException;
import io.election.api.store.StoreException.Problem;
import io.election.api.store.StoreLocation;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Keeps a save from overwriting a record that appeared after the store was opened (rule T11). A
 * store writes by path, and a volume that is mounted late puts other files at that path.
 */
public final class SaveGuard {

  /** Reads the record that is at the store's path now, and changes nothing. */
  @FunctionalInterface
  public interface Reader {
    Optional<PersistentState> read() throws StoreException;
  }

  private final StoreLocation location;
  private final BuiltInStore otherStore;
  private final boolean otherStoreHadRecord;

  /** The last state known to be on the disk, and those of the failed writes since then. */
  private final Set<PersistentState> own = new HashSet<>();

  public SaveGuard(StoreLocation location, BuiltInStore store) {
    this.location = location;
    this.otherStore = store.other();
    this.otherStoreHadRecord = otherStore.hasRecord(location.directory());
  }

  /**
   * Whether a node may save {@code next} over a record of its id that it neither loaded nor saved.
   * Replacing the record of another directory would leave an old copy on the mount point.
   */
  public static boolean mayReplace(PersistentState found, PersistentState next) {
    return found.directory() == next.directory()
        && next.term() >= found.term()
        && !next.configuration().isOlderThan(found.configuration());
  }

  /** Notes a state that the store has loaded or saved. */
  public void remember(PersistentState state) {
    own.clear();
    own.add(state);
  }

  /** Notes a state that the store is about to write. A failed write may still reach the disk. */
  public void expect(PersistentState state) {
    own.add(state);
  }

  /**
   * Lets a save go on, unless it would overwrite a record that a restart needs. A missing, damaged
   * or unreadable record may be replaced.
   */
  public void check(PersistentState next, Reader reader) throws StoreException {
    PersistentState found = readValid(reader);
    if (found != null && own.contains(found)) {
      remember(found);
      return;
    }
    // The next start would merge both records, and could prefer this one (rule T10).
    if (!otherStoreHadRecord && otherStore.hasRecord(location.directory())) {
      requireReadable(location.directory().resolve(otherStore.fileName()));
      throw restartNeeded("in store " + otherStore);
    }
    if (found == null) {
      return;
    }
    if (!mayReplace(found, next)) {
      throw restartNeeded("of term " + found.term());
    }
    remember(found);
    QueuedLogger.create()
        .log(
            System.Logger.Level.WARNING,
            appeared("of term " + found.term())
                + "; the node replaces it with its present record of term "
                + next.term()
                + "; never start the node on a directory that was at this path before, because its"
                + " older record could repeat tokens");
  }

  /** A file that cannot be read may be missing, or hold only the marker of a move. */
  private static void requireReadable(Path file) throws StoreException {
    try {
      Files.readAllBytes(file);
    } catch (IOException e) {
      throw StoreException.unavailable(file, "be read", e);
    }
  }

  private @Nullable PersistentState readValid(Reader reader) throws StoreException {
    try {
      return reader.read().orElse(null);
    } catch (StoreException refusal) {
      if (refusal.problem() == Problem.DAMAGED || refusal.problem() == Problem.UNAVAILABLE) {
        return null;
      }
      throw new OtherRecordException(
          refusal.problem(),
          location.directory()
              + " now holds a record that this node cannot use, and the node leaves it unchanged;"
              + " mount the right volume and restart the node ("
              + refusal.getMessage()
              + ")",
          refusal);
    }
  }

  private StoreException restartNeeded(String which) {
    return new OtherRecordException(
        Problem.UNAVAILABLE,
        appeared(which)
            + "; the node leaves it unchanged; if the volume is this node's, restart the node to use"
            + " that record",
        null);
  }

  private String appeared(String which) {
    return "a record "
        + which
        + " has appeared in "
        + location.directory()
        + ", perhaps because a volume was mounted late";
  }
}
