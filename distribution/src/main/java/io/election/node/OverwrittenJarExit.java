package io.election.node;

import io.election.api.log.LogQueue;
import java.io.IOException;
import java.lang.Thread.UncaughtExceptionHandler;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.logging.Handler;
import java.util.logging.LogRecord;
import java.util.logging.Logger;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Ends a node that cannot load a class after its jar was overwritten (rule S6). It could otherwise
 * lead for ever and serve no client. With an intact jar, the error may concern only a plug-in or an
 * optional library, so the node continues.
 */
final class OverwrittenJarExit extends Handler {

  private static final int MOST_CAUSES = 16;

  private final Path jar;
  private final BasicFileAttributes atStart;
  private final AtomicBoolean isExiting = new AtomicBoolean();

  private OverwrittenJarExit(Path jar) throws IOException {
    this.jar = jar;
    this.atStart = Files.readAttributes(jar, BasicFileAttributes.class);
  }

  /** Watches the log and the threads that die. Call it after {@link OutOfMemoryExit#install}. */
  static void install() {
    OverwrittenJarExit watch;
    try {
      watch =
          new OverwrittenJarExit(
              Path.of(Main.class.getProtectionDomain().getCodeSource().getLocation().toURI()));
    } catch (IOException | URISyntaxException noFile) {
      return;
    }
    Logger.getLogger("").addHandler(watch);
    UncaughtExceptionHandler earlier = Thread.getDefaultUncaughtExceptionHandler();
    Thread.setDefaultUncaughtExceptionHandler(
        (thread, failure) -> {
          earlier.uncaughtException(thread, failure);
          watch.check(failure);
        });
  }

  @Override
  public void publish(LogRecord line) {
    check(line.getThrown());
  }

  private void check(@Nullable Throwable failure) {
    if (failure != null
        && Stream.iterate(failure, Objects::nonNull, Throwable::getCause)
            .limit(MOST_CAUSES)
            .anyMatch(LinkageError.class::isInstance)
        && isOverwritten()
        && !isExiting.getAndSet(true)) {
      // This thread may be the one that writes the log, and the exit waits for that.
      new Thread(this::exit, "election-jar-exit").start();
    }
  }

  /** After a rename, the JVM still reads the old file. */
  private boolean isOverwritten() {
    try {
      BasicFileAttributes now = Files.readAttributes(jar, BasicFileAttributes.class);
      return now.isRegularFile()
          && Objects.equals(now.fileKey(), atStart.fileKey())
          && (now.size() != atStart.size()
              || !now.lastModifiedTime().equals(atStart.lastModifiedTime()));
    } catch (IOException deleted) {
      return false;
    }
  }

  private void exit() {
    try {
      System.err.println(
          "election: the node exits because it cannot load a class since "
              + jar
              + " was overwritten; start it again, and next time rename the new jar into place");
      LogQueue.shared().flush();
    } finally {
      Runtime.getRuntime().halt(1);
    }
  }

  @Override
  public void flush() {}

  @Override
  public void close() {}
}
