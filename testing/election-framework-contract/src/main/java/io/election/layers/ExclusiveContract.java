package io.election.layers;

import static io.election.fixtures.servers.LocalHost.await;
import static io.election.layers.ExclusiveWork.NAME;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.election.api.Election;
import io.election.api.Elections;
import io.election.api.LeaderCall;
import io.election.api.LeaderScheduler;
import io.election.api.LockBusyException;
import io.election.api.NotLeaderException;
import io.election.api.admin.ElectionAdmin;
import io.election.client.LeasedElections;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Assertions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * {@code @Exclusive} in any framework (rules O1, O5, O6, O13). The application has {@code
 * election.engine=own-jobs} and no other key, a {@link JobBackend} and an {@link ExclusiveWork}.
 * That has a scheduled method of the name {@code billing} with the id {@code job}, which is never
 * due and calls {@link #runJob}.
 */
@Timeout(120)
public abstract class ExclusiveContract {

  private static final AtomicReference<Runnable> JOB = new AtomicReference<>(() -> {});

  /** The body of the scheduled method. */
  public static void runJob() {
    Objects.requireNonNull(JOB.get()).run();
  }

  /** Checks the message of a start that failed with {@code election.campaign=on-demand}. */
  public static void checkOnDemand(String message) {
    assertThat(message).contains("election.campaign", "write auto, always or never");
  }

  /** Returns the bean of this type, as the application would inject it. */
  protected abstract <T> T bean(Class<T> type);

  protected final ExclusiveWork work() {
    return bean(ExclusiveWork.class);
  }

  protected final boolean isHeld() {
    return bean(JobBackend.class).isHeld(NAME);
  }

  /** Runs the checks while another replica holds the name. */
  protected final void whileHeldElsewhere(Runnable checks) {
    try (LeasedElections other =
        LeasedElections.using(bean(JobBackend.class)::open).name("other").open()) {
      await(other.election(NAME)::isLeader);
      checks.run();
    }
  }

  @AfterEach
  public void nameComesFree() {
    await(() -> !isHeld());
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
    assertThatThrownBy(() -> work().impatient(Assertions::fail))
        .isInstanceOfSatisfying(
            LockBusyException.class,
            busy -> assertThat(busy.reason()).isEqualTo(NotLeaderException.Reason.BUSY));
  }

  @Test
  public void callTakesTheNameAndInnerCallsPass() {
    List<Long> tokens = new ArrayList<>();
    Runnable note = () -> tokens.add(LeaderCall.current().token());

    work()
        .skipping(
            () -> {
              assertThat(isHeld()).isTrue();
              work().failing(note);
              bean(Elections.class).runExclusively(NAME, () -> work().failing(note));
            });
    await(() -> !isHeld());
    work().skipping(note);

    assertThat(tokens).hasSize(3).startsWith(tokens.get(0), tokens.get(0));
    assertThat(tokens.get(2)).isGreaterThan(tokens.get(0));
  }

  @Test
  public void callIsRefusedWhileAnotherReplicaHoldsTheName() {
    whileHeldElsewhere(
        () -> {
          work().skipping(Assertions::fail);
          assertThatThrownBy(() -> work().impatient(Assertions::fail))
              .hasMessageEndingWith("does not run: another replica holds billing")
              .isInstanceOfSatisfying(
                  NotLeaderException.class,
                  busy -> assertThat(busy.leader().orElseThrow().id()).isEqualTo("other"));
          assertThatThrownBy(
                  () -> work().ofOtherName(() -> work().skippingAtOnce(Assertions::fail)))
              .isInstanceOf(NotLeaderException.class);
        });
  }

  @Test
  public void futureHoldsTheLockUntilItEnds() {
    CompletableFuture<Void> end = new CompletableFuture<>();
    work().lasting(end).toCompletableFuture().completeExceptionally(new TimeoutException());

    assertThatThrownBy(() -> work().impatient(Assertions::fail))
        .hasMessageEndingWith("other work of billing runs on this replica");
    end.complete(null);
  }

  @Test
  public void failureReleasesTheName() {
    assertThatThrownBy(
            () ->
                work()
                    .skipping(
                        () -> {
                          throw new IllegalStateException("no stock");
                        }))
        .hasMessage("no stock");
  }

  @Test
  public void scheduledMethodExcludesCallsAndExclusiveTasks() {
    String id = bean(JobBackend.class).record(NAME + "/job").id();
    CompletableFuture<LeaderCall> begun = new CompletableFuture<>();
    CompletableFuture<Void> mayEnd = new CompletableFuture<>();
    JOB.set(
        () -> {
          begun.complete(LeaderCall.current());
          mayEnd.join();
        });
    try {
      bean(ElectionAdmin.class).runNow(id);
      await(begun::isDone);

      assertThat(begun.join().job()).hasValue(id);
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
  public void exclusiveTaskIsRefusedUntilTheElectionIsLeft() {
    Elections elections = bean(Elections.class);
    assertThat(elections.runExclusively("entered", () -> {})).as("it fixes no kind").isTrue();
    await(elections.election("entered")::isLeader);

    assertNoLockUntilLeft("entered");
  }

  @Test
  public void leaderOnlyMethodMakesAnElectionOfItsName() {
    work().ofLeader();

    assertNoLockUntilLeft("audit");
  }

  @Test
  public void jobInCodeMakesAnElectionOfItsName() {
    LeaderScheduler scheduler = bean(LeaderScheduler.class);
    scheduler.job("daily").election("reports").fixedDelay(Duration.ofDays(1)).schedule(() -> {});

    assertNoLockUntilLeft("reports");
    scheduler.cancel("daily");
  }

  private void assertNoLockUntilLeft(String name) {
    Elections elections = bean(Elections.class);
    assertThatIllegalStateException()
        .isThrownBy(() -> elections.runExclusively(name, Assertions::fail))
        .withMessageContainingAll(name + " cannot be locked", "@Exclusive");
    assertThatIllegalStateException()
        .isThrownBy(() -> elections.callExclusively(name, () -> "ran"))
        .withMessageContaining(name + " cannot be locked");

    elections.leave(name);

    assertThat(elections.callExclusively(name, Duration.ofMinutes(1), () -> "ran"))
        .isEqualTo("ran");
    await(() -> !bean(JobBackend.class).isHeld(name));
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
