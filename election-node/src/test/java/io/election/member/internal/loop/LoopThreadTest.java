package io.election.member.internal.loop;

import static org.assertj.core.api.Assertions.assertThat;

import io.election.api.transport.Refusal;
import io.election.api.transport.Sender;
import io.election.engine.Effect;
import io.election.engine.ElectionStateMachine;
import io.election.engine.Heirs;
import io.election.engine.Input;
import io.election.engine.RestoredState;
import io.election.engine.Timings;
import io.election.engine.View;
import io.election.engine.driver.MachineDriver;
import io.election.engine.named.NamedEffect;
import io.election.engine.named.NamedElections;
import io.election.fixtures.Awaiting;
import io.election.fixtures.ManualClock;
import io.election.fixtures.ScriptedTransport;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.LinkedBlockingQueue;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class LoopThreadTest {

  private static final Input INPUT = new Input.WorkStopped(0);

  /** The thread sleeps for hours of real time, so only a wake-up makes it turn. */
  private final ManualClock clock = new ManualClock();

  private final BlockingQueue<Thread> steppers = new LinkedBlockingQueue<>();
  private final CompletableFuture<Optional<Throwable>> ended = new CompletableFuture<>();
  private volatile Runnable inStep = () -> {};
  private MachineDriver driver;
  private LoopThread loop;
  private Thread own;

  @BeforeEach
  void start() {
    RestoredState restored = RestoredState.first(1, ScriptedTransport.MEMBERS, Timings.DEFAULT);
    Sender self = restored.sender("test", 1, 1);
    long inADay = clock.getAsLong() + Duration.ofDays(1).toNanos();
    driver =
        new MachineDriver(
            new ElectionStateMachine(
                self, Timings.DEFAULT, 1, restored, new SplittableRandom(1), inADay),
            new NamedElections(RunningNode.NAMED),
            clock,
            InstantSource.system(),
            () -> new Refusal(self, Refusal.Reason.UNAVAILABLE, "stopped"),
            CompletableFuture::new,
            Runnable::run,
            new Steps());
    loop =
        new LoopThread("test", driver, clock, fault -> ended.complete(Optional.ofNullable(fault)));
    own = loop.turning();
    loop.start();
    while (own.getState() != Thread.State.TIMED_WAITING) {
      Thread.onSpinWait();
    }
  }

  @AfterEach
  void stop() {
    inStep = () -> {};
    driver.put(new Input.Stop());
    Awaiting.await(ended);
  }

  private void deliver() {
    loop.deliverAndTurn(() -> driver.put(INPUT));
  }

  @Test
  void deliveringThreadTakesTheTurnOfASleepingOne() {
    deliver();

    assertThat(steppers).containsExactly(Thread.currentThread());
  }

  @Test
  void virtualThreadLeavesTheTurnToTheLoop() {
    Thread.startVirtualThread(this::deliver);

    assertThat(Awaiting.next(steppers)).isSameAs(own);
  }

  @Test
  void nobodyStandsInForAThreadThatIsLate() {
    clock.advance(Duration.ofDays(2));

    deliver();

    assertThat(Awaiting.next(steppers)).isSameAs(own);
  }

  @Test
  void deliveryDoesNotWaitForAnotherTurnAndIsNotLost() {
    CountDownLatch goOn = new CountDownLatch(1);
    inStep = () -> Awaiting.await(goOn);
    Thread other = new Thread(this::deliver);
    other.start();
    assertThat(Awaiting.next(steppers)).isSameAs(other).isSameAs(loop.turning());

    deliver();

    assertThat(steppers).as("one step at a time").isEmpty();
    goOn.countDown();
    assertThat(Awaiting.next(steppers)).isSameAs(own);
  }

  @Test
  void deliveryWithinAStepIsTakenAfterIt() {
    inStep =
        () -> {
          inStep = () -> {};
          deliver();
        };

    deliver();

    assertThat(Awaiting.next(steppers)).isSameAs(Thread.currentThread());
    assertThat(Awaiting.next(steppers)).isSameAs(own);
  }

  @Test
  void failureOnADeliveringThreadEndsTheLoopAndNotThatThread() {
    RuntimeException fault = new IllegalStateException("broken");
    inStep =
        () -> {
          throw fault;
        };

    deliver();

    assertThat(Awaiting.await(ended)).containsSame(fault);
    deliver();
    assertThat(steppers).hasSize(1);
  }

  private final class Steps implements MachineDriver.Surroundings {
    @Override
    public void wake() {
      loop.wake();
    }

    @Override
    public void stepped(long nowNanos, View before, Input input, List<Effect> effects) {
      if (input.equals(INPUT)) {
        steppers.add(Thread.currentThread());
        inStep.run();
      }
    }

    @Override
    public void carryOut(Effect effect) {}

    @Override
    public void carryOut(NamedEffect effect) {}

    @Override
    public CompletionStage<Void> keep(@Nullable Heirs heirs) {
      return CompletableFuture.completedStage(null);
    }
  }
}
