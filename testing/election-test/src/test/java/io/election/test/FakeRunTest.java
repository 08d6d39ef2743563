package io.election.test;

import static org.assertj.core.api.Assertions.assertThat;

import io.election.api.LeaderCall;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class FakeRunTest {

  private static final Instant DUE = Instant.parse("2026-03-01T00:00:00Z");

  private final FakeElections elections = new FakeElections();
  private final List<LeaderCall> calls = new ArrayList<>();

  private boolean runs(Instant due) {
    return elections.runOnce("billing", due, () -> calls.add(LeaderCall.current()));
  }

  @Test
  void runsEachDueTimeOnce() {
    assertThat(List.of(runs(DUE), runs(DUE), runs(DUE.plusSeconds(1))))
        .containsExactly(true, false, true);
    assertThat(calls.get(1).previousDue()).contains(DUE);
    assertThat(calls.get(1).token()).isEqualTo(2);
  }

  @Test
  void timeOutInterruptsOnlyTheRun() throws Exception {
    FakeRun run = new FakeRun("billing", DUE);
    assertThat(
            run.include(
                () -> {
                  run.timeOut();
                  return Thread.currentThread().isInterrupted();
                }))
        .isTrue();
    run.timeOut();
    assertThat(run.mayWork()).isFalse();
    assertThat(Thread.interrupted()).isFalse();
  }

  @Test
  void doesNotOverlap() {
    assertThat(elections.runOnce("billing", DUE, () -> runs(DUE.plusSeconds(1)))).isTrue();
    assertThat(calls).isEmpty();
  }

  @Test
  void showsTheDescribedRunToItsCode() throws Exception {
    FakeRun run = new FakeRun("billing", DUE).withAttempt(2);
    assertThat(run.include(() -> LeaderCall.current().attempt())).isEqualTo(2);
    assertThat(run.mayWork()).isTrue();
    run.loseLease();
    assertThat(run.mayWork()).isFalse();
  }
}
