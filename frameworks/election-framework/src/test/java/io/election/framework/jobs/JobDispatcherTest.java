package io.election.framework.jobs;

import static org.assertj.core.api.Assertions.assertThat;

import io.election.tasks.internal.JobPlatform;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.Callable;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.LongSupplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** The dispatcher in virtual time. */
class JobDispatcherTest implements JobPlatform {

  private final Queue<FutureTask<?>> pool = new ArrayDeque<>();
  private final List<Integer> runs = new ArrayList<>();
  private long now;
  private boolean rejects;
  private LongSupplier loop;
  private final JobDispatcher dispatcher = new JobDispatcher(this, this::submit);

  private Future<?> submit(Runnable task) {
    if (rejects) {
      throw new RejectedExecutionException();
    }
    FutureTask<?> queued = new FutureTask<>(task, null);
    pool.add(queued);
    return queued;
  }

  private long pass(long nanos) {
    now += nanos;
    long pause = loop.getAsLong();
    return pause == 0 ? pass(0) : pause;
  }

  @Test
  void manyStepsFillNoPoolAndSurviveOneThatRejectsOrDropsTasks() {
    List<Integer> all = IntStream.range(0, 1_000).boxed().toList();
    all.forEach(number -> dispatcher.plan(() -> () -> runs.add(number), Duration.ofNanos(10)));
    assertThat(pass(9)).isOne();
    assertThat(pool).isEmpty();

    rejects = true;
    pass(1);
    rejects = false;
    pass(JobDispatcher.PATIENCE_NANOS);
    pass(JobDispatcher.PATIENCE_NANOS);
    assertThat(pool).hasSize(JobDispatcher.MOST_PREPARING);

    pool.removeIf(task -> task.cancel(false));
    while (pass(0) != UNTIL_WOKEN) {
      assertThat(pool).hasSizeBetween(1, JobDispatcher.MOST_PREPARING);
      pool.remove().run();
    }
    assertThat(runs).isEqualTo(all);
  }

  @Test
  void runningTaskHoldsNoPlace() {
    for (int step = 0; step < 20; step++) {
      int number = step;
      dispatcher.plan(
          () ->
              () -> {
                runs.add(number);
                pass(0);
                Optional.ofNullable(pool.poll()).ifPresent(FutureTask::run);
              },
          Duration.ZERO);
    }
    pass(0);
    pool.remove().run();
    assertThat(runs).hasSize(20);
  }

  /** Plans steps of 100 ms each. */
  private List<Integer> planBurst(int count, Duration period) {
    List<Integer> all = IntStream.range(0, count).boxed().toList();
    for (int number : all) {
      dispatcher.plan(() -> () -> work(number, Duration.ofMillis(100)), Duration.ZERO, period);
    }
    return all;
  }

  private void work(int number, Duration length) {
    runs.add(number);
    now += length.toNanos();
  }

  /** Its runs have the number -1. */
  private void planEverySecond(Duration length) {
    Duration second = Duration.ofSeconds(1);
    dispatcher.plan(
        () -> {
          planEverySecond(length);
          return () -> work(-1, length);
        },
        second,
        second);
  }

  private void runOnOneThreadUntil(int number) {
    while (!runs.contains(number)) {
      pass(0);
      pool.remove().run();
    }
  }

  /** The burst lasts 100 s, so its own steps come to wait longer than their period too. */
  @Test
  void stepOvertakesOnlyWhenItHasWaitedForItsPeriod() {
    List<Integer> burst = planBurst(1_000, Duration.ofSeconds(30));
    planEverySecond(Duration.ZERO);
    runOnOneThreadUntil(999);

    assertThat(runs.stream().filter(number -> number >= 0)).isEqualTo(burst);
    assertThat(IntStream.range(0, runs.size()).filter(index -> runs.get(index) < 0))
        .hasSize(49)
        .allMatch(index -> index % 21 == 20);
  }

  @Test
  void slowStepsThatOvertakeLeaveHalfOfTheTimeToTheOthers() {
    planBurst(1_000, Duration.ofHours(1));
    for (int job = 0; job < 5; job++) {
      planEverySecond(Duration.ofSeconds(2));
    }
    runOnOneThreadUntil(999);

    assertThat(Duration.ofNanos(now)).isBetween(Duration.ofSeconds(190), Duration.ofSeconds(202));
  }

  @Override
  public long nanos() {
    return now;
  }

  @Override
  public Runnable loop(String name, LongSupplier step) {
    loop = step;
    return () -> {};
  }

  @Override
  public Instant wall() {
    throw new AssertionError("it needs no wall clock");
  }

  @Override
  public <T> Future<T> call(Callable<T> work, Runnable whenDone) {
    throw new AssertionError("it uses only the framework's threads");
  }

  @Override
  public void log(Level level, String text, Throwable cause) {
    throw new AssertionError(text);
  }
}
