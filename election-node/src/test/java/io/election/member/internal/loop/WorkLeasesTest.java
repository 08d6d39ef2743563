package io.election.member.internal.loop;

import static org.assertj.core.api.Assertions.assertThat;

import io.election.api.LeaderTask;
import io.election.api.Leadership;
import io.election.api.Registration;
import io.election.engine.Input;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

/** Rule A4. */
class WorkLeasesTest {

  private final List<Input> told = new ArrayList<>();
  private final AtomicLong now = new AtomicLong();

  /** Each look at the clock takes a second. */
  private final WorkLeases leases =
      new WorkLeases(told::add, () -> now.addAndGet(Duration.ofSeconds(1).toNanos()));

  private record Task(boolean outlivesThisProcess, Duration wantedLease) implements LeaderTask {

    @Override
    public void run(Leadership leadership) {}
  }

  @Test
  void theLongestWishCountsUntilAllWorkIsGone() {
    Registration modest = leases.add(new Task(true, Duration.ZERO));
    Registration patient = leases.add(new Task(true, Duration.ofSeconds(4)));
    leases.add(new Task(true, Duration.ofSeconds(1))).close();
    patient.close();
    patient.close();
    assertThat(told).containsExactly(seconds(4));

    modest.close();

    assertThat(told).containsExactly(seconds(4), seconds(0));
  }

  @Test
  void workBeginsWhenTheLongerLeaseOfEarlierWorkHasFallenToItsOwn() throws Exception {
    assertThat(waitOf(Duration.ofSeconds(10))).as("the first").hasSeconds(1);
    assertThat(waitOf(Duration.ofSeconds(10))).as("the same lease").hasSeconds(1);
    // Work that leaves before it begins does not shorten the wait.
    leases.add(new Task(true, Duration.ofSeconds(1))).close();
    assertThat(waitOf(Duration.ofSeconds(2))).as("a shorter lease").hasSeconds(7);
  }

  private Duration waitOf(Duration lease) throws Exception {
    Task task = new Task(true, lease);
    Registration registration = leases.add(task);
    long start = now.get();
    leases.afterLongerLease(task).run(null);
    Duration wait = Duration.ofNanos(now.get() - start);
    registration.close();
    return wait;
  }

  @Test
  void workInThisProcessChangesNothing() {
    leases.add(new Task(false, Duration.ofSeconds(4)));

    assertThat(told).isEmpty();
  }

  @Test
  void noWishIsLongerThanAPromiseCanBe() {
    leases.add(new Task(true, Duration.ofSeconds(Long.MAX_VALUE)));

    assertThat(told).containsExactly(seconds(10));
  }

  private static Input seconds(long seconds) {
    return new Input.WorkLeaseWanted(Duration.ofSeconds(seconds).toNanos());
  }
}
