package io.election.storage.h2;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.FileTime;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Shows whether somebody else has deleted, replaced or changed a file. H2 keeps its file open, and
 * would go on writing where no restart looks.
 *
 * @param identity the inode; null on Windows, where an open file cannot be replaced
 */
record FileStamp(@Nullable Object identity, long size, FileTime written) {

  static FileStamp of(Path file) throws IOException {
    BasicFileAttributes attributes = Files.readAttributes(file, BasicFileAttributes.class);
    return new FileStamp(attributes.fileKey(), attributes.size(), attributes.lastModifiedTime());
  }

  /** Whether the file is unchanged, and could be opened again. */
  boolean fits(Path file) {
    try {
      return equals(of(file)) && Files.isReadable(file) && Files.isWritable(file);
    } catch (IOException gone) {
      return false;
    }
  }

  /** Returns the stamp after a write of our own, during which the file may have been replaced. */
  FileStamp renewed(Path file) throws IOException {
    FileStamp now = of(file);
    if (!Objects.equals(identity, now.identity)) {
      throw new IOException("the file was replaced");
    }
    return now;
  }
}
