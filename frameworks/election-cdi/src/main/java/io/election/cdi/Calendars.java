package io.election.cdi;

import io.election.framework.jobs.ZonedCron;
import io.election.tasks.schedule.JobSchedule;
import jakarta.enterprise.concurrent.Asynchronous;
import jakarta.enterprise.concurrent.CronTrigger;
import jakarta.enterprise.concurrent.Schedule;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Computes due times with {@link CronTrigger}. Loaded only where the server has that class. */
final class Calendars {

  private Calendars() {}

  /**
   * Returns the times of an EJB's calendar; empty if {@code CronTrigger} cannot read its fields.
   * Servers differ on an hour that the end of summer time repeats, so a stated hour is due once.
   */
  static Optional<JobSchedule.Cron> of(String cron, ZoneId zone, boolean statesHours) {
    try {
      CronTrigger trigger = probe(new CronTrigger(cron, statesHours ? ZoneOffset.UTC : zone));
      return Optional.of(
          new JobSchedule.Cron(
              cron + " " + zone,
              statesHours ? after -> next(trigger, after, zone) : zoned(cron, trigger)));
    } catch (IllegalArgumentException | IndexOutOfBoundsException unreadable) {
      return Optional.empty();
    }
  }

  /** Returns the first time of a readable expression that the clocks skip or show twice. */
  static Optional<LocalDateTime> firstAtClockChange(String cron, ZoneId zone, Instant now) {
    return zoned(cron, new CronTrigger(cron, zone)).firstAtClockChange(now);
  }

  private static ZonedCron zoned(String cron, CronTrigger trigger) {
    return new ZonedCron(
        trigger.getZoneId(),
        after -> {
          ZoneId zone = after.getZone();
          CronTrigger inZone =
              zone.equals(trigger.getZoneId()) ? trigger : new CronTrigger(cron, zone);
          return next(inZone, after.toInstant(), zone).map(due -> due.atZone(zone));
        });
  }

  /** Only schedules that share a zone are checked for changes of the clocks. */
  private static Function<Instant, Optional<Instant>> earliest(List<ZonedCron> all) {
    if (all.stream().map(ZonedCron::zone).distinct().count() != 1) {
      return after ->
          all.stream().flatMap(each -> each.apply(after).stream()).min(Comparator.naturalOrder());
    }
    return new ZonedCron(
        all.get(0).zone(),
        after ->
            all.stream()
                .flatMap(each -> each.next().apply(after).stream())
                .min(Comparator.naturalOrder()));
  }

  /** Returns the times of {@code runAt}; empty if it is wrong, which the server reports. */
  static Optional<JobSchedule.Cron> ofRunAt(GuardedUse use) {
    try {
      List<Schedule> all = List.of(use.annotated().getAnnotation(Asynchronous.class).runAt());
      List<ZonedCron> times = new ArrayList<>();
      List<String> texts = new ArrayList<>();
      for (Schedule each : all) {
        ZoneId zone = each.zone().isEmpty() ? ZoneId.systemDefault() : ZoneId.of(each.zone());
        Object[] fields = {
          each.seconds(),
          each.minutes(),
          each.hours(),
          each.daysOfMonth(),
          each.months(),
          each.daysOfWeek()
        };
        String cron =
            each.cron().isEmpty()
                ? Stream.of(fields).map(Calendars::field).collect(Collectors.joining(" "))
                : each.cron();
        times.add(zoned(cron, probe(new CronTrigger(cron, zone))));
        texts.add(cron + " " + zone);
      }
      return Optional.of(new JobSchedule.Cron(String.join("; ", texts), earliest(times)));
    } catch (IllegalArgumentException | IndexOutOfBoundsException | DateTimeException wrong) {
      return Optional.empty();
    }
  }

  /** Early versions throw before the first stated hour of a matching day, so it asks for one. */
  static CronTrigger probe(CronTrigger trigger) {
    ZoneId zone = trigger.getZoneId();
    next(trigger, Instant.EPOCH, zone)
        .ifPresent(due -> next(trigger, due.atZone(zone).with(LocalTime.MIN).toInstant(), zone));
    return trigger;
  }

  private static String field(Object array) {
    String values = Arrays.deepToString(new Object[] {array}).replaceAll("[\\[\\] ]", "");
    return values.isEmpty() ? "*" : values;
  }

  /** The trigger's local times count in the given zone. */
  private static Optional<Instant> next(CronTrigger trigger, Instant after, ZoneId zone) {
    ZonedDateTime time = after.atZone(zone).withZoneSameLocal(trigger.getZoneId());
    if (trigger.getZoneId().equals(ZoneOffset.UTC)) {
      // A time that the start of summer time skips is due an hour later, and may still be ahead.
      ZoneOffset before = zone.getRules().getOffset(after.minus(Duration.ofHours(1)));
      time = Collections.min(List.of(time, after.atZone(before).withZoneSameLocal(ZoneOffset.UTC)));
    }
    try {
      do {
        time = trigger.getNextRunTime(null, time.plusNanos(1));
      } while (!time.withZoneSameLocal(zone).toInstant().isAfter(after));
      return Optional.of(time.withZoneSameLocal(zone).toInstant());
    } catch (DateTimeException never) {
      return Optional.empty();
    }
  }
}
