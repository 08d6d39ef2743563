package io.election.framework.admin;

import io.election.api.lease.LeaseException;
import io.election.api.thread.DaemonThreads;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Keeps an operator from waiting for a silent server, whose calls time out only with the ttl. A
 * long reading is no silence, so a small request beside it, the probe, tells the two apart. No
 * reading begins until the latest probe has succeeded, so an outage occupies few threads. Safe for
 * use by any thread.
 */
public final class ServerWatch {

  private static final Duration PATIENCE = Duration.ofSeconds(2);

  /** A request that blocks. */
  public interface Reading<T> {
    /** Sends it. */
    T read() throws LeaseException;
  }

  /** The readings of one server. */
  public interface Server {
    /** Returns the result, unless the server fails or is silent. */
    <T> T ask(Reading<T> reading) throws LeaseException;
  }

  private record Probe(CompletableFuture<?> answer, long sentNanos) {}

  private final long patienceNanos;
  private final LongSupplier clock;

  private @Nullable Probe probe;
  private long endedNanos;
  private String lastCause = "";

  /** Makes a watch that gives up 2.5 s after the server has fallen silent. */
  public ServerWatch() {
    this(PATIENCE, System::nanoTime);
  }

  ServerWatch(Duration patience, LongSupplier clock) {
    this.patienceNanos = patience.toNanos();
    this.clock = clock;
  }

  /**
   * Returns the server under this watch.
   *
   * @param name the subject of a sentence, such as "the database"
   * @param small a reading of one record
   */
  public Server of(String name, Reading<?> small) {
    return new Server() {
      @Override
      public <T> T ask(Reading<T> reading) throws LeaseException {
        try {
          return read(name, small, reading);
        } catch (InterruptedException interrupted) {
          Thread.currentThread().interrupt();
          throw new LeaseException("the wait for " + name + " was interrupted", interrupted);
        }
      }
    };
  }

  private <T> T read(String name, Reading<?> small, Reading<T> reading)
      throws LeaseException, InterruptedException {
    if (isInDoubt()) {
      awaitProbe(name, small, new CompletableFuture<>());
    }
    CompletableFuture<T> result = new CompletableFuture<>();
    begin(reading, result);
    while (!ends(result, patienceNanos / 4)) {
      awaitProbe(name, small, result);
    }
    try {
      return result.get();
    } catch (ExecutionException failed) {
      switch (failed.getCause()) {
        case LeaseException failure -> throw failure;
        case RuntimeException failure -> throw failure;
        case Error failure -> throw failure;
        case null, default -> throw new IllegalStateException(failed);
      }
    }
  }

  /** Returns when the probe has succeeded, or the reading has ended. */
  private void awaitProbe(String name, Reading<?> small, CompletableFuture<?> result)
      throws LeaseException, InterruptedException {
    Probe sent = probe(small);
    long left = sent.sentNanos() + patienceNanos - clock.getAsLong();
    ends(CompletableFuture.anyOf(sent.answer(), result), left);
    if (!result.isDone() && !hasSucceeded(sent)) {
      throw new LeaseException(withLastCause(name + " does not answer"), null);
    }
  }

  /** A failed probe stands for a while, so that the readings of one overview wait only once. */
  private synchronized Probe probe(Reading<?> small) {
    long now = clock.getAsLong();
    Probe latest = probe;
    if (latest == null
        || hasSucceeded(latest)
        || (latest.answer().isDone() && now - endedNanos > patienceNanos / 2)) {
      CompletableFuture<Object> answer = new CompletableFuture<>();
      latest = new Probe(answer.whenComplete((_, failure) -> ended(failure)), now);
      probe = latest;
      begin(() -> answerTo(small), answer);
    }
    return latest;
  }

  /** A refusal is an answer too. It would never end, and may not apply to the other readings. */
  private static Object answerTo(Reading<?> small) throws LeaseException {
    try {
      return small.read();
    } catch (LeaseException failure) {
      if (!failure.isPermanent()) {
        throw failure;
      }
      return failure;
    }
  }

  private synchronized void ended(@Nullable Throwable failure) {
    endedNanos = clock.getAsLong();
    lastCause = failure == null ? "" : String.valueOf(failure.getMessage());
  }

  private synchronized String withLastCause(String silence) {
    if (lastCause.isEmpty()) {
      return silence;
    }
    return lastCause.startsWith(silence) ? lastCause : silence + ": " + lastCause;
  }

  private synchronized boolean isInDoubt() {
    return probe != null && !hasSucceeded(probe);
  }

  private static boolean hasSucceeded(Probe probe) {
    return probe.answer().state() == Future.State.SUCCESS;
  }

  private static <T> void begin(Reading<? extends T> reading, CompletableFuture<T> result) {
    Runnable work =
        () -> {
          try {
            result.complete(reading.read());
          } catch (LeaseException | RuntimeException | Error failure) {
            result.completeExceptionally(failure);
          }
        };
    DaemonThreads.withoutInheritedValues("election-overview", work).start();
  }

  private static boolean ends(CompletableFuture<?> future, long nanos) throws InterruptedException {
    try {
      future.get(nanos, TimeUnit.NANOSECONDS);
      return true;
    } catch (ExecutionException _) {
      return true;
    } catch (TimeoutException _) {
      return false;
    }
  }
}
