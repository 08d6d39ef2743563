package io.election.tasks.internal.calls;

import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;

import io.election.api.Leader;
import io.election.api.NotLeaderException.Reason;
import io.election.tasks.internal.calls.NameCampaign.SeenHolder;
import io.election.tasks.schedule.RunLock;
import io.election.tasks.schedule.RunLock.Need;
import io.election.tasks.schedule.RunLock.Place;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.IntToLongFunction;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Many calls wait for one name (rules K24, O1, O6). */
class CrowdedLockTest {
  private static final Duration HOUR = Duration.ofHours(1);

  enum Callers {
    PLAIN,
    IN_TRANSACTIONS,
    WITH_CONTEXTS,
    SIBLINGS
  }

  private final CountingName name = new CountingName();

  @ParameterizedTest
  @EnumSource
  void aCallCostsTheSameInAnyCrowd(Callers callers) {
    assertConstant(size -> serve(callers, size));
  }

  private static long serve(Callers callers, int size) {
    CountingName name = new CountingName();
    List<CompletableFuture<GuardedCall>> answers = new ArrayList<>();
    List<CompletableFuture<Void>> commits = new ArrayList<>();
    for (int index = 0; index < size; index++) {
      commits.add(new CompletableFuture<>());
      name.transaction = callers == Callers.IN_TRANSACTIONS ? commits.getLast() : null;
      answers.add(
          name.call(
              HOUR,
              switch (callers) {
                case PLAIN, IN_TRANSACTIONS -> null;
                case WITH_CONTEXTS -> new Object();
                case SIBLINGS -> answers;
              }));
      name.pass(MILLISECONDS.toNanos(1));
    }
    name.isGranted = true;
    for (int index = 0; index < size; index++) {
      name.pass(MILLISECONDS.toNanos(1));
      while (!name.isAsking) {
        name.pass(Turns.REST_NANOS);
      }
      assertThat(answers.get(index)).isCompletedWithValueMatching(GuardedCall::leads);
      assertThat(index + 1 < size && answers.get(index + 1).isDone()).isFalse();
      answers.get(index).join().end();
      commits.get(index).complete(null);
    }
    name.pass(0);
    assertThat(name.pass(SECONDS.toNanos(1))).isEqualTo(NameLock.IDLE);
    return name.questions;
  }

  @Test
  void aCallCostsTheSameInAnOutage() {
    assertConstant(
        size -> {
          CountingName name = new CountingName();
          List<CompletableFuture<GuardedCall>> answers = new ArrayList<>();
          for (int index = 0; index < size; index++) {
            answers.add(name.call(Duration.ZERO, null));
            name.pass(MILLISECONDS.toNanos(1));
          }
          assertThat(answers).noneMatch(CompletableFuture::isDone);
          name.pass(name.lock.patienceNanos());
          answers.forEach(answer -> assertRefused(answer, Reason.OUTAGE));
          return name.questions;
        });
  }

  private static void assertConstant(IntToLongFunction questions) {
    long amongFew = questions.applyAsLong(50) / 50;
    assertThat(questions.applyAsLong(1_000) / 1_000).isLessThanOrEqualTo(amongFew * 3 / 2);
  }

  private static void assertRefused(CompletableFuture<GuardedCall> answer, Reason reason) {
    assertThat(answer).isDone();
    assertThat(CallDenial.of(answer.join()).map(CallDenial::reason)).contains(reason);
  }

  @Test
  void aCallBehindOthersIsRefusedAtItsOwnDeadline() {
    name.isGranted = true;
    CompletableFuture<GuardedCall> holder = name.call(HOUR, null);
    CompletableFuture<GuardedCall> patient = name.call(HOUR, null);
    CompletableFuture<GuardedCall> hurried = name.call(Duration.ofSeconds(3), null);
    name.pass(SECONDS.toNanos(3) - 1);
    assertThat(hurried).isNotDone();

    name.pass(1);

    assertRefused(hurried, Reason.BUSY);
    assertThat(patient).isNotDone();
    holder.join().end();
  }

  @Test
  void callsWhoseWaitHasEndedAreRefusedWhenTheFirstGetsTheName() {
    CompletableFuture<GuardedCall> first = name.call(Duration.ZERO, null);
    CompletableFuture<GuardedCall> second = name.call(Duration.ZERO, null);
    name.pass(1);

    name.isGranted = true;
    name.pass(1);

    assertThat(first).isCompletedWithValueMatching(GuardedCall::leads);
    assertRefused(second, Reason.BUSY);
    first.join().end();
  }

