package io.election.cli.doctor;

import io.election.api.internal.DiskSync;
import io.election.api.thread.DaemonThreads;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * How long this machine takes to keep a vote, with as many syncs as the nodes' store needs. The
 * file store syncs a new file and, after renaming it, the directory. H2 first syncs its database.
 *
 * @param directory where it was tried
 * @param fileSystem its kind, such as {@code ext4}
 */
record DiskTrial(Path directory, String fileSystem, Spread writes) {

  private static final Set<String> IN_MEMORY = Set.of("tmpfs", "ramfs");
  private static final int RECORD_BYTES = 128;

  /**
   * Writes in a directory of its own, which is gone afterwards, on the file system of the data
   * directory: in it or, if it is not there yet, in the next one above that is.
   *
   * @param patience how long to wait for each write
   * @throws IOException if it cannot be written there
   * @throws TimeoutException if the disk hangs
   */
  static DiskTrial in(Path dataDirectory, boolean likeH2, int times, Duration patience)
      throws IOException, TimeoutException, InterruptedException {
    Path existing = within(patience, () -> nearestDirectory(dataDirectory));
    Path own = within(patience, () -> Files.createTempDirectory(existing, "doctor"));
    try {
      List<Long> nanos = new ArrayList<>();
      for (int i = 0; i < times; i++) {
        nanos.add(within(patience, () -> timeWrite(own, likeH2)));
      }
      return new DiskTrial(existing, Files.getFileStore(own).type(), Spread.of(nanos));
    } finally {
      within(patience, () -> delete(own));
    }
  }

  /** A call to a hanging disk cannot be interrupted, so its thread is left behind. */
  static <T> T within(Duration patience, Callable<T> call)
      throws IOException, TimeoutException, InterruptedException {
    FutureTask<T> task = new FutureTask<>(call);
    DaemonThreads.named("disk trial", task).start();
    try {
      return task.get(patience.toNanos(), TimeUnit.NANOSECONDS);
    } catch (ExecutionException failure) {
      if (failure.getCause() instanceof IOException cause) {
        throw cause;
      }
      throw new IllegalStateException(failure);
    }
  }

  /** A write that fails although this user may write there shows a full or broken disk. */
  static Finding findingOf(IOException failure, Path dataDirectory) {
    String cause = dataDirectory + " cannot be written (" + failure.getMessage() + ")";
    return !(failure instanceof AccessDeniedException)
            && Files.isWritable(nearestDirectory(dataDirectory))
        ? Finding.fail("disk", cause + "; free or repair its disk")
        : Finding.skipped(
            "disk",
            "not measured: "
                + cause
                + "; run this as the node's user, and name its directory with --data-dir");
  }

  private static Path nearestDirectory(Path path) {
    Path existing = path.toAbsolutePath().normalize();
    while (!Files.isDirectory(existing) && existing.getParent() != null) {
      existing = existing.getParent();
    }
    return existing;
  }

  private static boolean delete(Path directory) throws IOException {
    for (String name : List.of("database", "record", "record.new")) {
      Files.deleteIfExists(directory.resolve(name));
    }
    return Files.deleteIfExists(directory);
  }

  private static long timeWrite(Path directory, boolean likeH2) throws IOException {
    long start = System.nanoTime();
    if (likeH2) {
      writeAndSync(directory.resolve("database"));
    }
    Path fresh = directory.resolve("record.new");
    writeAndSync(fresh);
    DiskSync.rename(fresh, directory.resolve("record"));
    return System.nanoTime() - start;
  }

  private static void writeAndSync(Path path) throws IOException {
    try (FileChannel file =
        FileChannel.open(path, StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
      file.write(ByteBuffer.allocate(RECORD_BYTES));
      file.force(true);
    }
  }

  /** Whether a vote is written in time (rule T5), and stays there. */
  Finding finding(Duration timeoutMin) {
    String measured =
        String.format(
            Locale.ROOT, "a synced write in %s (%s): %s", directory, fileSystem, writes.text());
    long limit = timeoutMin.toNanos();
    if (writes.worstNanos() * TimingCheck.LITTLE > limit) {
      String slow =
          String.format(
              Locale.ROOT,
              "%s; a node neither votes nor leads when a write takes %s, so move election.data-dir to a faster disk, or raise election.timeout.min",
              measured,
              Spread.milliseconds(limit));
      return writes.worstNanos() < limit ? Finding.warn("disk", slow) : Finding.fail("disk", slow);
    }
    return IN_MEMORY.contains(fileSystem)
        ? Finding.warn(
            "disk", measured + "; it is kept in memory, so a power failure loses the vote")
        : Finding.ok("disk", measured);
  }
}
