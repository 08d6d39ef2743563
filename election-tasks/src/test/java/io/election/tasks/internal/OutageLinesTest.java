package io.election.tasks.internal;

import static org.assertj.core.api.Assertions.assertThat;

import io.election.fixtures.LogLines;
import io.election.tasks.schedule.JobEvent;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** One outage of the job store is one warning, and not one for each job or each attempt. */
class OutageLinesTest {
  private long nanos;
  private final JobPlatform platform = new JobThreads(() -> nanos);

  private static JobEvent.Problem overdue(String cause) {
    return new JobEvent.Problem(Optional.of("is overdue since noon: " + cause));
  }

  @Test
  void onlyTheFirstJobThatAnOutageDelaysWarns() {
    ProblemLines lines = new ProblemLines(platform);
    JobEvent.Problem outage = overdue(JobEvent.Problem.STORE_FAILS);

    assertThat(lines.needsWarning(outage)).isTrue();
    assertThat(lines.needsWarning(outage)).isFalse();
    assertThat(lines.needsWarning(overdue("nobody leads"))).isTrue();

    nanos += Duration.ofMinutes(1).toNanos();
    lines.report();
    assertThat(lines.needsWarning(outage)).isTrue();
  }

  @Test
  void sameFailureIsRepeatedOnlyAfterTenMinutes() {
    StoreRecovery recovery = new StoreRecovery(platform);
    try (LogLines log = LogLines.open()) {
      recovery.report("refused");
      recovery.report("refused");
      recovery.report("denied");
      nanos += Duration.ofMinutes(10).toNanos();
      recovery.report("denied");

      String line = "WARNING the job store fails, and firings wait for it: ";
      assertThat(log.told()).containsExactly(line + "refused", line + "denied", line + "denied");
    }
  }
}
