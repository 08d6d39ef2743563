package io.election.client;

import io.election.api.named.NamedRequest;
import io.election.api.named.NamedResponse;
import io.election.engine.Mandate;
import io.election.engine.named.NamedEffect;
import io.election.engine.named.NamedElections;
import io.election.engine.named.NamedInput;
import io.election.engine.named.NamedSettings;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/** The real rules of a cluster's leader that never changes, without a network. */
final class ClusterInMemory implements AutoCloseable {

  private static final Duration LONGEST_TTL = Duration.ofMinutes(1);

  private final Mandate mandate =
      new Mandate(1, 1, System.nanoTime(), Long.MAX_VALUE, 0, LONGEST_TTL.toMillis());
  private final NamedElections elections =
      new NamedElections(
          new NamedSettings(LONGEST_TTL, 0.05, List.of(), NamedSettings.Limits.DEFAULT));
  private final Map<Long, CompletableFuture<NamedResponse>> open = new HashMap<>();
  private final ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor();
  private final Future<?> ticks =
      timer.scheduleWithFixedDelay(
          () -> step(new NamedInput.WakeUp()), 0, 10, TimeUnit.MILLISECONDS);
  private long exchanges;

  ElectionClient.Builder client() {
    return ElectionClient.beside(this::ask, Optional::empty);
  }

  boolean isHeld(String name) {
    return ask(new NamedRequest.Show(name)).join() instanceof NamedResponse.Election election
        && election.holder() != null;
  }

  synchronized CompletableFuture<NamedResponse> ask(NamedRequest request) {
    CompletableFuture<NamedResponse> answer = new CompletableFuture<>();
    open.put(++exchanges, answer);
    step(new NamedInput.Asked(exchanges, "", request));
    return answer;
  }

  private synchronized void step(NamedInput input) {
    for (NamedEffect effect : elections.step(System.nanoTime(), mandate, input)) {
      if (effect instanceof NamedEffect.Answer answer) {
        open.remove(answer.exchange()).complete(answer.response());
      }
    }
  }

  @Override
  public void close() {
    ticks.cancel(false);
    timer.shutdown();
  }
}
