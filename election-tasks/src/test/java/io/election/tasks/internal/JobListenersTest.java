package io.election.tasks.internal;

import static org.assertj.core.api.Assertions.assertThat;

import io.election.api.JobMissed;
import io.election.api.JobRunEvent;
import io.election.api.JobSucceeded;
import io.election.api.Registration;
import io.election.engine.loop.Container;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Rule J31, with a real thread and a clock that the test moves. */
@Timeout(60)
class JobListenersTest {

  private static final Duration LONG = Duration.ofDays(1);
  private static final Instant DUE = Instant.EPOCH;
  private static final JobRunEvent SUCCESS = new JobSucceeded("job", DUE, 1, Duration.ZERO, DUE);
  private static final JobRunEvent MISS = new JobMissed("job", DUE, DUE, 1, "too late", DUE);

  private final AtomicLong clock = new AtomicLong();
  private final AtomicInteger wakeUps = new AtomicInteger();
  private final List<String> log = new CopyOnWriteArrayList<>();
  private final List<JobRunEvent> heard = new CopyOnWriteArrayList<>();
  private final CompletableFuture<Thread> entered = new CompletableFuture<>();
  private final CompletableFuture<Boolean> released = new CompletableFuture<>();
  private final JobListeners listeners = new JobListeners(new Watched(), () -> Container.NONE);

  private final class Watched implements JobPlatform {
    @Override
    public long nanos() {
      return clock.get();
    }

    @Override
    public Instant wall() {
      return DUE;
    }

    @Override
    public Runnable loop(String name, LongSupplier step) {
      Runnable wake = new JobThreads(clock::get).loop(name, step);
      return () -> {
        wakeUps.incrementAndGet();
        wake.run();
      };
    }

    @Override
    public <T> Future<T> call(Callable<T> work, Runnable whenDone) {
      throw new AssertionError("listeners need no store");
    }

    @Override
    public void log(Level level, String text, @Nullable Throwable cause) {
      log.add(text + (cause == null ? "" : " | " + cause.getMessage()));
    }
  }

  @AfterEach
  void release() {
    released.complete(true);
  }

  /** Returns when a listener blocks in its first event. */
  private void block() {
    listeners.subscribe(
        event -> {
          entered.complete(Thread.currentThread());
          released.join();
          heard.add(event);
        });
    listeners.send(MISS);
    entered.join();
  }

  @Test
  void eventThatNobodyWantsWakesNoThread() {
    listeners.send(MISS);
    listeners.subscribe(heard::add, JobMissed.class::isInstance);
    listeners.send(SUCCESS);
    listeners.drain(LONG);

    assertThat(wakeUps).hasValue(0);
    assertThat(heard).isEmpty();
  }

  @Test
  void failingListenerKeepsNoOtherFromHearing() {
    listeners.subscribe(
        _ -> {
          Thread.currentThread().interrupt();
          throw new AssertionError("broken");
        });
    listeners.subscribe(event -> heard.add(Thread.interrupted() ? MISS : event));
    listeners.send(SUCCESS);
    listeners.send(MISS);
    listeners.drain(LONG);

    assertThat(heard).containsExactly(SUCCESS, MISS);
    assertThat(log).hasSize(2).allMatch(line -> line.endsWith("| broken"));
  }

  @Test
  void closedSubscriptionHearsNoQueuedEvent() {
    block();
    Registration later = listeners.subscribe(_ -> log.add("heard"));
    listeners.send(SUCCESS);
    later.close();
    release();
    listeners.drain(LONG);

    assertThat(log).isEmpty();
  }

  @Test
  void fullQueueDropsSuccessesFirstAndCountsEachLoss() {
    block();
    int half = JobListeners.MOST_WAITING / 2;
    for (int count = 0; count < half + 3; count++) {
      listeners.send(SUCCESS);
    }
    for (int count = 0; count < half + 2; count++) {
      listeners.send(MISS);
    }
    release();
    listeners.drain(LONG);

    assertThat(heard.stream().filter(SUCCESS::equals).count()).isEqualTo(half);
    assertThat(heard.stream().filter(MISS::equals).count()).isEqualTo(1 + half);
    assertThat(log).hasSize(2);
    assertThat(log.getFirst()).contains("lose 1 event;");
    assertThat(log.getLast()).contains("lose 4 events;");
  }

  @Test
  void hangingListenerIsReportedOnceWithItsStack() {
    block();
    listeners.watch();
    assertThat(log).isEmpty();

    clock.addAndGet(Duration.ofMinutes(1).toNanos());
    listeners.watch();
    listeners.watch();

    assertThat(log)
        .singleElement()
        .asString()
        .contains("has not returned from JobMissed of job job", "stack of the listener");
  }

  @Test
  void stopWaitsForAHangingListenerOnlyOnce() {
    block();
    listeners.send(SUCCESS);
    BooleanSupplier isOver = listeners.beginDrain(Duration.ofSeconds(20));
    clock.addAndGet(Duration.ofSeconds(19).toNanos());
    assertThat(isOver.getAsBoolean()).isFalse();
    clock.addAndGet(Duration.ofSeconds(1).toNanos());
    assertThat(isOver.getAsBoolean()).isTrue();

    listeners.drain(LONG);

    assertThat(log).singleElement().asString().contains("have not handled 2 events");
  }

  @Test
  void listenerThatStopsTheApplicationDoesNotWaitForItself() {
    listeners.subscribe(
        event -> {
          listeners.drain(LONG);
          heard.add(event);
        });
    listeners.send(MISS);
    listeners.drain(LONG);

    assertThat(heard).containsExactly(MISS);
  }

  @Test
  void stopEndsTheThread() throws InterruptedException {
    block();
    release();
    listeners.drain(LONG);

    assertThat(entered.join().join(Duration.ofSeconds(50))).isTrue();
  }
}
