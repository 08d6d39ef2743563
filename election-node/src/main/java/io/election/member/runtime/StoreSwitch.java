package io.election.member.runtime;

import io.election.api.store.ElectionStore;
import io.election.api.store.ElectionStoreFactory;
import io.election.api.store.StoreException;
import io.election.api.store.StoreException.Problem;
import io.election.api.store.StoreLocation;
import io.election.storage.file.internal.BuiltInStore;
import io.election.storage.file.internal.RecordMover;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Finds a node's record when {@code election.storage} has changed (rule T9).
 *
 * @param chosen the store that the configuration names
 * @param all the stores on the class path
 */
public record StoreSwitch(
    ElectionStoreFactory chosen, List<ElectionStoreFactory> all, StoreLocation location) {

  /** Opens the chosen store, after moving the record of the other built-in store into it. */
  public ElectionStore open() throws StoreException {
    Path directory = location.directory();
    BuiltInStore source = source();
    if (source == null) {
      return chosen.open(location);
    }
    // The chosen store reports a directory that cannot be read.
    if (Files.exists(directory.resolve(source.fileName()), LinkOption.NOFOLLOW_LINKS)
        && source.hasRecord(directory)) {
      try {
        mover().move(location, source.other());
        NodeLog.info(
            "node %s moved its record from store %s to store %s in %s",
            location.nodeId(), source, chosen.name(), directory);
      } catch (StoreException failure) {
        return openBeside(source, failure);
      }
    }
    ElectionStore store = chosen.open(location);
    if (source.hasRecord(directory)) {
      // Another process has used the other store before this one got the lock.
      store.close();
      throw StoreException.inUse(directory);
    }
    return store;
  }

  /**
   * A node still starts beside another node's record, or an unreadable one that is clearly older
   * than its own. Any other record may hold its last vote.
   */
  private ElectionStore openBeside(BuiltInStore source, StoreException failure)
      throws StoreException {
    Path directory = location.directory();
    boolean isOlder = !source.wasUsedLast(directory) && source.other().wasUsedLast(directory);
    if (failure.problem() != Problem.FOREIGN && !isOlder) {
      throw failure;
    }
    ElectionStore store = chosen.open(location);
    NodeLog.warn(
        "node %s uses store %s and ignores the record in store %s, whose tokens may be higher: %s",
        location.nodeId(),
        chosen.name(),
        source,
        failure.problem() == Problem.DAMAGED ? "it is damaged" : failure.getMessage());
    return store;
  }

  /** Returns the store with the latest record, for a command that must not move it. */
  public ElectionStoreFactory lastUsed() {
    BuiltInStore source = source();
    return source != null && source.wasUsedLast(location.directory())
        ? PlugIns.storeNamed(source.toString(), all)
        : chosen;
  }

  /** Returns null if the chosen store is not built in. */
  private @Nullable BuiltInStore source() {
    if (chosen instanceof RecordMover) {
      return BuiltInStore.FILE;
    }
    return chosen.name().equals(BuiltInStore.FILE.toString()) ? BuiltInStore.H2 : null;
  }

  private RecordMover mover() throws StoreException {
    for (ElectionStoreFactory store : all) {
      if (store instanceof RecordMover mover) {
        return mover;
      }
    }
    throw new StoreException(
        Problem.UNAVAILABLE,
        location.directory()
            + " has a record in store h2; add io.election:storage-h2 for one start, which moves it");
  }
}
