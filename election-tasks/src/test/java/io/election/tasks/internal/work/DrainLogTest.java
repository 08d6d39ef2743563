package io.election.tasks.internal.work;

import static org.assertj.core.api.Assertions.assertThat;

import io.election.fixtures.LogLines;
import io.election.fixtures.ManualClock;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The log of a drain (rule R3). */
class DrainLogTest implements DrainLog.Work {

  private static final Duration TIMEOUT = Duration.ofSeconds(25);

  private final ManualClock clock = new ManualClock();
  private final DrainLog log = new DrainLog("node 1", clock, Optional.empty());
  private final CompletableFuture<Void> stopped = new CompletableFuture<>();
  private boolean isAbandoned;

  @Override
  public String election() {
    return "election billing";
  }

  @Override
  public List<String> running() {
    return List.of("Invoices.send()");
  }

  @Override
  public void abandon() {
    isAbandoned = true;
  }

  @BeforeEach
  void beginDrain() {
    log.add(this, stopped, clock.getAsLong() + TIMEOUT.toNanos());
  }

  @Test
  void namesTheWorkAfterASecondAndWarnsAtTheTimeout() {
    try (LogLines lines = LogLines.open()) {
      clock.advance(Duration.ofNanos(log.look() - clock.getAsLong()));
      assertThat(lines.told()).isEmpty();

      clock.advance(Duration.ofNanos(log.look() - clock.getAsLong()));
      assertThat(lines.told())
          .containsExactly(
              "INFO node 1 keeps the lease of election billing for up to 24 s more, and waits for"
                  + " Invoices.send()");
      assertThat(isAbandoned).isFalse();

      assertThat(log.look()).isEqualTo(Watch.ON_NEWS);
      assertThat(lines.told()).hasSize(2);
      assertThat(lines.told().get(1))
          .startsWith("WARNING node 1 gives up the lease of election billing")
          .contains("election.drain-timeout", "Invoices.send()");
      assertThat(isAbandoned).isTrue();
    }
  }

  @Test
  void saysNothingOfWorkThatHasEnded() {
    try (LogLines lines = LogLines.open()) {
      stopped.complete(null);
      clock.advance(TIMEOUT);

      assertThat(log.look()).isEqualTo(Watch.ON_NEWS);
      assertThat(lines.told()).isEmpty();
      assertThat(isAbandoned).isFalse();
    }
  }
}
