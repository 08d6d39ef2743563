package io.election.cli.doctor;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.election.cli.doctor.Finding.Level;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeoutException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DiskTrialTest {

  @ParameterizedTest
  @CsvSource({
    "100, 500, OK",
    "101, 500, WARN",
    "499, 500, WARN",
    "500, 500, FAIL",
    "1200, 6000, OK"
  })
  void aWriteIsComparedWithTheShortestTimeout(long writeMillis, long timeoutMillis, Level level) {
    assertThat(finding(writeMillis, timeoutMillis).level()).isEqualTo(level);
  }

  @Test
  void aSlowDiskIsNamedWithTheRemedy() {
    assertThat(finding(1200, 500).text())
        .contains("in data (ext4)", "worst 1200 ms", "faster disk", "election.timeout.min");
  }

  @Test
  void aWriteThatHangsIsGivenUp() {
    CompletableFuture<Long> write = new CompletableFuture<>();
    try {
      assertThatThrownBy(() -> DiskTrial.within(Duration.ofMillis(1), write::join))
          .isInstanceOf(TimeoutException.class);
    } finally {
      write.complete(0L);
    }
  }

  @Test
  void aFullDiskFailsAndAMissingRightDoesNot(@TempDir Path directory) {
    assertThat(DiskTrial.findingOf(new IOException("No space left on device"), directory).level())
        .isEqualTo(Finding.Level.FAIL);
    assertThat(DiskTrial.findingOf(new AccessDeniedException("data"), directory).level())
        .isEqualTo(Finding.Level.SKIPPED);
  }

  @Test
  void aTrialForH2LeavesNothingBehind(@TempDir Path directory) throws Exception {
    DiskTrial trial = DiskTrial.in(directory.resolve("absent"), true, 3, Duration.ofMinutes(1));

    assertThat(trial.directory()).isEqualTo(directory);
    assertThat(directory).isEmptyDirectory();
  }

  private static Finding finding(long writeMillis, long timeoutMillis) {
    long nanos = Duration.ofMillis(writeMillis).toNanos();
    return new DiskTrial(Path.of("data"), "ext4", new Spread(nanos, nanos))
        .finding(Duration.ofMillis(timeoutMillis));
  }
}
