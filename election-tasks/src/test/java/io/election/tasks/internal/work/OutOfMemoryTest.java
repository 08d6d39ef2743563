package io.election.tasks.internal.work;

import static org.assertj.core.api.Assertions.assertThat;

import io.election.api.LeaderChanged;
import io.election.api.Role;
import io.election.engine.loop.Container;
import io.election.fixtures.Awaiting;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

/** Memory runs out just before the application's code is called (rule S5). */
class OutOfMemoryTest {

  private final AtomicInteger callsUntilError = new AtomicInteger();

  private void allocate() {
    if (callsUntilError.decrementAndGet() == 0) {
      throw new OutOfMemoryError("thrown by a test");
    }
  }

  @Test
  void watchLooksAgainWithoutNews() {
    CountDownLatch looked = new CountDownLatch(1);
    callsUntilError.set(1);
    try (Watch watch = new Watch("test", System::nanoTime)) {
      watch.attend(
          () -> {
            allocate();
            looked.countDown();
            return Watch.ON_NEWS;
          });
      watch.start();
      Awaiting.await(looked);
    }
  }

  @Test
  void eachListenerHearsTheEventOnce() {
    Container container =
        new Container() {
          @Override
          public void run(Runnable work) {
            allocate();
            work.run();
          }
        };
    List<String> heard = new CopyOnWriteArrayList<>();
    try (ApplicationThreads threads =
        new ApplicationThreads("test", "node 1", System::nanoTime, Duration.ofDays(1), container)) {
      EventDispatcher events =
          new EventDispatcher(
              change(1), threads.events, threads.failures, threads.hanging, container);
      callsUntilError.set(4);
      events.subscribe(event -> heard.add("ada " + event.sequence()));
      events.subscribe(event -> heard.add("ben " + event.sequence()));

      Awaiting.await(events.dispatch(change(2)));
    }
    assertThat(heard).containsExactly("ada 1", "ben 1", "ada 2", "ben 2");
  }

  private static LeaderChanged change(long sequence) {
    return new LeaderChanged(sequence, Optional.empty(), 0, Role.FOLLOWER, "test", Instant.EPOCH);
  }
}
