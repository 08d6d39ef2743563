package io.election.cli.run;

import io.election.api.thread.DaemonThreads;
import io.election.cli.output.CommandFailure;
import io.election.cli.output.ExitCode;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Ends the wait for leadership after {@code --wait}. It gives up only when somebody else leads or
 * nobody can, so that a limit of zero does not miss a leadership that is about to begin.
 */
final class WaitLimit {

  /** An election takes a second or two, and so may the first request of a JVM. */
  private static final Duration GRACE_WITHOUT_LEADER = Duration.ofSeconds(5);

  /** After a fail-over, names are granted when the longest ttl has passed: 15 s by default. */
  private static final Duration GRACE_WHILE_OPEN = Duration.ofSeconds(20);

  private static final Duration BETWEEN_LOOKS = Duration.ofMillis(100);

  private final @Nullable Duration limit;
  private final LongSupplier clock;
  private final long startNanos;

  /** The grace counts from here, so that a slow first request does not use it up. */
  private @Nullable Long firstFindingNanos;

  /** Why the program has not started. */
  enum Obstacle {
    ANOTHER_LEADS,
    NO_ANSWER,
    NO_LEADER,
    /** Nobody else leads, and this process may be next. */
    NONE_KNOWN
  }

  /** An obstacle, and one line for people about it. */
  record Finding(Obstacle obstacle, String text) {}

  /** Asks the cluster, and may block for some seconds. */
  @FunctionalInterface
  interface Probe {
    Finding look() throws InterruptedException;
  }

  /**
   * Starts the time.
   *
   * @param limit null to wait for ever
   */
  WaitLimit(@Nullable Duration limit, LongSupplier clock) {
    this.limit = limit;
    this.clock = clock;
    this.startNanos = clock.getAsLong();
  }

  /**
   * Watches on a thread of its own until the result is run.
   *
   * @param givenUp is told at most once, on that thread
   */
  Runnable watch(Probe probe, Consumer<CommandFailure> givenUp) {
    if (limit == null) {
      return () -> {};
    }
    Thread thread = DaemonThreads.named("wait limit", () -> lookUntilDecided(probe, givenUp));
    thread.start();
    return thread::interrupt;
  }

  private void lookUntilDecided(Probe probe, Consumer<CommandFailure> givenUp) {
    try {
      while (true) {
        CommandFailure failure = isOver() ? verdict(probe.look()) : null;
        if (failure != null) {
          givenUp.accept(failure);
          return;
        }
        TimeUnit.NANOSECONDS.sleep(BETWEEN_LOOKS.toNanos());
      }
    } catch (InterruptedException over) {
      Thread.currentThread().interrupt();
    }
  }

  /** How {@code run} ends with this finding at present; null if it waits on. */
  @Nullable CommandFailure verdict(Finding finding) {
    return switch (finding.obstacle()) {
      case ANOTHER_LEADS -> after(Duration.ZERO, ExitCode.NOT_LEADER, finding);
      case NO_ANSWER -> after(GRACE_WITHOUT_LEADER, ExitCode.NO_ANSWER, finding);
      case NO_LEADER -> after(GRACE_WITHOUT_LEADER, ExitCode.NO_LEADER, finding);
      case NONE_KNOWN -> after(GRACE_WHILE_OPEN, ExitCode.NO_LEADER, finding);
    };
  }

  private @Nullable CommandFailure after(Duration grace, ExitCode exitCode, Finding finding) {
    if (!isOver()) {
      return null;
    }
    long now = clock.getAsLong();
    if (firstFindingNanos == null) {
      firstFindingNanos = now;
    }
    return now - firstFindingNanos >= grace.toNanos()
        ? new CommandFailure(exitCode, finding.text() + "; the program is not started")
        : null;
  }

  private boolean isOver() {
    return limit != null && Duration.ofNanos(clock.getAsLong() - startNanos).compareTo(limit) >= 0;
  }
}
