package io.election.engine.driver;

import static org.assertj.core.api.Assertions.assertThat;

import io.election.api.Member;
import io.election.api.transport.PeerRequest;
import io.election.api.transport.PeerResponse;
import io.election.api.transport.PeerTransport;
import io.election.api.transport.TimeoutNowRequest;
import io.election.fixtures.Awaiting;
import io.election.fixtures.LogLines;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class EngineWarmUpTest {

  private static final Duration SECOND = Duration.ofSeconds(1);

  private final List<PeerRequest> rehearsed = new CopyOnWriteArrayList<>();
  private final List<PeerRequest> sent = new CopyOnWriteArrayList<>();
  private final List<Duration> pauses = new ArrayList<>();
  private @Nullable RuntimeException codecFault;

  private final PeerTransport transport =
      new PeerTransport() {
        @Override
        public CompletionStage<PeerResponse> send(Member peer, PeerRequest request) {
          sent.add(request);
          return new CompletableFuture<>();
        }

        @Override
        public CompletionStage<PeerResponse> rehearse(
            PeerRequest request, Function<PeerRequest, CompletionStage<PeerResponse>> recipient) {
          rehearsed.add(request);
          return codecFault == null
              ? recipient.apply(request)
              : CompletableFuture.failedStage(codecFault);
        }

        @Override
        public void close() {}
      };

  @Test
  void practisesHandOversSlowlyWithoutAPeerOrALogLine() {
    try (LogLines lines = LogLines.open()) {
      new EngineWarmUp(1, transport, () -> Optional.of(1L), () -> 0, pauses::add).run();

      assertThat(lines.told()).isEmpty();
    }
    assertThat(rehearsed)
        .filteredOn(TimeoutNowRequest.class::isInstance)
        .hasSize(EngineWarmUp.HAND_OVERS);
    assertThat(sent).isEmpty();
    assertThat(pauses.subList(0, EngineWarmUp.STABLE_SECONDS)).containsOnly(SECOND);
    assertThat(pauses.subList(EngineWarmUp.STABLE_SECONDS, pauses.size()))
        .hasSize(EngineWarmUp.HAND_OVERS - 1)
        .containsOnly(EngineWarmUp.BETWEEN_HAND_OVERS);
  }

  @Test
  void waitsForAStableLeaderAndAgainAfterEachChange() {
    String terms = "--11-2222222333333";

    runFor(
        terms.length(),
        () ->
            Optional.of(terms.charAt(pauses.size()))
                .filter(term -> term != '-')
                .map(term -> (long) term),
        () -> 0);

    assertThat(
            pauses.stream()
                .map(pause -> pause.equals(SECOND) ? "." : "H")
                .collect(Collectors.joining()))
        .isEqualTo(".........HHH....HH");
  }

  @Test
  void doesNotWaitForEverWithoutALeader() {
    runFor(EngineWarmUp.MOST_SECONDS_TO_WAIT + 1, Optional::empty, () -> 0);

    assertThat(pauses)
        .containsOnlyOnce(EngineWarmUp.BETWEEN_HAND_OVERS)
        .endsWith(EngineWarmUp.BETWEEN_HAND_OVERS);
  }

  @Test
  void slowsDownOnABusyMachine() {
    AtomicLong nanos = new AtomicLong();

    runFor(
        EngineWarmUp.STABLE_SECONDS + 1, () -> Optional.of(1L), () -> nanos.addAndGet(200_000_000));

    assertThat(pauses).endsWith(Duration.ofMillis(600));
  }

  private void runFor(int count, Supplier<Optional<Long>> leaderTerm, LongSupplier nanoTime) {
    EngineWarmUp.Sleeper sleeper =
        pause -> {
          pauses.add(pause);
          if (pauses.size() == count) {
            throw new InterruptedException();
          }
        };
    new EngineWarmUp(1, transport, leaderTerm, nanoTime, sleeper).run();
  }

  @Test
  void closeEndsItsThread() throws InterruptedException {
    CompletableFuture<Thread> sleeping = new CompletableFuture<>();
    EngineWarmUp warmUp =
        new EngineWarmUp(
            1,
            transport,
            Optional::empty,
            () -> 0,
            duration -> {
              sleeping.complete(Thread.currentThread());
              new CountDownLatch(1).await();
            });
    warmUp.start();
    Thread thread = Awaiting.await(sleeping);

    warmUp.close();

    thread.join(Duration.ofMinutes(1).toMillis());
    assertThat(thread.isAlive()).isFalse();
    assertThat(rehearsed).filteredOn(TimeoutNowRequest.class::isInstance).hasSize(1);
  }

  @Test
  void faultyCodecEndsItWithOneWarning() {
    codecFault = new IllegalArgumentException("unreadable");

    try (LogLines lines = LogLines.open()) {
      new EngineWarmUp(1, transport, () -> Optional.of(1L), () -> 0, pauses::add).run();

      assertThat(lines.told())
          .containsExactly(
              "WARNING node 1: the warm-up failed, so the first elections may be slower");
      assertThat(lines.thrown().get(0)).rootCause().isSameAs(codecFault);
    }
    assertThat(pauses).isEmpty();
  }
}
