package org.acme;

import static io.election.fixtures.servers.LocalHost.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.election.api.Election;
import io.election.api.Elections;
import io.election.api.JobOptions;
import io.election.api.LeaderCall;
import io.election.api.LeaderOnly;
import io.election.api.LeaderScheduler;
import io.election.fixtures.LogLines;
import jakarta.ejb.LocalBean;
import jakarta.ejb.Schedule;
import jakarta.ejb.ScheduleExpression;
import jakarta.ejb.Timer;
import jakarta.enterprise.concurrent.Asynchronous;
import jakarta.enterprise.inject.se.SeContainer;
import jakarta.inject.Singleton;
import jakarta.transaction.Status;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import javax.naming.Context;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Jobs on a stand-in for a server that ends failing schedules, and has one scheduler thread. */
@Timeout(120)
class ServerJobsTest {

  private final Deployments deployments = new Deployments();

  @BeforeEach
  void startServer() {
    System.setProperty(Context.INITIAL_CONTEXT_FACTORY, EjbServer.class.getName());
  }

  @AfterEach
  void stopServer() {
    deployments.stopAll();
    EjbServer.TIMERS.clear();
    System.clearProperty(Context.INITIAL_CONTEXT_FACTORY);
  }

  private SeContainer deploy(Class<?> bean) {
    return deployments.start(
        List.of(ReplicasTest.Database.class, bean),
        "election.engine=jdbc",
        "election.client.ttl=2s",
        "election.schedule.max-clock-skew=1ms");
  }

  private static Election election(SeContainer replica, String name) {
    return replica.select(Elections.class).get().election(name);
  }

  private static Timer timer() {
    Timer timer = EjbServer.timer(new ScheduleExpression().second("*").minute("*").hour("*"));
    EjbServer.TIMERS.add(timer);
    return timer;
  }

  /** Repeats a timeout until it runs. It then throws, or else is rolled back. */
  private static void fail(
      SeContainer replica, Class<?> bean, String method, Timer timer, boolean throwsError) {
    AtomicBoolean hasRun = new AtomicBoolean();
    Runnable body =
        () -> {
          hasRun.set(true);
          if (throwsError) {
            throw new IllegalStateException("the job fails");
          }
        };
    await(
        () -> {
          Throwable _ =
              catchThrowable(
                  () ->
                      EjbServer.timeOut(
                              replica.getBeanManager(),
                              replica.select(bean).get(),
                              bean.getDeclaredMethod(method),
                              timer,
                              body)
                          .forEach(open -> open.afterCompletion(Status.STATUS_ROLLEDBACK)));
          return hasRun.get();
        });
  }

  @Singleton
  @LocalBean
  static class Delayed {
    @Schedule(second = "*", minute = "*", hour = "*", persistent = false)
    @LeaderOnly("delayed")
    @JobOptions(retries = 1, retryDelay = "1h")
    public void failing() {}
  }

  @Test
  void retryDelaySwitchesTheRetryOfTheServerOff() {
    Timer timer = timer();
    SeContainer replica = deploy(Delayed.class);
    List<Instant> dueTimes = new CopyOnWriteArrayList<>();

    await(
        () -> {
          Throwable _ =
              catchThrowable(
                  () ->
                      EjbServer.timeOut(
                              replica.getBeanManager(),
                              replica.select(Delayed.class).get(),
                              Delayed.class.getDeclaredMethod("failing"),
                              timer,
                              () -> dueTimes.add(LeaderCall.current().due().orElseThrow()))
                          .forEach(open -> open.afterCompletion(Status.STATUS_ROLLEDBACK)));
          return dueTimes.size() >= 2;
        });

    assertThat(dueTimes).doesNotHaveDuplicates();
  }

  @Singleton
  @LocalBean
  static class Twins {
    static final AtomicInteger FAILING = new AtomicInteger();
    static final AtomicInteger NEIGHBOUR = new AtomicInteger();

    @Schedule(second = "*", minute = "*", hour = "*", persistent = false)
    @LeaderOnly("twins")
    public void failing() {
      FAILING.incrementAndGet();
    }

    @Schedule(second = "*", minute = "*", hour = "*", persistent = false)
    @LeaderOnly("twins")
    public void neighbour() {
      NEIGHBOUR.incrementAndGet();
    }
  }

  @Test
  void timerThatVanishesAfterAFailureIsCaughtUpAndACancelledOneIsNot() throws Exception {
    Timer deleted = timer();
    Timer cancelled = timer();
    SeContainer replica = deploy(Twins.class);
    fail(replica, Twins.class, "neighbour", cancelled, true);
    EjbServer.timeOut(
            replica.getBeanManager(),
            replica.select(Twins.class).get(),
            Twins.class.getDeclaredMethod("neighbour"),
            cancelled,
            () -> {})
        .forEach(open -> open.afterCompletion(Status.STATUS_COMMITTED));
    fail(replica, Twins.class, "failing", deleted, true);

    try (LogLines log = LogLines.open()) {
      EjbServer.TIMERS.clear();
      int before = Twins.FAILING.get();
      await(() -> Twins.FAILING.get() >= before + 2);
      int ofCancelled = Twins.NEIGHBOUR.get();
      await(() -> Twins.FAILING.get() >= before + 4);

      assertThat(Twins.NEIGHBOUR).hasValue(ofCancelled);
      assertThat(log.told().toString()).containsOnlyOnce("the server has deleted the timer of");
    }
  }

