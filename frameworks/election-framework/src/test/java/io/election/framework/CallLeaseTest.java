package io.election.framework;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.election.api.Election;
import io.election.api.Elections;
import io.election.api.LeaderCall;
import io.election.api.LeaderOnly;
import io.election.api.NotLeaderException;
import io.election.fixtures.LogLines;
import io.election.fixtures.servers.Ports;
import io.election.framework.calls.internal.GuardedMethod;
import io.election.member.keys.KeySource;
import io.election.tasks.internal.calls.GuardedCall;
import io.election.tasks.internal.calls.GuardedCalls;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A guarded call knows its own lease, on a backend and on a member. */
@Timeout(120)
class CallLeaseTest {

  @TempDir private Path directory;

  private ApplicationElections application;
  private Election election;

  private GuardedMethod start(boolean isMember, String drainTimeout) throws Exception {
    Map<String, String> keys = new HashMap<>(Map.of("election.drain-timeout", drainTimeout));
    if (drainTimeout.equals("1m")) {
      // R3: a test that waits for the end of a drain also waits for the lease.
      keys.put("election.client.ttl", "1m");
    }
    if (isMember) {
      keys.put("node.id", "1");
      keys.put("election.members.1", "127.0.0.1:" + Ports.free());
      keys.put("election.data-dir", directory.toString());
      keys.put("election.timeout.min", "4s");
      keys.put("election.timeout.max", "6s");
    }
    ElectionRuntime.Builder builder = ElectionRuntime.builder(KeySource.of(keys), "shop");
    application = new ApplicationElections(() -> isMember ? builder : builder.inProcess());
    application.start();
    election = application.runtime().election();
    return guard(election);
  }

  private GuardedMethod guard(Election deciding) throws NoSuchMethodException {
    return Guards.of(application, "", LeaderOnly.OnFollower.SKIP, deciding);
  }

  @AfterEach
  void stop() {
    application.stop();
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void innerCallsProceedDuringADrain(boolean isMember) throws Exception {
    GuardedMethod method = start(isMember, "1m");
    long token = election.awaitLeadership(Duration.ofMinutes(1)).orElseThrow().term();
    GuardedCall outer = method.beginLater(null).join();

    application.beginStop();
    while (election.isLeader()) {
      assertThat(outer.mayWork()).isTrue();
    }

    assertThat(method.call(Guards.NO_ARGUMENTS, () -> "ran")).isNull();
    assertThat(
            method.call(
                outer, () -> method.call(Guards.NO_ARGUMENTS, () -> LeaderCall.current().token())))
        .isEqualTo(token);
    application.stop();
    assertThat(outer.mayWork()).isFalse();
  }

  @Test
  void lostCallIsNamedAndInterruptedAndItsInnerCallsThrow() throws Exception {
    start(false, "1ms");
    Elections elections = application.runtime().elections();
    Election billing = application.declared(elections, "billing");
    GuardedMethod method = guard(billing);
    assertThat(billing.awaitLeadership(Duration.ofMinutes(1))).isPresent();

    try (LogLines log = LogLines.open()) {
      Object mayWork =
          method.call(
              Guards.NO_ARGUMENTS,
              () -> {
                LeaderCall.current().interruptOnLoss();
                elections.leave("billing");
                assertThatThrownBy(new CountDownLatch(1)::await)
                    .isInstanceOf(InterruptedException.class);
                assertThat(elections.election("billing").awaitLeadership(Duration.ofMinutes(1)))
                    .isPresent();
                assertThatThrownBy(() -> method.call(Guards.NO_ARGUMENTS, () -> "ran"))
                    .isInstanceOf(NotLeaderException.class);
                return LeaderCall.current().mayWork();
              });

      assertThat(mayWork).isEqualTo(false);
      assertThat(log.told()).anyMatch(line -> line.contains(method.description() + " still runs"));
    }
  }

  @Test
  void callRightAfterTheEntryWaitsForTheDecision() throws Exception {
    start(false, "1m");
    for (int index = 0; index < 20; index++) {
      assertThat(
              guard(application.runtime().elections().election("name-" + index))
                  .call(Guards.NO_ARGUMENTS, () -> "ran"))
          .isEqualTo("ran");
    }
  }

  @Test
  void logsOnlyTheFirstSkippedCall() throws Exception {
    GuardedMethod method = start(false, "1m");
    application.stop();
    try (LogLines log = LogLines.open()) {
      method.call(Guards.NO_ARGUMENTS, () -> "ran");
      method.call(Guards.NO_ARGUMENTS, () -> "ran");
      assertThat(log.told()).filteredOn(line -> line.contains("is skipped")).hasSize(1);
    }
  }

  @Test
  void innerCallThatBeginsDuringTheDrainIsInterrupted() throws Exception {
    start(false, "2s");
    Elections elections = application.runtime().elections();
    Election billing = application.declared(elections, "billing");
    GuardedMethod method = guard(billing);
    assertThat(billing.awaitLeadership(Duration.ofMinutes(1))).isPresent();
    CountDownLatch draining = new CountDownLatch(1);
    billing.subscribe(
        event -> {
          if (!billing.isLeader()) {
            draining.countDown();
          }
        });

    Object ran =
        method.call(
            Guards.NO_ARGUMENTS,
            () -> {
              elections.leave("billing");
              draining.await();
              Throwable end =
                  catchThrowable(
                      () ->
                          method.call(
                              Guards.NO_ARGUMENTS,
                              () -> {
                                LeaderCall.current().interruptOnLoss();
                                return new CountDownLatch(1).await(1, TimeUnit.MINUTES);
                              }));
              // After a stall, the drain may be over before the inner call begins, which refuses
              // it.
              assertThat(end).isInstanceOfAny(InterruptedException.class, NotLeaderException.class);
              return assertThat(LeaderCall.current().mayWork()).isFalse();
            });

    assertThat(ran).isNotNull();
  }

  @Test
  void deliveryDoesNotSkipCallOfAnotherElection() throws Exception {
    start(false, "1m");
    GuardedMethod other = guard(application.runtime().elections().election("other"));
    application.stop();

    assertThatThrownBy(
            () ->
                GuardedCalls.ofDelivery(election, "listener", null)
                    .proceed(() -> other.call(Guards.NO_ARGUMENTS, () -> "ran")))
        .isInstanceOf(NotLeaderException.class);
  }
}
