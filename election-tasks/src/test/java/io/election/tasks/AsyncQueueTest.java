package io.election.tasks;

import static io.election.fixtures.servers.LocalHost.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.election.api.Election;
import io.election.engine.loop.Container;
import io.election.fixtures.ManualClock;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.FutureTask;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** The {@code void @Async} calls of a holder that outlasts a ttl (rule O11). */
@Timeout(120)
class AsyncQueueTest {
  /** A waiting thread reads the test's clock again after at most this much real time. */
  private static final Duration TTL = Duration.ofMillis(100);

  private static final Duration GAP = TTL.dividedBy(10);

  private final ManualClock clock = new ManualClock();
  private final LeaderCalls drained = new LeaderCalls();
  private final NameLock lock = new NameLock("stock", stub(NameCampaign.class), Container.NONE);
  private final Election election = stub(Election.class, LeaderCalls.Awaited.class);
  private final GuardedCall holder = GuardedCall.ofDelivery(election, "the holder", null);
  private final NameHold hold = new NameHold(lock, holder);
  private final List<Made> made = new ArrayList<>();

  private record Made(AsyncCall call, CompletableFuture<Void> mayEnd) {}

  private <T> T stub(Class<T> type, Class<?>... more) {
    List<Class<?>> types = new ArrayList<>(List.of(more));
    types.add(type);
    return type.cast(
        Proxy.newProxyInstance(
            getClass().getClassLoader(),
            types.toArray(Class<?>[]::new),
            (proxy, method, arguments) ->
                switch (method.getName()) {
                  case "nanos" -> clock.getAsLong();
                  case "leaseNanos" -> TTL.toNanos();
                  case "leaderCalls" -> drained;
                  case "leadership" -> Optional.empty();
                  default -> throw new UnsupportedOperationException(method.getName());
                }));
  }

  @AfterEach
  void endAll() {
    holder.end();
    made.forEach(each -> each.mayEnd.complete(null));
  }

  private void submit() throws Exception {
    AsyncCall call = new AsyncCall(holder, "call " + made.size(), true);
    made.add(new Made(call, new CompletableFuture<>()));
    call.submit(() -> null);
  }

  private void giveThread(int number) {
    Made each = made.get(number);
    Thread thread = new Thread(new FutureTask<>(() -> each.call.run(each.mayEnd::join)));
    thread.setDaemon(true);
    thread.start();
    await(
        () -> {
          synchronized (lock.runs()) {
            return each.call.hasThread;
          }
        });
  }

  private void fire() throws Exception {
    submit();
    giveThread(made.size() - 1);
  }

  private void end(int number) {
    made.get(number).mayEnd.complete(null);
    made.get(number).call.ended.join();
  }

  private List<Integer> running() {
    hold.settle();
    return IntStream.range(0, made.size())
        .filter(number -> made.get(number).call.due.isDone())
        .filter(number -> !made.get(number).call.ended.isDone())
        .boxed()
        .toList();
  }

  /** Submits three calls with gaps, and lets the first one wait for a ttl. */
  private void stall(int withThreads) throws Exception {
    for (int number = 0; number < 3; number++) {
      submit();
      if (number < withThreads) {
        giveThread(number);
      }
      clock.advance(GAP);
    }
    assertThat(running()).isEmpty();
    clock.advance(TTL.minus(GAP.multipliedBy(3)));
    made.get(0).call.due.join();
  }

  @Test
  void backlogBeginsOneAtATimeAndALaterCallJoinsIt() throws Exception {
    stall(3);

    assertThat(running()).containsExactly(0);
    end(0);
    assertThat(running()).containsExactly(1);
    end(1);
    fire();
    assertThat(running()).containsExactly(2);
    end(2);
    assertThat(running()).containsExactly(3);
  }

  @Test
  void backlogKeepsItsOrderWhenThreadsComeLate() throws Exception {
    stall(1);
    end(0);

    giveThread(2);
    assertThat(running()).isEmpty();
    giveThread(1);
    assertThat(running()).containsExactly(1);
  }

  @Test
  void noCallOfTheBacklogWaitsLongerThanATtl() throws Exception {
    stall(3);

    clock.advance(GAP);
    made.get(1).call.due.join();

    assertThat(running()).containsExactly(0, 1);
  }

  @Test
  void callsBeginAtOnceWhenTheBacklogIsEmpty() throws Exception {
    stall(3);
    IntStream.range(0, 3).forEach(this::end);

    fire();
    fire();

    assertThat(running()).containsExactly(3, 4);
  }

  @Test
  void holderThatAwaitsRoundsOfCallsLosesOnlyOneTtl() throws Exception {
    for (int call = 0; call < 16; call++) {
      fire();
    }
    clock.advance(TTL);
    made.get(0).call.due.join();
    assertThat(running()).hasSize(16);

    // A call counts its latch down before it ends.
    IntStream.range(0, 15).forEach(this::end);
    for (int call = 0; call < 16; call++) {
      fire();
    }

    assertThat(running()).hasSize(17);
  }
}
