package io.election.storage.h2.internal;

import io.election.api.store.StoreException;
import io.election.storage.file.internal.PinnedDirectory;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.sql.Connection;
import org.h2.store.fs.FilePath;
import org.h2.store.fs.FilePathWrapper;

/**
 * Lets H2 open a database only in the pinned directory. H2 changes every file that it opens for
 * writing, and would make a missing directory anew on the mount point of an absent volume.
 */
public final class PinnedFileSystem extends FilePathWrapper {

  private static final String SCHEME = "election-pinned";

  /** Goes before the path in a URL. */
  public static final String PREFIX = SCHEME + ":";

  private static final ScopedValue<PinnedDirectory> DIRECTORY = ScopedValue.newInstance();

  /** Connects to a database whose URL has the {@link #PREFIX}. */
  public static Connection connect(
      PinnedDirectory directory, PinnedDirectory.Query<Connection> connecting)
      throws StoreException {
    FilePath.register(new PinnedFileSystem());
    return ScopedValue.where(DIRECTORY, directory).call(connecting::run);
  }

  @Override
  public String getScheme() {
    return SCHEME;
  }

  @Override
  public void createDirectory() {
    // H2 then fails to open its file.
  }

  @Override
  public FileChannel open(String mode) throws IOException {
    if (!DIRECTORY.isBound()) {
      return super.open(mode);
    }
    PinnedDirectory directory = DIRECTORY.get();
    directory.requirePinned();
    FileChannel channel = super.open(mode);
    try {
      directory.requirePinned();
      return channel;
    } catch (IOException replaced) {
      channel.close();
      throw replaced;
    }
  }
}
