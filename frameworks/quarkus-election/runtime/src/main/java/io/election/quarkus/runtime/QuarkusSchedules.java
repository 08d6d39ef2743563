package io.election.quarkus.runtime;

import com.cronutils.model.CronType;
import com.cronutils.model.time.ExecutionTime;
import io.election.tasks.schedule.JobSchedule;
import io.election.tasks.schedule.ZonedCron;
import io.quarkus.scheduler.Scheduled;
import io.quarkus.scheduler.Trigger;
import io.quarkus.scheduler.common.runtime.CronParser;
import io.quarkus.scheduler.common.runtime.ScheduledMethod;
import io.quarkus.scheduler.common.runtime.SchedulerContext;
import io.quarkus.scheduler.common.runtime.util.SchedulerUtils;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.temporal.ChronoUnit;
import java.util.Objects;
import java.util.Optional;

/** Reads a schedule with the scheduler's own classes. */
final class QuarkusSchedules {

  private QuarkusSchedules() {}

  static boolean isOff(Scheduled schedule) {
    return SchedulerUtils.isOff(
        SchedulerUtils.lookUpPropertyValue(
            schedule.cron().isEmpty() ? schedule.every() : schedule.cron()));
  }

  /**
   * Returns the method of a trigger with the number of its schedule, if that is a cron expression.
   * Each scheduler begins the id of a trigger with that number, unless an identity is given.
   */
  static Optional<String> nameOfCron(SchedulerContext all, Trigger trigger) {
    for (ScheduledMethod method : all.getScheduledMethods()) {
      if (method.getMethodDescription().equals(trigger.getMethodDescription())) {
        int number = 0;
        for (Scheduled schedule : method.getSchedules()) {
          String given = SchedulerUtils.lookUpPropertyValue(schedule.identity());
          number++;
          if (given.isEmpty()
              ? trigger.getId().startsWith(number + "_")
              : trigger.getId().equals(given)) {
            return Optional.of(method.getMethodDescription() + "/" + number)
                .filter(_ -> !schedule.cron().isEmpty());
          }
        }
      }
    }
    return Optional.empty();
  }

  static JobSchedule read(Scheduled schedule, CronType type) {
    Duration maxDelay =
        Duration.ofMillis(SchedulerUtils.parseExecutionMaxDelayAsMillis(schedule).orElse(0));
    if (schedule.cron().isEmpty()) {
      Duration period =
          Duration.ofMillis(SchedulerUtils.parseEveryAsMillis(schedule).orElseThrow());
      return new JobSchedule.Interval(period, false, initialDelay(schedule), maxDelay);
    }
    String cron = SchedulerUtils.lookUpPropertyValue(schedule.cron());
    ZoneId zone =
        Objects.requireNonNullElse(
            SchedulerUtils.parseCronTimeZone(schedule), ZoneId.systemDefault());
    return cron(cron, zone, type, maxDelay.plus(initialDelay(schedule)));
  }

  static JobSchedule.Cron cron(String cron, ZoneId zone, CronType type, Duration maxDelay) {
    ExecutionTime times = ExecutionTime.forCron(new CronParser(type).parse(cron));
    return new JobSchedule.Cron(
        cron + " " + zone,
        new ZonedCron(zone, after -> times.nextExecution(after.truncatedTo(ChronoUnit.SECONDS))),
        Instant.MAX,
        maxDelay);
  }

  static Duration initialDelay(Scheduled schedule) {
    if (schedule.delay() > 0) {
      return Duration.ofMillis(schedule.delayUnit().toMillis(schedule.delay()));
    }
    return Duration.ofMillis(
        schedule.delayed().isEmpty() ? 0 : SchedulerUtils.parseDelayedAsMillis(schedule));
  }
}
