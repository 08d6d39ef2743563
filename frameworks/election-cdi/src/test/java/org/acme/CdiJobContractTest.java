package org.acme;

import static io.election.fixtures.servers.LocalHost.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.election.api.JobOptions;
import io.election.api.LeaderCall;
import io.election.api.LeaderOnly;
import io.election.api.admin.ElectionAdmin;
import io.election.layers.HangingRunContract;
import io.election.layers.JobBackend;
import io.election.layers.JobContract;
import io.election.layers.JobWork;
import io.micrometer.core.instrument.MeterRegistry;
import jakarta.ejb.LocalBean;
import jakarta.ejb.Schedule;
import jakarta.ejb.ScheduleExpression;
import jakarta.ejb.Timeout;
import jakarta.ejb.Timer;
import jakarta.enterprise.concurrent.Asynchronous;
import jakarta.enterprise.inject.se.SeContainer;
import jakarta.inject.Singleton;
import jakarta.transaction.Status;
import jakarta.transaction.Synchronization;
import java.time.DayOfWeek;
import java.time.Instant;
import java.time.Month;
import java.time.Year;
import java.time.ZoneOffset;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import javax.naming.Context;
import org.eclipse.microprofile.health.HealthCheck;
import org.eclipse.microprofile.health.Readiness;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** The job contract of all frameworks, and EJB timers. The test fires them, as Weld SE does not. */
class CdiJobContractTest extends JobContract {

  private static final Deployments SHARED = new Deployments();
  private static final ScheduledExecutorService SCHEDULER = Executors.newScheduledThreadPool(2);
  private static final Timer NEW_YEAR =
      EjbServer.timer(new ScheduleExpression().month(1).dayOfMonth(1).timezone("UTC"));
  private static SeContainer application;

  @Singleton
  @LocalBean
  static class Work extends JobWork {
    @Asynchronous(runAt = @jakarta.enterprise.concurrent.Schedule(cron = "* * * * * *"))
    @LeaderOnly(SECOND)
    @JobOptions(id = ID)
    void second() {
      onRun(SECOND);
    }

    @Schedule(month = "1", dayOfMonth = "1", timezone = "UTC", persistent = false)
    @LeaderOnly(YEARLY)
    @JobOptions(id = ID, catchUp = "always")
    public void yearly() {
      onRun(YEARLY);
    }

    @Schedule(
        month = "1",
        dayOfMonth = "1",
        timezone = "UTC",
        persistent = false,
        info = "cancelled")
    @LeaderOnly("cancelled")
    @JobOptions(id = ID, catchUp = "always")
    public void cancelled() {
      onRun("cancelled");
    }

    @Schedule(month = "1", dayOfMonth = "1", timezone = "UTC", persistent = false)
    @LeaderOnly("hidden")
    @JobOptions(id = ID, catchUp = "always")
    void hidden() {
      onRun("hidden");
    }

    @Schedule(dayOfMonth = "2nd Tue", timezone = "UTC", persistent = false)
    @Schedule(dayOfMonth = "-3", timezone = "UTC", persistent = false)
    @LeaderOnly("monthly")
    @JobOptions(id = ID, catchUp = "always")
    void monthly() {}

    @Schedule(dayOfMonth = "2nd Tue", timezone = "UTC", persistent = false)
    @LeaderOnly("abandoned")
    @JobOptions(id = ID, catchUp = "always")
    void abandoned() {}

    @Schedule(month = "1", dayOfMonth = "1", timezone = "UTC", persistent = false)
    @LeaderOnly(LIMITED)
    @JobOptions(id = ID, retries = 1, timeout = "${limit:300ms}")
    public void limited() {
      onRun(LIMITED);
    }

    @Schedule(month = "1", dayOfMonth = "1", timezone = "UTC", persistent = false)
    @LeaderOnly(CALLED)
    @JobOptions(id = ID)
    @Override
    public void called() {
      onRun(CALLED);
    }

    @Schedule(dayOfMonth = "2nd Tue", timezone = "UTC", persistent = false)
    @LeaderOnly("tenants")
    @JobOptions(id = ID, catchUp = "always")
    void tenants() {}

