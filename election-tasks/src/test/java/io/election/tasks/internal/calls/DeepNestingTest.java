package io.election.tasks.internal.calls;

import static org.assertj.core.api.Assertions.assertThat;

import io.election.fixtures.Allocations;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongSupplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** A call finds the calls around it without visiting them all (rule O7). */
class DeepNestingTest {
  enum Shape {
    ONE_LOCK,
    MANY_LOCKS,
    SET
  }

  private final List<CountingName> names = new ArrayList<>();

  @ParameterizedTest
  @EnumSource
  void aCallCostsTheSameAtAnyDepth(Shape shape) {
    assertThat(inside(shape, 400, this::questions))
        .isLessThanOrEqualTo(inside(shape, 20, this::questions) * 3 / 2);
    LongSupplier bytes = () -> Allocations.bytesOf(this::callOutermostAndOther);
    // The compiler may remove allocations between the two measurements.
    assertThat(inside(shape, 400, bytes)).isLessThan(inside(shape, 20, bytes) * 2);
  }

  private long questions() {
    callOutermostAndOther();
    names.forEach(name -> name.questions = 0);
    callOutermostAndOther();
    return names.stream().mapToLong(name -> name.questions).sum();
  }

  private void callOutermostAndOther() {
    GuardedCall inner = begin(names.getFirst());
    GuardedCall other = begin(new CountingName());
    assertThat(inner.isInner() && !other.isInner()).isTrue();
    inner.execute(() -> true);
    other.execute(() -> true);
  }

  @Test
  void eachKeyOfASetHasItsInnerCall() {
    long inner =
        inside(
            Shape.SET,
            100,
            () ->
                names.stream()
                    .map(DeepNestingTest::begin)
                    .filter(call -> call.execute(call::isInner))
                    .count());

    assertThat(inner).isEqualTo(100);
  }

  @Test
  void aDistantCallThatHasEndedSurroundsNothing() {
    CountingName name = new CountingName();
    GuardedCall ending = begin(name);
    LongSupplier check =
        () -> {
          assertThat(CallNesting.holder(name)).contains(ending);
          ending.end();
          assertThat(CallNesting.holder(name)).isEmpty();
          return 0;
        };

    ending.proceed(() -> inside(Shape.MANY_LOCKS, 30, check));
  }

  @Test
  void aDistantJobIsFoundAlsoIfItSurroundsTheCallsOnlyLater() {
    GuardedCall first = begin(new CountingName());
    names.addAll(Stream.generate(CountingName::new).limit(30).toList());
    GuardedCall set =
        first.proceed(
            () ->
                HeldKeys.join(
                    names.stream().map(DeepNestingTest::begin).toList(), "the set", first));
    assertThat(set.proceed(CallNesting::isInJob)).isFalse();
    GuardedCall run = GuardedCalls.ofFiring(new CountingName(), "the job", Instant.EPOCH);

    assertThat(run.execute(() -> first.execute(() -> set.execute(CallNesting::isInJob)))).isTrue();
  }

  private long inside(Shape shape, int depth, LongSupplier work) {
    names.clear();
    names.addAll(
        Stream.generate(CountingName::new).limit(shape == Shape.ONE_LOCK ? 1 : depth).toList());
    if (shape != Shape.SET) {
      return nest(0, depth, work);
    }
    List<GuardedCall> keys = names.stream().map(DeepNestingTest::begin).toList();
    return HeldKeys.join(keys, "the set", null).execute(work::getAsLong);
  }

  private long nest(int level, int depth, LongSupplier work) {
    return level == depth
        ? work.getAsLong()
        : begin(names.get(level % names.size())).execute(() -> nest(level + 1, depth, work));
  }

  private static GuardedCall begin(CountingName name) {
    name.isGranted = true;
    CompletableFuture<GuardedCall> answer = name.call(Duration.ZERO, null);
    name.pass(0);
    GuardedCall call = answer.resultNow();
    assertThat(call.leads()).isTrue();
    return call;
  }
}
