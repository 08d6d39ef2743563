package io.election.test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.election.api.JobAbandoned;
import io.election.api.JobFailed;
import io.election.api.JobRunEvent;
import io.election.api.JobSucceeded;
import io.election.api.Registration;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The fakes send the events of runs without a container. */
class FakeRunEventsTest {

  private static final Instant DUE = Instant.parse("2030-01-01T05:00:00Z");

  private final List<JobRunEvent> heard = new ArrayList<>();

  @Test
  void runOnceIsHeardAlsoAfterAListenerThatThrows() {
    FakeElections elections = new FakeElections();
    var failure = new IllegalStateException("no stock");
    Runnable failing =
        () -> {
          throw failure;
        };
    elections.subscribeToJobs(_ -> failing.run());
    Registration subscription = elections.subscribeToJobs(heard::add);

    assertThat(elections.runOnce("first", DUE, () -> {})).isTrue();
    assertThat(elections.runOnce("first", DUE, () -> {})).isFalse();
    assertThatThrownBy(() -> elections.runOnce("second", DUE, failing)).isSameAs(failure);
    subscription.close();
    elections.runOnce("third", DUE, () -> {});

    assertThat(heard).extracting(JobRunEvent::job).containsExactly("first", "second");
    assertThat(heard.getFirst()).isInstanceOf(JobSucceeded.class);
    assertThat(heard.getLast())
        .isInstanceOfSatisfying(
            JobFailed.class, run -> assertThat(run.failure()).isSameAs(failure));
  }

  @Test
  void firedRunThatLosesItsLeaseIsAbandoned() {
    FakeScheduler scheduler = new FakeScheduler();
    FakeRun run = new FakeRun("report", DUE).withAttempt(2);
    scheduler.subscribeToJobs(heard::add);
    scheduler.job("report").fixedRate(Duration.ofHours(1)).schedule(run::loseLease);

    scheduler.fire(run);

    assertThat(heard)
        .singleElement()
        .isInstanceOfSatisfying(
            JobAbandoned.class,
            event -> assertThat(List.of(event.due(), event.attempt())).containsExactly(DUE, 2));
  }
}
