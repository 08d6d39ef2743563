package io.election.member.runtime;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.election.api.internal.DiskSync;
import io.election.api.store.ElectionStore;
import io.election.api.store.PersistentState;
import io.election.api.store.StoreException;
import io.election.engine.FirstDirectory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Keeps a node's {@link FirstDirectory} beside its data directory (rule B8). The file is hidden, so
 * that {@code node-*} and {@code *} list only directories.
 */
final class FirstDirectoryFile {

  private final Path file;
  private final int nodeId;
  private volatile @Nullable FirstDirectory known;

  /**
   * Reads nothing yet.
   *
   * @param directory the node's own
   */
  FirstDirectoryFile(Path directory, int nodeId) {
    this.file = directory.toAbsolutePath().resolveSibling(".node-" + nodeId + ".first-directory");
    this.nodeId = nodeId;
  }

  /** Returns what the file says, or null. Nobody has heard the vote that a torn file was for. */
  @Nullable FirstDirectory read() {
    try {
      List<String> lines = Files.readAllLines(file, US_ASCII);
      return lines.size() == 2 && lines.stream().allMatch(line -> line.matches("[0-9a-f]{16}"))
          ? new FirstDirectory(
              HexFormat.fromHexDigitsToLong(lines.get(0)),
              HexFormat.fromHexDigitsToLong(lines.get(1)))
          : null;
    } catch (IOException none) {
      return null;
    }
  }

  /** Returns a store whose saves also write this file when that is due, before they return. */
  ElectionStore keptBy(ElectionStore store) {
    known = read();
    return new ElectionStore() {
      @Override
      public Optional<PersistentState> load() throws StoreException {
        return store.load();
      }

      @Override
      public void save(PersistentState state) throws StoreException {
        store.save(state);
        FirstDirectory first = FirstDirectory.toRemember(state, nodeId, known);
        if (first != null) {
          known = first;
          write(first);
        }
      }

      @Override
      public void close() {
        store.close();
      }
    };
  }

  /** A node needs to write only its own directory, so it goes on after a failure. */
  private void write(FirstDirectory first) {
    HexFormat hex = HexFormat.of();
    String text = hex.toHexDigits(first.birth()) + "\n" + hex.toHexDigits(first.directory()) + "\n";
    try {
      DiskSync.write(file, text.getBytes(US_ASCII));
      DiskSync.directory(file.resolveSibling(""));
    } catch (IOException failure) {
      NodeLog.debug(failure, "the first directory is not remembered");
    }
  }
}
