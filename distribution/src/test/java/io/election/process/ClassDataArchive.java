package io.election.process;

import static org.assertj.core.api.Assertions.assertThat;

import io.election.fixtures.servers.LoggedProcess;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Map;

/**
 * The classes of the jar under test as a JVM lays them out in memory: a node that maps them is up
 * in half the time, and tests start hundreds. Made by the first who asks, once for each build.
 */
public final class ClassDataArchive {

  private static final Path ARCHIVE = Path.of("target", "node.jsa").toAbsolutePath();

  /** Several JVMs test at the same time. */
  private static final Path LOCK = Path.of(ARCHIVE + ".lock");

  private ClassDataArchive() {}

  /** The option that makes a JVM map it; a JVM that cannot goes on without. */
  public static String option() {
    return "-XX:SharedArchiveFile=" + path();
  }

  /** The same for a command. */
  static String optionOfCommands() {
    return option() + ".commands";
  }

  static synchronized Path path() {
    try (FileChannel lock =
            FileChannel.open(LOCK, StandardOpenOption.CREATE, StandardOpenOption.WRITE);
        FileLock othersWait = lock.lock()) {
      if (!Files.exists(ARCHIVE)
          || Files.getLastModifiedTime(ARCHIVE).compareTo(Files.getLastModifiedTime(NodeJar.PATH))
              < 0) {
        make();
      }
      return ARCHIVE;
    } catch (IOException failure) {
      throw new UncheckedIOException(failure);
    }
  }

  private static void make() {
    try (LoggedProcess command =
        LoggedProcess.start(
            ARCHIVE.getParent(),
            Map.of(),
            NodeJar.withoutArchive(List.of(), "class-data", "--to=" + ARCHIVE))) {
      // It starts many JVMs, one after the other.
      assertThat(command.exitCode(LoggedProcess.PATIENCE.multipliedBy(5)))
          .as(command.errors())
          .isZero();
    }
  }
}
