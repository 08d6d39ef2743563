package io.election.cli.run;

import static org.assertj.core.api.Assertions.assertThat;

import io.election.cli.output.CommandFailure;
import io.election.cli.run.WaitLimit.Finding;
import io.election.cli.run.WaitLimit.Obstacle;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class WaitLimitTest {

  private final AtomicLong clock = new AtomicLong();
  private final WaitLimit limit = new WaitLimit(Duration.ofSeconds(2), clock::get);

  @Test
  void anotherLeaderEndsTheWaitAtTheLimit() {
    Finding finding = new Finding(Obstacle.ANOTHER_LEADS, "why");
    WaitLimit endless = new WaitLimit(null, clock::get);
    clock.set(Duration.ofSeconds(2).toNanos() - 1);
    assertThat(limit.verdict(finding)).isNull();

    clock.incrementAndGet();

    assertThat(limit.verdict(finding).exitCode().number()).isEqualTo(3);
    assertThat(endless.verdict(finding)).isNull();
  }

  @ParameterizedTest
  @CsvSource({"NO_ANSWER,8,5", "NO_LEADER,8,4", "NONE_KNOWN,23,4"})
  void withoutAnotherLeaderTheGraceCountsFromTheFirstFinding(
      Obstacle obstacle, int seconds, int exitCode) {
    Finding finding = new Finding(obstacle, "why");

    clock.set(Duration.ofSeconds(3).toNanos());
    assertThat(limit.verdict(finding)).isNull();
    clock.set(Duration.ofSeconds(seconds).toNanos() - 1);
    assertThat(limit.verdict(finding)).isNull();
    clock.incrementAndGet();

    CommandFailure failure = limit.verdict(finding);
    assertThat(failure).hasMessage("why; the program is not started");
    assertThat(failure.exitCode().number()).isEqualTo(exitCode);
  }
}
