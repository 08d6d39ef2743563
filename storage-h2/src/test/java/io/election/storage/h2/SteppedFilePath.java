package io.election.storage.h2;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import org.h2.store.fs.FilePath;
import org.h2.store.fs.FilePathWrapper;
import org.h2.store.fs.FileUtils;

/** Leads H2's own operations through a {@link SteppedFileSystem}. */
public final class SteppedFilePath extends FilePathWrapper {

  private static final String SCHEME = "stepped";

  private static volatile FileSystem files = FileSystems.getDefault();

  /** Returns the prefix of its paths, which lead to this file system from now on. */
  static String register(SteppedFileSystem stepped) {
    files = stepped;
    FilePath.register(new SteppedFilePath());
    return SCHEME + ":";
  }

  @Override
  public String getScheme() {
    return SCHEME;
  }

  private Path path() {
    return files.getPath(getBase().toString());
  }

  @Override
  public boolean exists() {
    return Files.exists(path());
  }

  @Override
  public boolean canWrite() {
    return Files.isWritable(path());
  }

  @Override
  public FileChannel open(String mode) throws IOException {
    return FileChannel.open(path(), FileUtils.modeToOptions(mode), FileUtils.NO_ATTRIBUTES);
  }
}
