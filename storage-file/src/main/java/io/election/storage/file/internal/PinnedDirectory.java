package io.election.storage.file.internal;

import io.election.api.internal.DiskSync;
import io.election.api.store.NodeDirectory;
import io.election.api.store.StoreException;
import io.election.api.store.StoreException.Problem;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.ProviderMismatchException;
import java.nio.file.SecureDirectoryStream;
import java.nio.file.attribute.BasicFileAttributeView;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Keeps a start or a save of a built-in store within one directory (rule T11). A store works by
 * path, and a volume can be mounted there or unmounted between any two steps.
 */
public final class PinnedDirectory implements AutoCloseable {

  /** Reads or writes files of the directory. */
  @FunctionalInterface
  public interface Work {
    void run() throws StoreException;
  }

  /** Reads files of the directory. */
  @FunctionalInterface
  public interface Query<T> {
    T run() throws StoreException;
  }

  private interface Change {
    void make(SecureDirectoryStream<Path> open) throws IOException;
  }

  private static final String DEVICE = "unix:dev";

  private final Path path;
  private final NodeDirectory locked;

  /** The directory's inode; null on Windows, where an open directory cannot be replaced. */
  private @Nullable Object pinned;

  /** The number of mounts that lead to the pinned directory. */
  private int pinnedMounts;

  /** The same for the directory in which work last succeeded, and which thus has the record. */
  private int usedMounts;

  private PinnedDirectory(Path path) throws StoreException {
    this.path = path;
    // The pin precedes the lock, so that a start cannot use a directory that it has not locked.
    pin();
    this.locked = NodeDirectory.open(path);
  }

  /** Locks and pins the directory, and makes it if it is missing. */
  public static PinnedDirectory open(Path path) throws StoreException {
    if (!Files.isDirectory(path)) {
      NodeDirectory.open(path).close();
    }
    return new PinnedDirectory(path);
  }

  /**
   * Accepts the directory that is at the path now, unless an unmount has uncovered it. A restart on
   * the volume would not find a save there. A save then asks {@link SaveGuard}.
   */
  public void pin() throws StoreException {
    Object found = identity();
    if (Objects.equals(pinned, found)) {
      return;
    }
    int mounts = mounts();
    if (mounts < usedMounts) {
      throw new StoreException(
          Problem.UNAVAILABLE,
          path + " has lost its volume; mount it again, and do not restart the node before that");
    }
    pinned = found;
    pinnedMounts = mounts;
  }

  /** Counts the changes of device along the path. Returns 0 if the platform does not tell them. */
  private int mounts() {
    try {
      int mounts = 0;
      Path inner = path.toRealPath();
      for (Path outer = inner.getParent(); outer != null; outer = outer.getParent()) {
        if (!Files.getAttribute(inner, DEVICE).equals(Files.getAttribute(outer, DEVICE))) {
          mounts++;
        }
        inner = outer;
      }
      return mounts;
    } catch (IOException | RuntimeException unknown) {
      return 0;
    }
  }

  /** Runs the work as {@link #query} does. */
  public void run(Work work) throws StoreException {
    query(
        () -> {
          work.run();
          return true;
        });
  }

  /**
   * Runs the query, and fails if the pinned directory is then out of reach. That failure replaces
   * the query's own, which could call a sound record damaged.
   */
  public <T> T query(Query<T> query) throws StoreException {
    T result;
    try {
      result = query.run();
    } catch (StoreException failure) {
      check();
      throw failure;
    }
    check();
    usedMounts = pinnedMounts;
    return result;
  }

  /** Stops work that is about to change a file of another directory. */
  public void requirePinned() throws IOException {
    try {
      check();
    } catch (StoreException changed) {
      throw new IOException(changed.getMessage(), changed);
    }
  }

  private void check() throws StoreException {
    if (!Objects.equals(pinned, identity())) {
      throw new StoreException(Problem.UNAVAILABLE, replaced());
    }
  }

  private String replaced() {
    return path
        + " was replaced while the node used it, perhaps because a volume was mounted late;"
        + " if the start has failed, restart the node on its own volume";
  }

  private @Nullable Object identity() throws StoreException {
    try {
      // Only a process that may enter the directory can look up the dot.
      return Files.readAttributes(path.resolve("."), BasicFileAttributes.class).fileKey();
    } catch (NoSuchFileException e) {
      throw new StoreException(
          Problem.UNAVAILABLE,
          path
              + " is missing, perhaps because its volume was unmounted; bring it back, and do not"
              + " restart the node before that",
          e);
    } catch (IOException e) {
      throw StoreException.unavailable(path, "be used as a data directory", e);
    }
  }

  public Path file(String name) {
    return locked.file(name);
  }

  /** Does what {@link NodeDirectory#replace} does, but only in the pinned directory. */
  public void replace(String name, byte[] content) throws IOException {
    Path temporary = file(name + NodeDirectory.TEMPORARY_SUFFIX);
    // If the write goes to another directory, the rename must find no older file in this one.
    inOpenDirectory(open -> deleteIfExists(open, temporary));
    try {
      DiskSync.write(temporary, content);
      rename(temporary, file(name));
    } catch (IOException failure) {
      discardIfReplaced(temporary, failure);
      throw failure;
    }
  }

  /** Renames a synced file, durably. A volume that comes meanwhile may have one of that name. */
  public void rename(Path source, Path target) throws IOException {
    requirePinned();
    if (inOpenDirectory(open -> open.move(source.getFileName(), open, target.getFileName()))) {
      DiskSync.renamed(target);
    } else {
      DiskSync.rename(source, target);
    }
  }

  /** Removes a temporary file that failed work may have made in another directory. */
  public void discardIfReplaced(Path temporary, Exception failure) {
    try {
      if (!Objects.equals(pinned, identity())) {
        Files.deleteIfExists(temporary);
      }
    } catch (IOException | StoreException e) {
      failure.addSuppressed(e);
    }
  }

  /** Makes a change that no mount can redirect. Returns false if the platform cannot do that. */
  private boolean inOpenDirectory(Change change) throws IOException {
    try (DirectoryStream<Path> stream = Files.newDirectoryStream(path)) {
      if (!(stream instanceof SecureDirectoryStream<Path> open)) {
        return false;
      }
      BasicFileAttributeView view = open.getFileAttributeView(BasicFileAttributeView.class);
      if (!Objects.equals(pinned, view.readAttributes().fileKey())) {
        throw new IOException(replaced());
      }
      change.make(open);
      return true;
    } catch (ProviderMismatchException wrapped) {
      // A file system that wraps another one may return that one's stream.
      return false;
    }
  }

  private static void deleteIfExists(SecureDirectoryStream<Path> open, Path file)
      throws IOException {
    try {
      open.deleteFile(file.getFileName());
    } catch (NoSuchFileException ignored) {
      // Only a failed save leaves this file.
    }
  }

  public void discardInterruptedReplace(String name) throws IOException {
    locked.discardInterruptedReplace(name);
  }

  public void sync() throws IOException {
    locked.sync();
  }

  @Override
  public void close() {
    locked.close();
  }
}
