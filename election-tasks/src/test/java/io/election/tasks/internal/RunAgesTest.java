package io.election.tasks.internal;

import static org.assertj.core.api.Assertions.assertThat;

import io.election.api.NotLeaderException.Reason;
import io.election.tasks.internal.calls.GuardedCall;
import io.election.tasks.internal.calls.GuardedCalls;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Rule J28 with a real thread. {@code SlowRunTest} has the times. */
@Timeout(60)
class RunAgesTest {

  private final List<Throwable> stacks = new ArrayList<>();
  private final CompletableFuture<Void> hangs = new CompletableFuture<>();
  private final CompletableFuture<Void> mayEnd = new CompletableFuture<>();
  private long nanos;

  private final class Platform implements JobPlatform {
    @Override
    public long nanos() {
      return nanos;
    }

    @Override
    public Instant wall() {
      return Instant.EPOCH;
    }

    @Override
    public Runnable loop(String name, LongSupplier step) {
      throw new UnsupportedOperationException();
    }

    @Override
    public <T> Future<T> call(Callable<T> work, Runnable whenDone) {
      throw new UnsupportedOperationException();
    }

    @Override
    public void log(Level level, String text, @Nullable Throwable cause) {
      stacks.add(cause);
    }
  }

  private void exportThatHangs() {
    hangs.complete(null);
    mayEnd.join();
  }

  @Test
  void warningShowsWhereTheRunHangs() throws InterruptedException {
    RunAges ages = new RunAges(new Platform());
    GuardedCall call = GuardedCalls.refused("export", "it needs no lease here", Reason.UNKNOWN);
    ages.add(call, null);
    Thread runner =
        Thread.ofVirtual()
            .name("scheduler")
            .start(() -> call.execute(GuardedCall.Work.of(this::exportThatHangs)));
    hangs.join();

    nanos = Duration.ofHours(1).toNanos();
    ages.warnOfLongRuns("export");
    mayEnd.complete(null);
    runner.join();

    assertThat(stacks).hasSize(1);
    assertThat(stacks.getFirst())
        .hasMessage("stack of the thread scheduler")
        .hasStackTraceContaining("exportThatHangs");
  }
}