  @Test
  void theTimeBehindACancelledCallExtendsTheWaitOfEachCall() {
    name.isGranted = true;
    CompletableFuture<GuardedCall> holder = name.call(HOUR, null);
    CompletableFuture<GuardedCall> first = name.call(HOUR, null);
    CompletableFuture<GuardedCall> second = name.call(null, null);
    name.pass(0);
    holder.join().stops().bySubscriber(HOUR);
    name.pass(SECONDS.toNanos(60));
    holder.join().end();
    name.pass(Turns.REST_NANOS);
    assertThat(first).isCompletedWithValueMatching(GuardedCall::leads);

    name.pass(name.lock.usualWaitNanos() - Turns.REST_NANOS - 1);
    assertThat(second).isNotDone();
    name.pass(1);

    assertRefused(second, Reason.BUSY);
    first.join().end();
  }

  @Test
  void aNamesakeThatOutlivesALeaseIsARivalOfEachCall() {
    Duration wait = Duration.ofNanos(name.lock.usualWaitNanos());
    List<CompletableFuture<GuardedCall>> answers =
        List.of(name.call(wait, null), name.call(wait, null));
    Leader holder = new Leader("ada", "", 7, Instant.EPOCH);

    while (name.now < wait.toNanos()) {
      name.namesake = new SeenHolder(holder, name.now, name.now);
      name.pass(NameLock.LOOK_NANOS);
    }

    answers.forEach(answer -> assertRefused(answer, Reason.BUSY));
  }

  @Test
  void allCallsAreRefusedWhenTheClientCloses() {
    List<CompletableFuture<GuardedCall>> answers =
        List.of(name.call(HOUR, null), name.call(HOUR, null), name.call(HOUR, null));
    name.pass(1);

    name.isOver = true;
    name.pass(1);

    answers.forEach(answer -> assertRefused(answer, Reason.STOPPING));
  }

  @Test
  void cancelledAnswersLeaveNothingBehind() {
    List<CompletableFuture<GuardedCall>> answers =
        List.of(name.call(HOUR, null), name.call(HOUR, null), name.call(HOUR, null));
    name.pass(1);

    answers.forEach(answer -> answer.cancel(true));

    assertThat(name.pass(1)).isEqualTo(NameLock.IDLE);
    assertThat(name.isAsking).isFalse();
  }

  @Test
  void aJobTakesItsTurnBetweenTheCallsBeforeAndAfterIt() {
    name.isGranted = true;
    List<CompletableFuture<GuardedCall>> before =
        List.of(name.call(HOUR, null), name.call(HOUR, null), name.call(HOUR, null));
    name.pass(0);
    RunLock.Entrant job = name.lock.runs().join(() -> {});
    job.update(Place.NOWHERE, Need.TURN, RunLock.NO_RECORD);
    assertThat(job.take(name.now)).isFalse();
    CompletableFuture<GuardedCall> after = name.call(HOUR, null);

    for (CompletableFuture<GuardedCall> answer : before) {
      // A place outlasts a second only if its member keeps asking.
      for (int look = 0; look < 10; look++) {
        assertThat(job.take(name.now)).isFalse();
        name.pass(NameLock.LOOK_NANOS);
      }
      assertThat(answer).isDone();
      answer.join().end();
      name.pass(Turns.REST_NANOS);
    }

    assertThat(after).isNotDone();
    assertThat(job.take(name.now)).isTrue();
  }

  @Test
  void callsThatCannotTakeTheNameDoNotHoldUpAJobAndKeepTheirOrder() {
    name.isGranted = true;
    CompletableFuture<GuardedCall> holder = name.call(HOUR, null);
    CompletableFuture<GuardedCall> first = name.call(HOUR, null);
    name.pass(0);
    holder.join().end();
    name.isGranted = false;
    CompletableFuture<GuardedCall> second = name.call(HOUR, null);
    name.pass(SECONDS.toNanos(1));

    RunLock.Entrant job = name.lock.runs().join(() -> {});
    assertThat(job.take(name.now)).isTrue();
    job.leave();
    name.isGranted = true;
    name.pass(Turns.REST_NANOS);

    assertThat(first).isDone();
    assertThat(second).isNotDone();
    first.join().end();
  }
}
