package io.election.test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.election.api.LeaderCall;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class FakeSchedulerTest {

  private final FakeScheduler scheduler = new FakeScheduler();
  private final List<Instant> dueTimes = new ArrayList<>();

  private void schedule(FakeScheduler in) {
    in.job("report")
        .fixedRate(Duration.ofHours(1))
        .retries(2)
        .retryDelay(Duration.ofSeconds(1))
        .schedule(() -> dueTimes.add(LeaderCall.current().due().orElseThrow()));
  }

  @Test
  void jobRunsWhenFiredUntilItIsCancelled() {
    schedule(scheduler);
    assertThat(dueTimes).isEmpty();

    assertThat(scheduler.fire("report", Instant.EPOCH)).isTrue();
    assertThat(scheduler.cancel("report")).isTrue();

    assertThat(dueTimes).containsExactly(Instant.EPOCH);
    assertThatIllegalArgumentException()
        .isThrownBy(() -> scheduler.fire("report", Instant.EPOCH))
        .withMessage("no job is named 'report'; the jobs are []");
  }

  @Test
  void wrongJobIsRefused() {
    schedule(scheduler);

    assertThatIllegalArgumentException()
        .isThrownBy(() -> schedule(scheduler))
        .withMessageContaining("its id is taken");
    assertThatIllegalArgumentException()
        .isThrownBy(() -> scheduler.job("other").schedule(() -> {}))
        .withMessageContaining("it has no schedule");
  }

  @Test
  void earlierJobsMoveToTheSchedulerOfAnApplication() {
    FakeScheduler application = new FakeScheduler();
    schedule(scheduler);

    scheduler.steer(application, run -> false);

    assertThat(application.ids()).containsExactly("report");
    assertThat(scheduler.fire("report", Instant.EPOCH)).isFalse();
  }
}
