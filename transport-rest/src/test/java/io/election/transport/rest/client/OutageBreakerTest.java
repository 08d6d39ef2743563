package io.election.transport.rest.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.election.api.transport.PeerResponse;
import io.election.api.transport.PeerTransport;
import io.quarkus.test.junit.QuarkusTest;
import io.smallrye.config.SmallRyeConfigBuilder;
import java.net.ConnectException;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** In the expected texts, {@code s} is a heartbeat that was sent, and {@code -} one held back. */
@QuarkusTest
@Timeout(60)
class OutageBreakerTest {

  private static final String ADDRESS = "127.0.0.1:7103";
  private static final Duration HOUR = Duration.ofHours(1);

  private final Exception refused = new ConnectException("Connection refused");
  private final AtomicLong nanoTime = new AtomicLong();

  @Test
  void holdsBackEverySecondHeartbeatAfterFiveSecondsOfRefusals() {
    assertThat(heartbeats(breaker(Duration.ZERO, HOUR), 12, refused)).isEqualTo("sssssss-s-s-");
  }

  @Test
  void holdsBackNothingFromASilentPeer() {
    assertThat(heartbeats(breaker(HOUR, HOUR), 12, new TimeoutException())).doesNotContain("-");
  }

  @Test
  void anotherFailureRestartsTheThreshold() {
    OutageBreaker breaker = breaker(Duration.ZERO, HOUR);
    assertThat(heartbeats(breaker, 8, refused)).endsWith("-");
    assertThat(heartbeats(breaker, 1, new TimeoutException())).isEqualTo("s");

    assertThat(heartbeats(breaker, 7, refused)).isEqualTo("ssssss-");
  }

  @Test
  void aLongerDelayHoldsBackAllUntilThePeerAnswersAnotherCall() {
    OutageBreaker breaker = breaker(HOUR, Duration.ofMillis(100));
    assertThat(heartbeats(breaker, 10, refused)).isEqualTo("sssssss---");

    breaker.endOutage();

    assertThat(heartbeats(breaker, 3, refused)).isEqualTo("sss");
  }

  /** Rule M2. */
  @Test
  void sendsTheHeartbeatAfterOneThatTheCallGuardHeldBack() {
    OutageBreaker breaker = breaker(Duration.ZERO, HOUR);
    assertThat(heartbeats(breaker, 8, refused)).endsWith("-");

    assertThat(heartbeats(breaker, 3, new RejectedExecutionException())).isEqualTo("sss");
  }

  /** Rule M2. */
  @Test
  void aTrialCallThatHangsHoldsBackNoLaterHeartbeat() {
    OutageBreaker breaker = breaker(Duration.ofMillis(20), Duration.ofMillis(1));
    heartbeats(breaker, 7, refused);
    CompletableFuture<PeerResponse> hanging = new CompletableFuture<>();
    while (!isSent(breaker, ADDRESS, hanging)) {
      Thread.onSpinWait();
    }

    assertThat(heartbeats(breaker, 3, refused)).isEqualTo("sss");
  }

  /** Rule M2. */
  @Test
  void holdsBackNothingFromAPeerThatIsCalledAtTwoAddressesInTurn() {
    OutageBreaker breaker = breaker(Duration.ZERO, HOUR);
    for (int round = 0; round < 20; round++) {
      assertThat(isSent(breaker, "host-" + round % 2, CompletableFuture.failedFuture(refused)))
          .isTrue();
    }
  }

  @Test
  void readsItsKeys() {
    assertThat(read("threshold", " ")).isEqualTo(OutageSettings.DEFAULT);
    assertThat(read("threshold", "1h")).isEqualTo(new OutageSettings(HOUR, Duration.ZERO));
    assertThat(read("delay", "1h ")).isEqualTo(new OutageSettings(Duration.ofSeconds(5), HOUR));
    assertThatThrownBy(() -> read("delay", "5"))
        .hasMessageStartingWith(
            "election.circuit-breaker.delay='5' cannot be used: the unit is missing");
  }

  private static OutageSettings read(String key, String value) {
    return OutageSettings.read(
        new SmallRyeConfigBuilder()
            .withDefaultValues(Map.of("election.circuit-breaker." + key, value))
            .build());
  }

  private OutageBreaker breaker(Duration delay, Duration heartbeatInterval) {
    OutageSettings settings = new OutageSettings(OutageSettings.DEFAULT.threshold(), delay);
    return new OutageBreaker("peer 3 outage", settings, heartbeatInterval, nanoTime::get);
  }

  private String heartbeats(OutageBreaker breaker, int count, Exception failure) {
    StringBuilder sent = new StringBuilder();
    for (int i = 0; i < count; i++) {
      sent.append(isSent(breaker, ADDRESS, CompletableFuture.failedFuture(failure)) ? 's' : '-');
    }
    return sent.toString();
  }

  /** Each heartbeat comes a second after the one before. */
  private boolean isSent(
      OutageBreaker breaker, String address, CompletableFuture<PeerResponse> outcome) {
    nanoTime.addAndGet(Duration.ofSeconds(1).toNanos());
    AtomicBoolean isSent = new AtomicBoolean();
    CompletableFuture<PeerResponse> result =
        breaker
            .call(
                address,
                () -> {
                  isSent.set(true);
                  return outcome;
                })
            .toCompletableFuture();
    if (!isSent.get()) {
      assertThatThrownBy(result::join).matches(PeerTransport::wasNotSent);
    }
    return isSent.get();
  }
}