    @Schedule(month = "1", dayOfMonth = "1", timezone = "UTC", persistent = false)
    @LeaderOnly("looped")
    @JobOptions(id = ID, catchUp = "always")
    public void looped() {
      onRun("looped");
    }

    @Timeout
    @LeaderOnly("created")
    @JobOptions(id = ID)
    void created() {}

    @Asynchronous(
        runAt = {
          @jakarta.enterprise.concurrent.Schedule(
              months = Month.MAY,
              hours = {3, 4},
              zone = "UTC"),
          @jakarta.enterprise.concurrent.Schedule(
              daysOfWeek = DayOfWeek.MONDAY,
              zone = "Asia/Tokyo")
        })
    @LeaderOnly("fields")
    @JobOptions(id = ID)
    CompletableFuture<String> fields() {
      return CompletableFuture.completedFuture("a result that a follower cannot skip");
    }
  }

  @BeforeAll
  static void start() {
    System.setProperty(Context.INITIAL_CONTEXT_FACTORY, EjbServer.class.getName());
    EjbServer.TIMERS.addAll(List.of(NEW_YEAR, NEW_YEAR, NEW_YEAR, NEW_YEAR, NEW_YEAR));
    application =
        SHARED.start(
            List.of(Work.class, JobBackend.class, CdiContractTest.Registry.class),
            KEYS.entrySet().stream()
                .map(key -> key.getKey() + "=" + key.getValue())
                .toArray(String[]::new));
    Work work = application.select(Work.class).get();
    ScheduledFuture<?> _ =
        SCHEDULER.scheduleWithFixedDelay(
            () -> SCHEDULER.execute(work::second), 0, 100, TimeUnit.MILLISECONDS);
  }

  @AfterAll
  static void stop() {
    SCHEDULER.shutdown();
    SHARED.stopAll();
    System.clearProperty(Context.INITIAL_CONTEXT_FACTORY);
  }

  @Override
  protected <T> T bean(Class<T> type) {
    return application.select(type).get();
  }

  @Override
  protected boolean firesOnDemand() {
    return true;
  }

  @Test
  void hangingRunOutlastsAnOutageIsReportedAndHasNoRunBesideIt() throws Exception {
    HangingRunContract.check(bean(JobBackend.class), bean(JobWork.class), this::overdueJobs);
  }

  private String overdueJobs() {
    return (String)
        application
            .select(HealthCheck.class, Readiness.Literal.INSTANCE)
            .get()
            .call()
            .getData()
            .orElseThrow()
            .getOrDefault("overdueJobs", "");
  }

  @Override
  protected double meterOfSecond(String name) {
    return bean(MeterRegistry.class)
        .get("election.schedule." + name)
        .tag("method", Work.class.getName() + "#" + JobWork.SECOND)
        .meter()
        .measure()
        .iterator()
        .next()
        .getValue();
  }

  @Override
  protected long missedFirings(String method) {
    return (long)
        bean(MeterRegistry.class)
            .get("election.schedule.missed")
            .tag("method", Work.class.getName() + "#" + method)
            .functionCounter()
            .count();
  }

  private List<Synchronization> timeOut(String job, Timer timer) {
    return timeOut(job, timer, 1);
  }

  private List<Synchronization> timeOut(String job, Timer timer, int times) {
    try {
      return EjbServer.timeOut(
          application.getBeanManager(),
          bean(Work.class),
          Work.class.getDeclaredMethod(job),
          timer,
          times,
          () -> runs(job).add(LeaderCall.current()));
    } catch (Exception failure) {
      throw new AssertionError(failure);
    }
  }

  /** Repeats the timeout if a stall has cost the leadership, and returns its open transaction. */
  private Synchronization run(String job, Timer timer) {
    List<Synchronization> open = new CopyOnWriteArrayList<>();
    int before = runs(job).size();
    await(
        () -> {
          open.forEach(skipped -> skipped.afterCompletion(Status.STATUS_COMMITTED));
          open.addAll(timeOut(job, timer));
          return runs(job).size() > before;
        });
    return open.get(open.size() - 1);
  }

  private void missNewYear(String job) {
    Instant due = Year.now(ZoneOffset.UTC).atDay(1).atStartOfDay(ZoneOffset.UTC).toInstant();
    takeOver(job, record -> record.withPlan(record.schedule(), due));
    await(() -> record(job).nextDue().isAfter(due));
  }