  @Singleton
  @LocalBean
  static class Unreachable {
    @Schedule(second = "*", minute = "*", hour = "*", persistent = false)
    @LeaderOnly("hidden")
    void hidden() {}

    @Asynchronous(runAt = @jakarta.enterprise.concurrent.Schedule(cron = "* * * * * *"))
    @LeaderOnly("run-at")
    void runAt() {
      throw new IllegalStateException("the job fails");
    }
  }

  @Test
  void replicaGivesWayIfItCannotFireAJobWhoseScheduleHasEnded() {
    SeContainer first = deploy(Unreachable.class);
    await(() -> election(first, "hidden").isLeader() && election(first, "run-at").isLeader());
    SeContainer second = deploy(Unreachable.class);
    Timer timer = timer();

    try (LogLines log = LogLines.open()) {
      await(() -> catchThrowable(first.select(Unreachable.class).get()::runAt) != null);
      fail(first, Unreachable.class, "hidden", timer, false);
      fail(first, Unreachable.class, "hidden", timer, false);

      await(() -> election(second, "hidden").isLeader() && election(second, "run-at").isLeader());
      assertThat(log.told().toString())
          .contains("has ended the runAt schedule", "has failed twice");
    }
  }

  static class Nothing {}

  @Test
  void jobInCodeHasTheLoaderOfItsCallerIfThatBelongsToTheApplication() {
    LeaderScheduler scheduler = deploy(Nothing.class).select(LeaderScheduler.class).get();
    ClassLoader application = Thread.currentThread().getContextClassLoader();
    ClassLoader module = new ClassLoader(application) {};

    assertThat(loaderOfJob(scheduler.job("module"), module)).isSameAs(module);
    assertThat(loaderOfJob(scheduler.job("pool"), ClassLoader.getPlatformClassLoader()))
        .isSameAs(application);
  }

  private static ClassLoader loaderOfJob(LeaderScheduler.Builder job, ClassLoader ofCaller) {
    CompletableFuture<ClassLoader> seen = new CompletableFuture<>();
    Runnable task = () -> seen.complete(Thread.currentThread().getContextClassLoader());
    Thread caller = new Thread(() -> job.fixedRate(Duration.ofSeconds(1)).schedule(task));
    caller.setContextClassLoader(ofCaller);
    caller.start();
    await(seen::isDone);
    return seen.join();
  }

  @Test
  void oneThreadKeepsJobsInCodeApart() {
    LeaderScheduler scheduler =
        deployments
            .start(
                List.of(ReplicasTest.Database.class),
                "election.engine=jdbc",
                "election.schedule.threads=1")
            .select(LeaderScheduler.class)
            .get();
    AtomicInteger running = new AtomicInteger();
    List<Integer> together = new CopyOnWriteArrayList<>();
    Runnable task =
        () -> {
          together.add(running.incrementAndGet());
          LockSupport.parkNanos(Duration.ofMillis(50).toNanos());
          running.decrementAndGet();
        };

    for (int job = 0; job < 8; job++) {
      scheduler.job("apart-" + job).fixedDelay(Duration.ofMillis(50)).schedule(task);
    }

    await(() -> together.size() >= 16);
    assertThat(List.copyOf(together)).containsOnly(1);
  }

  @Test
  void jobsNeedAThread() {
    assertThat(
            deployments.refusal(
                List.of(ReplicasTest.Database.class),
                "election.engine=jdbc",
                "election.schedule.threads=0"))
        .contains("election.schedule.threads='0' cannot be used: write a number from 1");
  }

  @Test
  void longJobInCodeDoesNotHoldUpAnother() {
    LeaderScheduler scheduler = deploy(Nothing.class).select(LeaderScheduler.class).get();
    CompletableFuture<Void> began = new CompletableFuture<>();
    CompletableFuture<Void> end = new CompletableFuture<>();
    AtomicInteger runs = new AtomicInteger();
    try {
      scheduler
          .job("long")
          .fixedDelay(Duration.ofSeconds(1))
          .schedule(
              () -> {
                began.complete(null);
                end.join();
              });
      await(began::isDone);
      scheduler.job("short").fixedRate(Duration.ofMillis(50)).schedule(runs::incrementAndGet);

      await(() -> runs.get() >= 3);
    } finally {
      end.complete(null);
    }
  }
}
