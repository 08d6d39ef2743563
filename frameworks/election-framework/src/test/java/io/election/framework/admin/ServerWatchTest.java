package io.election.framework.admin;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.election.api.lease.LeaseException;
import io.election.fixtures.Awaiting;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** An operator waits for a slow server, but not for a silent one. */
@Timeout(60)
class ServerWatchTest {
  private static final Duration SHORT = Duration.ofMillis(40);

  private final AtomicLong now = new AtomicLong();
  private final AtomicInteger probes = new AtomicInteger();
  private final AtomicInteger readings = new AtomicInteger();
  private final CompletableFuture<String> back = new CompletableFuture<>();

  @AfterEach
  void endThreads() {
    back.complete("");
  }

  private String hang(AtomicInteger count) {
    count.incrementAndGet();
    return back.join();
  }

  private static String outcome(ServerWatch.Server server, ServerWatch.Reading<String> reading) {
    try {
      return server.ask(reading);
    } catch (LeaseException failure) {
      return String.valueOf(failure.getMessage());
    }
  }

  @Test
  void silenceIsToldWithoutPilingUpRequestsAndEndsWithAnAnswer() {
    ServerWatch.Server server = new ServerWatch(SHORT, now::get).of("etcd", () -> hang(probes));

    for (int overview = 0; overview < 3; overview++) {
      assertThat(outcome(server, () -> hang(readings))).isEqualTo("etcd does not answer");
    }
    Awaiting.await("both have begun", () -> readings.get() > 0 && probes.get() > 0);
    assertThat(readings.get() + probes.get()).isEqualTo(2);

    back.complete("rows");
    Awaiting.await("it answers", () -> outcome(server, () -> hang(readings)).equals("rows"));
  }

  @Test
  void readingMayLastWhileProbesAreAnswered() throws LeaseException {
    // Only the clock ends the wait for a probe, so a busy machine makes no silence.
    ServerWatch watch = new ServerWatch(SHORT, () -> now.addAndGet(-Awaiting.LIMIT.toNanos()));
    ServerWatch.Server server =
        watch.of("etcd", () -> probes.incrementAndGet() == 10 && back.complete("rows"));

    assertThat(server.ask(() -> hang(readings))).isEqualTo("rows");
  }

  @Test
  void failedProbeGivesItsCauseAndStandsForAWhile() {
    ServerWatch.Server server =
        new ServerWatch(SHORT, now::get)
            .of(
                "the database",
                () -> {
                  if (probes.incrementAndGet() == 1) {
                    throw new LeaseException("refused", null);
                  }
                  return "";
                });

    String silence = "the database does not answer: refused";
    Awaiting.await("the cause", () -> outcome(server, () -> hang(readings)).equals(silence));
    assertThat(outcome(server, () -> "rows")).isEqualTo(silence);

    now.addAndGet(SHORT.toNanos());
    Awaiting.await("it answers", () -> outcome(server, () -> "rows").equals("rows"));
  }

  @Test
  void probeThatTheServerAlwaysRefusesBlocksNoReading() {
    ServerWatch watch = new ServerWatch(SHORT, () -> now.addAndGet(-Awaiting.LIMIT.toNanos()));
    ServerWatch.Server server =
        watch.of(
            "etcd",
            () -> {
              if (probes.incrementAndGet() == 2) {
                back.complete("slow rows");
              }
              throw LeaseException.permanent("denied", null);
            });

    String slow = outcome(server, () -> hang(readings));

    assertThat(outcome(server, () -> "rows")).isEqualTo("rows");
    assertThat(slow).isEqualTo("slow rows");
  }

  @Test
  void causeThatNamesTheSilenceIsNotRepeated() {
    String silence = "the database does not answer: refused";
    ServerWatch.Server server =
        new ServerWatch(SHORT, now::get)
            .of(
                "the database",
                () -> {
                  throw new LeaseException(silence, null);
                });

    Awaiting.await("the cause", () -> outcome(server, () -> hang(readings)).endsWith("refused"));
    assertThat(outcome(server, () -> "rows")).isEqualTo(silence);
  }

  @Test
  void failureOfAReadingReachesItsCaller() {
    ServerWatch.Server server = new ServerWatch().of("etcd", () -> "");
    LeaseException denied = new LeaseException("denied", null);

    assertThatThrownBy(
            () ->
                server.ask(
                    () -> {
                      throw denied;
                    }))
        .isSameAs(denied);
    assertThat(outcome(server, () -> "rows")).isEqualTo("rows");
  }
}
