package io.election.quarkus;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.election.api.Election;
import io.election.api.ElectionControl;
import io.election.api.ElectionMonitor;
import io.election.api.ElectionStatus.MemberStatus;
import io.election.api.HandOverResult.NotHandedOver;
import io.election.api.LeadershipAcquired;
import io.election.member.runtime.MemberRuntime;
import io.election.test.RealNode;
import io.quarkus.test.common.WithTestResource;
import io.quarkus.test.junit.QuarkusTest;
import io.quarkus.test.junit.QuarkusTestProfile;
import io.quarkus.test.junit.TestProfile;
import io.vertx.core.Vertx;
import jakarta.inject.Inject;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.eclipse.microprofile.health.Liveness;
import org.junit.jupiter.api.Test;

/** A real node in an application: alone, whatever members that lists, so it leads at once. */
@QuarkusTest
@WithTestResource(RealNode.class)
@TestProfile(EmbeddedNodeTest.Listed.class)
class EmbeddedNodeTest {

  private static final Duration HANG_GUARD = Duration.ofSeconds(30);

  public static class Listed implements QuarkusTestProfile {

    @Override
    public Map<String, String> getConfigOverrides() {
      return Map.of(
          "quarkus.arc.exclude-types",
          TestElection.class.getName(),
          "election.members.2",
          "two.example:7101",
          "election.members.3",
          "three.example:7101",
          "election.priority",
          "0",
          "election.storage",
          "memory",
          "election.resign-when-unhealthy",
          "true");
    }
  }

  @Inject Election election;
  @Inject ElectionMonitor monitor;
  @Inject ElectionControl control;
  @Inject MemberRuntime node;
  @Inject ElectionObservers observers;
  @Inject LeaderWork work;
  @Inject RequestState state;
  @Inject ImpatientStart start;
  @Inject @Liveness SettableHealth health;
  @Inject Vertx vertx;

  @Test
  void nodeLeadsAndObserversHearOfIt() throws Exception {
    assertThat(election.awaitLeadership(HANG_GUARD)).isPresent();
    LeadershipAcquired acquired = observers.acquired.poll(HANG_GUARD.toSeconds(), SECONDS);
    assertThat(acquired).isNotNull();

    assertThat(election.leadership().orElseThrow().term()).isEqualTo(acquired.term());
    assertThat(observers.threads).extracting(Thread::getName).containsOnly("election-events-1");
    assertThat(monitor.status().isLeader()).isTrue();
    assertThat(monitor.history()).contains(acquired);
  }

  @Test
  void nodeIsAlone() {
    assertThat(monitor.status().members()).extracting(MemberStatus::id).containsExactly(1);
  }

  /** It leads on, since nobody else can. */
  @Test
  void nodeStandsAsideWhileTheApplicationIsUnhealthy() throws Exception {
    election.awaitLeadership(HANG_GUARD);
    health.isUp = false;
    health.looks.clear();
    try {
      for (int look = 0; look < HANG_GUARD.toSeconds() && !monitor.status().paused(); look++) {
        assertThat(health.looks.poll(HANG_GUARD.toSeconds(), SECONDS)).isNotNull();
      }
      assertThat(monitor.status().paused()).isTrue();
      assertThat(election.isLeader()).isTrue();
    } finally {
      health.isUp = true;
    }
  }

  @Test
  void leadersWorkIsDone() throws Exception {
    election.awaitLeadership(HANG_GUARD);
    int before = work.calls.get();

    work.skipped();

    assertThat(work.calls).hasValue(before + 1);
    CompletableFuture<Long> term = new CompletableFuture<>();
    election.runAsLeader(leadership -> term.complete(leadership.term()));
    assertThat(term.get(HANG_GUARD.toSeconds(), SECONDS))
        .isEqualTo(election.leadership().orElseThrow().term());
  }

  /** As a database library expects it. */
  @Test
  void observersAndTasksHaveARequestContext() throws Exception {
    election.awaitLeadership(HANG_GUARD);
    assertThat(observers.usesOfRequestState.poll(HANG_GUARD.toSeconds(), SECONDS)).isEqualTo(1);

    CompletableFuture<Integer> uses = new CompletableFuture<>();
    election.runAsLeader(leadership -> uses.complete(state.use() + state.use()));
    assertThat(uses.get(HANG_GUARD.toSeconds(), SECONDS)).isEqualTo(3);
  }

  @Test
  void waitDuringTheStartIsRefusedAtOnce() {
    assertThat(start.refusal)
        .startsWith("awaitLeadership would wait in vain: the application is starting")
        .endsWith("use whenLeader() or runAsLeader()");
  }

  @Test
  void waitOnAnEventLoopIsRefusedAtOnce() throws Exception {
    CompletableFuture<Throwable> refusal = new CompletableFuture<>();
    vertx.runOnContext(
        begun -> refusal.complete(catchThrowable(() -> election.awaitLeadership(HANG_GUARD))));

    assertThat(refusal.get(HANG_GUARD.toSeconds(), SECONDS))
        .isInstanceOf(IllegalStateException.class)
        .hasMessageStartingWith("awaitLeadership would block an event loop");
  }

  @Test
  void waitForAnyLeaderIsRefusedOnlyOnAnEventLoop() throws Exception {
    CompletableFuture<Throwable> refusal = new CompletableFuture<>();
    vertx.runOnContext(
        begun -> refusal.complete(catchThrowable(() -> election.awaitLeader(HANG_GUARD))));

    assertThat(refusal.get(HANG_GUARD.toSeconds(), SECONDS))
        .isInstanceOf(IllegalStateException.class)
        .hasMessageStartingWith("awaitLeader must not block");
    assertThat(election.awaitLeader(HANG_GUARD)).isPresent();
  }

  @Test
  void nobodyIsThereToHandOverTo() throws Exception {
    election.awaitLeadership(HANG_GUARD);

    assertThat(control.transfer().toCompletableFuture().get(HANG_GUARD.toSeconds(), SECONDS))
        .isInstanceOf(NotHandedOver.class);
  }
}
