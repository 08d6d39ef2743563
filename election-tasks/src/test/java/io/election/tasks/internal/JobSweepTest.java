package io.election.tasks.internal;

import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;

import io.election.tasks.schedule.JobMachine.Poll;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class JobSweepTest {

  private final List<Integer> seen = new ArrayList<>();
  private final List<Poll> polls = new ArrayList<>();
  private long nanos;

  private JobSweep<Integer> of(int jobs) {
    return new JobSweep<>(
        IntStream.range(0, jobs).boxed().toList(), () -> nanos, MILLISECONDS.toNanos(100));
  }

  /** Each slice takes a second, which is longer than a tick. */
  private void advance(JobSweep<Integer> sweep) {
    sweep.advance(
        (job, poll) -> {
          if (job % 1_000 == 0) {
            nanos += SECONDS.toNanos(1);
            polls.add(poll);
          }
          seen.add(job);
        });
  }

  @Test
  void fewJobsAreSweptAtOnceForEachRequest() {
    JobSweep<Integer> sweep = of(2);
    for (Poll poll : List.of(Poll.ALL, Poll.NONE)) {
      sweep.request(poll);
      nanos += MILLISECONDS.toNanos(1);
      advance(sweep);
      advance(sweep);
    }

    assertThat(seen).containsExactly(0, 1, 0, 1);
    assertThat(polls).containsExactly(Poll.ALL, Poll.NONE);
    assertThat(sweep.nanosUntilSlice()).isEqualTo(Long.MAX_VALUE);
  }

  @Test
  void slowSweepLeavesTimeForCallsAndLosesNoPoll() {
    JobSweep<Integer> sweep = of(2_500);
    sweep.request(Poll.ACTIVE);
    advance(sweep);
    sweep.request(Poll.ALL);
    sweep.request(Poll.NONE);
    advance(sweep);
    assertThat(seen).hasSize(1_000);
    assertThat(sweep.nanosUntilSlice()).isEqualTo(MILLISECONDS.toNanos(100));

    while (sweep.nanosUntilSlice() < Long.MAX_VALUE) {
      nanos += sweep.nanosUntilSlice();
      advance(sweep);
    }

    assertThat(seen).isEqualTo(IntStream.range(0, 5_000).mapToObj(job -> job % 2_500).toList());
    assertThat(polls)
        .containsExactly(Poll.ACTIVE, Poll.ACTIVE, Poll.ACTIVE, Poll.ALL, Poll.ALL, Poll.ALL);
  }
}
