package io.election.tasks.internal.calls;

import static org.assertj.core.api.Assertions.assertThat;

import io.election.api.LockNames;
import io.election.api.NotLeaderException.Reason;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** Sets wait for a place in the order of their arrival, and not for ever (rule Y8). */
class SetQueueTest {
  private final SetQueue sets = new SetQueue(4);
  private int waits;

  private SetQueue.Place entered(int keys) {
    SetQueue.Place place = sets.newPlace(keys);
    assertThat(place.enter()).isNotCancelled();
    return place;
  }

  private CallDenial denial(@Nullable Duration wait, SeveralKeys.Waiter waiter) {
    SeveralKeys.Single single =
        (name, _) -> {
          throw new AssertionError("it asks for " + name);
        };
    String set = LockNames.each("account", List.of(1, 2));
    try (SeveralKeys call = new SeveralKeys(set, "the call", wait, sets, single)) {
      return CallDenial.of(call.await(waiter)).orElseThrow();
    }
  }

  /** Each wait runs out, and the set before it gets an answer during the first three. */
  private SeveralKeys.Waiter behind(SetQueue.Place admitted) {
    return new SeveralKeys.Waiter() {
      @Override
      public boolean endsWithin(CompletableFuture<?> future, long nanos) {
        if (++waits <= 3) {
          admitted.noteAnswer();
        }
        return false;
      }
    };
  }

  @Test
  void smallSetDoesNotOvertakeButOneThatReturnsDoes() {
    SetQueue.Place returning = entered(3);
    SetQueue.Place large = entered(4);
    SetQueue.Place small = entered(1);
    assertThat(small.enter()).isNotDone();

    returning.leave();
    returning.leave();
    assertThat(large.enter()).isDone();
    assertThat(returning.enter()).isNotDone();
    SetQueue.Place late = entered(2);

    large.leave();
    assertThat(returning.enter()).isDone();
    assertThat(small.enter()).isDone();
    assertThat(late.enter()).isNotDone();
  }

  @Test
  void usualWaitEndsWhenTheAnswersStop() {
    assertThat(denial(null, behind(entered(4))).reason()).isEqualTo(Reason.OUTAGE);
    assertThat(waits).isEqualTo(4);
  }

  @Test
  void statedWaitEndsAtItsBound() {
    assertThat(denial(Duration.ofSeconds(1), behind(entered(4))).isBusy()).isFalse();
    assertThat(waits).isOne();
  }

  @Test
  void interruptedSetLeavesTheQueue() {
    SetQueue.Place admitted = entered(4);
    Thread.currentThread().interrupt();

    CallDenial denial = denial(null, new SeveralKeys.Waiter() {});

    assertThat(Thread.interrupted()).isTrue();
    assertThat(denial.reason()).isEqualTo(Reason.STOPPING);
    admitted.leave();
    assertThat(entered(4).enter()).isDone();
  }
}
