package io.election.cdi;

import io.election.tasks.schedule.JobSchedule;
import java.time.Instant;
import java.time.ZoneId;
import java.util.List;
import java.util.Optional;
import java.util.TimeZone;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The attributes of a calendar timer, which lead from a timeout back to its annotation. */
record EjbCalendar(
    String second,
    String minute,
    String hour,
    String dayOfMonth,
    String month,
    String dayOfWeek,
    String year,
    String zone,
    String info) {

  /** The seconds alone count if the other fields cannot be read. */
  Instant lastDue(Instant now) {
    return ServerJob.lastDue(
        times().or(new EjbCalendar(second, "*", "*", "*", "*", "*", "*", "", "")::times), now);
  }

  /** Returns the times; empty if {@code CronTrigger} has no form for the days. */
  Optional<JobSchedule.Cron> exactTimes() {
    // An EJB is due if either day matches, and CronTrigger only if both do.
    boolean isPlain = year.equals("*") && (dayOfMonth.equals("*") || dayOfWeek.equals("*"));
    return isPlain ? times(exactCron()) : Optional.empty();
  }

  /** Returns the exact times, or else the same times of day on all days. */
  Optional<JobSchedule.Cron> times() {
    return exactTimes().or(() -> times(cron("*", "*", "*")));
  }

  private Optional<JobSchedule.Cron> times(String cron) {
    // TimeZone takes an unknown name for GMT, and a server may choose otherwise.
    return OptionalApis.CONCURRENCY
            && (zone.isBlank() || List.of(TimeZone.getAvailableIDs()).contains(zone))
        ? Calendars.of(cron, zoneId())
        : Optional.empty();
  }

  private String exactCron() {
    return cron(
        dayOfMonth.replaceAll("(?i)^last$", "L"), month, dayOfWeek.replaceAll("0\\s*-\\s*7", "*"));
  }

  private String cron(String days, String months, String weekdays) {
    return Stream.of(second, minute, hour, days, months, weekdays)
        .map(field -> field.replace(" ", ""))
        .collect(Collectors.joining(" "));
  }

  private ZoneId zoneId() {
    return (zone.isBlank() ? TimeZone.getDefault() : TimeZone.getTimeZone(zone)).toZoneId();
  }

  /** Returns a schedule that has all firings of this calendar, and as few others as it can. */
  Optional<JobSchedule.Cron> possibleTimes() {
    String weekday = dayOfMonth.replaceFirst("(?i)^\\s*(\\d\\w\\w|last)\\s+(\\w{3})\\s*$", "$2");
    boolean namesWeekday = dayOfWeek.equals("*") && !weekday.equals(dayOfMonth);
    return exactTimes()
        .or(() -> times(cron("*", month, namesWeekday ? weekday : "*")))
        .or(this::times);
  }

  /** Returns the stated fields, which do not depend on a replica's default zone. */
  String text() {
    return String.join(" ", second, minute, hour, dayOfMonth, month, dayOfWeek, year, zone).strip();
  }

  /** Returns the end of a sentence about the method, if its due times are unknown. */
  Optional<String> warning() {
    if (exactTimes().isPresent()) {
      return Optional.empty();
    }
    return Optional.of(
        " has a calendar whose due times Election cannot compute ("
            + text()
            + "), so "
            + (times().isPresent()
                ? "a missed firing is not caught up, and is reported only once the job has run"
                : "the job has no record, and a missed firing is not caught up")
            + "; use plain numbers with one kind of day, no year and a zone like Asia/Kolkata, or LeaderScheduler");
  }

  /** Returns the schedule for the record; empty if not even the times of day can be read. */
  Optional<JobSchedule> schedule() {
    return exactTimes()
        .map(JobSchedule.class::cast)
        .or(
            () ->
                times()
                    .map(
                        daily ->
                            new JobSchedule.Stated(
                                String.join(
                                    " ", daily.text(), "on", dayOfMonth, month, dayOfWeek, year))));
  }
}