  @Test
  void cancelledTimerIsNotCaughtUp() {
    missNewYear("cancelled");

    assertThat(record("cancelled").claim()).isNull();
  }

  @Test
  void missOfAMethodThatNoClientCanCallIsCounted() {
    missNewYear("hidden");
    timeOut("hidden", NEW_YEAR);

    await(() -> missedFirings("hidden") == 1);
    assertThat(runs("hidden")).isEmpty();
  }

  @Test
  void lateTimeoutRunsOnceForEachScheduleAndIsRetriedOnlyAfterARollback() {
    Timer first = EjbServer.timer(new ScheduleExpression().dayOfMonth("2nd Tue").timezone("UTC"));
    Synchronization transaction = run("monthly", first);
    bean(JobBackend.class).awaitCalls();
    assertThat(record("monthly").result()).isNull();

    transaction.afterCompletion(Status.STATUS_ROLLEDBACK);
    await(() -> record("monthly").result() != null);
    assertThat(record("monthly").result().error()).contains("rolled back");
    run("monthly", first).afterCompletion(Status.STATUS_COMMITTED);
    runs("monthly").remove(0);
    timeOut("monthly", first).forEach(open -> open.afterCompletion(Status.STATUS_COMMITTED));
    assertThat(runs("monthly"))
        .map(run -> run.due().orElseThrow())
        .doesNotHaveDuplicates()
        .allMatch(due -> due.toString().endsWith("T00:00:00Z"));

    runs("monthly").clear();
    run("monthly", EjbServer.timer(new ScheduleExpression().dayOfMonth("-3").timezone("UTC")))
        .afterCompletion(Status.STATUS_COMMITTED);
    assertThat(awaitRun("monthly").job()).hasValue("monthly/job/2");
  }

  @Test
  void interceptorThatRepeatsATimeoutServesEachTenantOnce() {
    Timer timer = EjbServer.timer(new ScheduleExpression().dayOfMonth("2nd Tue").timezone("UTC"));
    Runnable fire =
        () ->
            timeOut("tenants", timer, 3)
                .forEach(open -> open.afterCompletion(Status.STATUS_COMMITTED));
    await(
        () -> {
          fire.run();
          return !runs("tenants").isEmpty();
        });
    fire.run();

    assertThat(runs("tenants")).hasSize(3);
  }

  @Test
  void catchUpThatWouldBypassSuchAnInterceptorIsReportedAsMissed() {
    record("looped");
    timeOut("looped", NEW_YEAR, 3);

    missNewYear("looped");

    assertThat(missedFirings("looped")).isOne();
    assertThat(runs("looped")).isEmpty();
  }

  @Test
  void createdTimersHaveNoRecordAndDoNotSkipEachOther() {
    Timer calendar = EjbServer.timer(new ScheduleExpression().second("*").minute("*").hour("*"));
    List<Synchronization> open =
        List.of(run("created", calendar), run("created", EjbServer.timer(null)));
    open.forEach(each -> each.afterCompletion(Status.STATUS_COMMITTED));

    assertThat(timeOut("created", NEW_YEAR)).as("a timeout from before this leadership").isEmpty();
    assertThat(runs("created")).hasSize(2).allMatch(run -> run.job().isEmpty());
    assertThat(runs("created"))
        .as("an interval timer makes a direct call")
        .anyMatch(run -> run.due().isEmpty());
  }

  @Test
  void fieldsOfRunAtAreOneSchedule() {
    assertThat(record("fields").schedule())
        .isEqualTo("0 0 3,4 * MAY * UTC; 0 0 0 * * MONDAY Asia/Tokyo");
  }

  @Test
  void serverDoesNotRetryAnAbandonedRun() {
    Timer timer = EjbServer.timer(new ScheduleExpression().dayOfMonth("2nd Tue").timezone("UTC"));
    Synchronization transaction = run("abandoned", timer);
    bean(ElectionAdmin.class).abandon(record("abandoned").id(), record("abandoned").run().id());
    transaction.afterCompletion(Status.STATUS_ROLLEDBACK);

    timeOut("abandoned", timer).forEach(open -> open.afterCompletion(Status.STATUS_COMMITTED));
    assertThat(runs("abandoned")).hasSize(1);
  }
}
