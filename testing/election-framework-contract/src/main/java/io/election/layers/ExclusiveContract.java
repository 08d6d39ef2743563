package io.election.layers;

import static io.election.fixtures.servers.LocalHost.await;
import static io.election.layers.LockWork.NAME;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.election.api.Election;
import io.election.api.Elections;
import io.election.api.LeaderScheduler;
import io.election.api.NotLeaderException;
import io.election.api.admin.ElectionAdmin;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;
import org.junit.jupiter.api.Assertions;
import org.junit.jupiter.api.Test;

/**
 * {@code @Exclusive} in any framework (rule O13). The application has {@code
 * election.engine=own-jobs} and no other key, and a bean of {@link ExclusiveWork}. That bean has a
 * scheduled method of the name {@code billing} with the id {@code job}, which is never due and
 * calls {@link #runJob}.
 */
public abstract class ExclusiveContract extends LockContract {

  private static final AtomicReference<Runnable> JOB = new AtomicReference<>(() -> {});

  /** The body of the scheduled method. */
  public static void runJob() {
    Objects.requireNonNull(JOB.get()).run();
  }

  private void assertStillALock() {
    assertThat(bean(ElectionAdmin.class).isOnDemand(NAME)).isTrue();
    work().failing(this::assertOtherThreadsAreExcluded);
  }

  private void assertOtherThreadsAreExcluded() {
    CompletableFuture.runAsync(this::assertBusy, task -> new Thread(task).start()).join();
  }

  private void assertBusy() {
    assertThat(bean(Elections.class).runExclusively(NAME, Duration.ZERO, Assertions::fail))
        .isFalse();
    assertThatThrownBy(() -> work().failing(Assertions::fail))
        .isInstanceOfSatisfying(
            NotLeaderException.class,
            busy -> assertThat(busy.reason()).isEqualTo(NotLeaderException.Reason.BUSY));
  }

  @Test
  public void scheduledMethodExcludesCallsAndExclusiveTasks() {
    CountDownLatch begun = new CountDownLatch(1);
    CompletableFuture<Void> mayEnd = new CompletableFuture<>();
    JOB.set(
        () -> {
          begun.countDown();
          mayEnd.join();
        });
    try {
      bean(ElectionAdmin.class).runNow(bean(JobBackend.class).record(NAME + "/job").id());
      await(() -> begun.getCount() == 0);

      assertBusy();
    } finally {
      mayEnd.complete(null);
    }
  }

  @Test
  public void jobInCodeAndCallersLoseNoUpdate() {
    AtomicInteger counter = new AtomicInteger();
    AtomicInteger updates = new AtomicInteger();
    AtomicInteger runs = new AtomicInteger();
    Runnable update =
        () -> {
          int read = counter.get();
          LockSupport.parkNanos(100_000);
          counter.set(read + 1);
          updates.incrementAndGet();
        };
    LeaderScheduler scheduler = bean(LeaderScheduler.class);
    scheduler
        .job("count")
        .election(NAME)
        .fixedRate(Duration.ofSeconds(1))
        .schedule(
            () -> {
              update.run();
              runs.incrementAndGet();
            });
    Runnable caller =
        () -> {
          while (runs.get() < 2) {
            work().skipping(update);
          }
        };

    List<CompletableFuture<Void>> callers =
        Stream.generate(() -> CompletableFuture.runAsync(caller, task -> new Thread(task).start()))
            .limit(3)
            .toList();
    callers.forEach(CompletableFuture::join);
    scheduler.cancel("count");

    work().failing(() -> assertThat(counter).hasValue(updates.get()).hasValueGreaterThan(2));
  }

  @Test
  public void nameCannotBeEnteredButCanBeWatched() {
    Elections elections = bean(Elections.class);

    assertThatIllegalStateException()
        .isThrownBy(() -> elections.election(NAME))
        .withMessageContaining("billing is an @Exclusive lock");
    assertThatIllegalStateException().isThrownBy(() -> elections.election("mail"));

    Election watched = elections.watch(NAME);
    whileHeldElsewhere(() -> await(() -> watched.leader().isPresent()));
    await(() -> !isHeld());
    assertStillALock();

    elections.leave(NAME);
    assertStillALock();
  }

  @Test
  public void jobInCodeThatNeedsALastingLeaderIsRefused() {
    Duration second = Duration.ofSeconds(1);

    assertRefused(job().fixedRate(Duration.ofMillis(500)), "fires more than once a second");
    assertRefused(job().fixedRate(second).overlap(), "may overlap itself");
    assertRefused(job().fixedRate(second).runOnLeadership(), "whenever its replica comes to lead");

    assertThat(bean(LeaderScheduler.class).ids()).doesNotContain("unfit");
    assertStillALock();
  }

  private LeaderScheduler.Builder job() {
    return bean(LeaderScheduler.class).job("unfit").election(NAME);
  }

  private static void assertRefused(LeaderScheduler.Builder unfit, String reason) {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> unfit.schedule(Assertions::fail))
        .withMessageContainingAll("cannot run under the lock billing", reason);
  }
}
