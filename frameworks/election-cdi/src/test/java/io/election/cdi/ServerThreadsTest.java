package io.election.cdi;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Future;
import org.junit.jupiter.api.Test;

class ServerThreadsTest {

  /** The test runs the work of each new thread itself. */
  private final List<Runnable> started = new ArrayList<>();

  private final ServerThreads threads =
      new ServerThreads(
          work -> {
            started.add(work);
            return new Thread(() -> {});
          },
          () -> 2);

  @Test
  void tasksBeyondTheBoundWaitAndInheritNoInterrupt() {
    List<Boolean> interrupts = new ArrayList<>();
    Runnable task =
        () -> {
          interrupts.add(Thread.currentThread().isInterrupted());
          Thread.currentThread().interrupt();
          throw new IllegalStateException("the job fails");
        };
    List<Future<?>> all = List.of(threads.submit(task), threads.submit(task), threads.submit(task));
    assertThat(started).hasSize(2);

    started.get(0).run();

    assertThat(all).allMatch(Future::isDone);
    assertThat(interrupts).containsExactly(false, false, false);
    assertThat(threads.submit(task).isDone()).isFalse();
    assertThat(started).as("the ended thread has freed its place").hasSize(3);
  }
}
