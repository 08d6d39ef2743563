package io.election.api.internal;

import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.READ;
import static java.nio.file.StandardOpenOption.TRUNCATE_EXISTING;
import static java.nio.file.StandardOpenOption.WRITE;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.OpenOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;

/**
 * Puts files and their names on stable storage (rule T1). Java cannot open a directory on Windows,
 * so the renamed file is synced there instead. A failed sync is an error on every system.
 */
public final class DiskSync {

  private DiskSync() {}

  /** Writes a file anew, and syncs its content. */
  public static void write(Path file, byte[] content) throws IOException {
    try (FileChannel channel = FileChannel.open(file, CREATE, TRUNCATE_EXISTING, WRITE)) {
      ByteBuffer buffer = ByteBuffer.wrap(content);
      while (buffer.hasRemaining()) {
        channel.write(buffer);
      }
      channel.force(true);
    }
  }

  /** Gives a synced file another name in its directory, atomically and durably. */
  public static void rename(Path source, Path target) throws IOException {
    Files.move(source, target, StandardCopyOption.ATOMIC_MOVE);
    renamed(target);
  }

  /** Makes the last rename to this name durable. */
  public static void renamed(Path target) throws IOException {
    if (OperatingSystem.isWindows()) {
      file(target);
    } else {
      Path parent = target.getParent();
      directory(parent == null ? target.resolveSibling("") : parent);
    }
  }

  /** Syncs the names in a directory. Does nothing on Windows. */
  public static void directory(Path directory) throws IOException {
    if (!OperatingSystem.isWindows()) {
      force(directory, READ);
    }
  }

  /** Syncs the content of a file. Only Windows needs a writable handle for that. */
  public static void file(Path file) throws IOException {
    force(file, OperatingSystem.isWindows() ? WRITE : READ);
  }

  private static void force(Path path, OpenOption access) throws IOException {
    try (FileChannel channel = FileChannel.open(path, access)) {
      channel.force(true);
    }
  }
}
