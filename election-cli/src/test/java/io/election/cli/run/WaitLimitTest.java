package io.election.cli.run;

import static org.assertj.core.api.Assertions.assertThat;

import io.election.cli.output.CommandFailure;
import io.election.cli.run.WaitLimit.Finding;
import io.election.cli.run.WaitLimit.Obstacle;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class WaitLimitTest {

  @ParameterizedTest
  @CsvSource({"ANOTHER_LEADS,2,3", "NO_ANSWER,2,5", "NO_LEADER,7,4", "NONE_KNOWN,22,4"})
  void theWaitEndsSoonerTheMoreCertainItIsInVain(Obstacle obstacle, int seconds, int exitCode) {
    AtomicLong clock = new AtomicLong();
    WaitLimit limit = new WaitLimit(Duration.ofSeconds(2), clock::get);
    WaitLimit endless = new WaitLimit(null, clock::get);
    Finding finding = new Finding(obstacle, "why");

    clock.set(Duration.ofSeconds(seconds).toNanos() - 1);
    assertThat(limit.verdict(finding)).isNull();
    clock.incrementAndGet();

    CommandFailure failure = limit.verdict(finding);
    assertThat(failure).hasMessage("why; the program is not started");
    assertThat(failure.exitCode().number()).isEqualTo(exitCode);
    assertThat(endless.verdict(finding)).isNull();
  }
}
