package io.election.storage.file.internal;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.election.api.store.StoreException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Locale;

/**
 * Recognizes the record of a built-in store without that store's jar. Each store has one file that
 * every save replaces. A move leaves a marker in that file, which earlier versions refuse as
 * damaged, so they cannot start afresh beside the moved record (rule T9).
 */
public enum BuiltInStore {
  FILE("election.record"),
  H2("election.saves");

  /** Copying a directory gives its files almost the same time, in any order. */
  private static final long SAME_TIME_MILLIS = 1000;

  private final String fileName;

  BuiltInStore(String fileName) {
    this.fileName = fileName;
  }

  public String fileName() {
    return fileName;
  }

  public BuiltInStore other() {
    return this == FILE ? H2 : FILE;
  }

  /** Whether it has a record in the directory. An unreadable one counts. */
  public boolean hasRecord(Path directory) {
    return !Files.notExists(directory.resolve(fileName), LinkOption.NOFOLLOW_LINKS)
        && !isMoved(directory);
  }

  /** Whether it has the only record, or was clearly written later than the other store. */
  public boolean wasUsedLast(Path directory) {
    try {
      return hasRecord(directory)
          && (!other().hasRecord(directory)
              || writtenMillis(directory) > other().writtenMillis(directory) + SAME_TIME_MILLIS);
    } catch (IOException unknown) {
      return true;
    }
  }

  private long writtenMillis(Path directory) throws IOException {
    return Files.getLastModifiedTime(directory.resolve(fileName)).toMillis();
  }

  /** Gives up its record, atomically and durably. */
  public void markMoved(PinnedDirectory directory) throws IOException {
    directory.replace(fileName, marker());
  }

  /** Keeps a store from opening after its record has moved away. */
  public void refuseIfMoved(Path directory) throws StoreException {
    if (isMoved(directory)) {
      throw other().hasRecord(directory)
          ? new StoreException(
              StoreException.Problem.UNAVAILABLE,
              "the record in " + directory + " has moved; set election.storage=" + other())
          : StoreException.damaged(directory.resolve(other().fileName), "it is missing", null);
    }
  }

  private boolean isMoved(Path directory) {
    try {
      return Arrays.equals(Files.readAllBytes(directory.resolve(fileName)), marker());
    } catch (IOException missingOrUnreadable) {
      return false;
    }
  }

  private byte[] marker() {
    return ("moved to election.storage=" + other() + "\n").getBytes(US_ASCII);
  }

  /** Returns its value of {@code election.storage}. */
  @Override
  public String toString() {
    return name().toLowerCase(Locale.ROOT);
  }
}
