package io.election.cli.run;

import io.election.api.thread.DaemonThreads;
import java.lang.reflect.InaccessibleObjectException;
import java.lang.reflect.Method;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Collectors;

/** Collects the exit status of children that Java has not started itself. */
final class Reaper {

  private static final Duration BETWEEN_LOOKS = Duration.ofMillis(250);

  private Reaper() {}

  /**
   * Waits for a child in the background. Java has no public way to do that; the manifest of {@code
   * node.jar} opens {@code java.lang} for this one.
   *
   * @return its exit code, or 128 and the number of its signal; empty if this Java refuses
   */
  static Optional<CompletableFuture<Integer>> reap(long processId) {
    try {
      Method completion =
          Class.forName("java.lang.ProcessHandleImpl")
              .getDeclaredMethod("completion", long.class, boolean.class);
      completion.setAccessible(true);
      CompletableFuture<?> exit = (CompletableFuture<?>) completion.invoke(null, processId, true);
      return Optional.of(exit.thenApply(Integer.class::cast));
    } catch (ReflectiveOperationException | InaccessibleObjectException refused) {
      return Optional.empty();
    }
  }

  /** The first process of a container inherits every orphan, and has to reap it. */
  static void reapOrphansIfInit() {
    if (ProcessHandle.current().pid() == 1) {
      DaemonThreads.named("orphans", Reaper::reapOrphans).start();
    }
  }

  private static void reapOrphans() {
    Set<ProcessHandle> before = Set.of();
    while (true) {
      LockSupport.parkNanos(BETWEEN_LOOKS.toNanos());
      Set<ProcessHandle> zombies =
          ProcessHandle.current()
              .children()
              .filter(child -> !WorkTree.runs(child))
              .collect(Collectors.toSet());
      // Only at the second look: Java reaps its own children, and needs their status.
      zombies.stream().filter(before::contains).forEach(zombie -> reap(zombie.pid()));
      before = zombies;
    }
  }
}
