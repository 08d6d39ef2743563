package org.acme;

import io.election.api.Exclusive;
import io.election.api.LeaderOnly;
import io.election.api.LeaderOnly.OnFollower;
import io.election.api.LeaderScheduler;
import io.election.layers.ClockChangeWork;
import io.election.layers.JobBackend;
import java.time.ZoneId;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.scheduling.annotation.SchedulingConfigurer;
import org.springframework.scheduling.config.ScheduledTaskRegistrar;
import org.springframework.scheduling.support.CronTrigger;

/** Spring's timers under a shifted clock; see {@link ClockChangeWork}. */
@Tag("long")
class SpringClockChangeTest {

  @RegisterExtension final Contexts contexts = new Contexts();

  @EnableScheduling
  static class Jobs extends ClockChangeWork {
    @Scheduled(cron = ALL_DAY, zone = ZONE)
    @LeaderOnly
    void steady() {
      onRun(STEADY);
    }

    @Scheduled(cron = NIGHTLY, zone = ZONE)
    @LeaderOnly
    void annotated() {
      onRun("annotated");
    }

    @LeaderOnly(onFollower = OnFollower.SKIP)
    void ofLambda() {
      onRun("lambda");
    }
  }

  static class LockedJobs extends Jobs {
    @Scheduled(cron = NIGHTLY, zone = ZONE)
    @Exclusive("stock")
    void locked() {
      onRun("locked");
    }
  }

  record Tasks(Jobs jobs) implements SchedulingConfigurer {
    @Override
    public void configureTasks(ScheduledTaskRegistrar registrar) {
      registrar.addTriggerTask(jobs::ofLambda, new CronTrigger(Jobs.NIGHTLY, ZoneId.of(Jobs.ZONE)));
    }
  }

  private void check(Class<? extends Jobs> jobs, String store, List<String> nightly) {
    ConfigurableApplicationContext context =
        contexts.start(
            List.of(Contexts.Real.class, JobBackend.class, jobs, Tasks.class),
            "spring.application.name=shop",
            "election.engine=own-jobs",
            "election.schedule.max-clock-skew=1ms",
            "election.schedule.store=" + store);
    context.getBean(jobs).check(context.getBean(LeaderScheduler.class), nightly);
  }

  @Test
  void jobsWithRecordsRunOnce() {
    check(LockedJobs.class, "auto", List.of("annotated", "lambda", "locked"));
  }

  @Test
  void jobsWithoutRecordsRunOnce() {
    check(Jobs.class, "none", List.of("annotated", "lambda"));
  }
}
