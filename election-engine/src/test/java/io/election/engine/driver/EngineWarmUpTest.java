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
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class EngineWarmUpTest {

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
      new EngineWarmUp(1, transport, pauses::add).run();

      assertThat(lines.told()).isEmpty();
    }
    assertThat(rehearsed)
        .filteredOn(TimeoutNowRequest.class::isInstance)
        .hasSize(EngineWarmUp.HAND_OVERS);
    assertThat(sent).isEmpty();
    assertThat(pauses)
        .hasSize(EngineWarmUp.HAND_OVERS - 1)
        .startsWith(EngineWarmUp.AFTER_THE_FIRST);
    assertThat(pauses.subList(1, pauses.size())).containsOnly(EngineWarmUp.BETWEEN_HAND_OVERS);
  }

  @Test
  void closeEndsItsThread() throws InterruptedException {
    CompletableFuture<Thread> sleeping = new CompletableFuture<>();
    EngineWarmUp warmUp =
        new EngineWarmUp(
            1,
            transport,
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
      new EngineWarmUp(1, transport, pauses::add).run();

      assertThat(lines.told())
          .containsExactly(
              "WARNING node 1: the warm-up failed, so the first elections may be slower");
      assertThat(lines.thrown().get(0)).rootCause().isSameAs(codecFault);
    }
    assertThat(pauses).isEmpty();
  }
}
