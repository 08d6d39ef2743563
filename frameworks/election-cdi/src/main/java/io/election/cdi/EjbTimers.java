package io.election.cdi;

import jakarta.ejb.EJBException;
import jakarta.ejb.Schedule;
import jakarta.ejb.ScheduleExpression;
import jakarta.ejb.Schedules;
import jakarta.ejb.Timer;
import jakarta.ejb.TimerService;
import jakarta.enterprise.inject.spi.Annotated;
import java.lang.reflect.Method;
import java.time.Instant;
import java.util.Date;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Reads EJB timers. Loaded only where the server has them. */
final class EjbTimers {

  private EjbTimers() {}

  private static Stream<Schedule> schedules(Annotated method) {
    return Stream.concat(
        Stream.ofNullable(method.getAnnotation(Schedule.class)),
        Stream.ofNullable(method.getAnnotation(Schedules.class))
            .flatMap(several -> Stream.of(several.value())));
  }

  static boolean hasPersistentSchedule(Annotated method) {
    return schedules(method).anyMatch(Schedule::persistent);
  }

  static boolean isAutomatic(Method method) {
    return method.getAnnotationsByType(Schedule.class).length > 0;
  }

  static boolean hasSeveralSchedules(Method method) {
    return method.getAnnotationsByType(Schedule.class).length > 1;
  }

  static boolean isPersistent(Object timer) {
    return timer instanceof Timer ejb && ejb.isPersistent();
  }

  /** Returns the calendars of a method's automatic timers, in the order of their annotations. */
  static Stream<EjbCalendar> calendars(Annotated method) {
    return schedules(method)
        .map(
            at ->
                new EjbCalendar(
                    at.second(),
                    at.minute(),
                    at.hour(),
                    at.dayOfMonth(),
                    at.month(),
                    at.dayOfWeek(),
                    at.year(),
                    at.timezone(),
                    at.info()));
  }

  static Optional<EjbCalendar> calendar(Object timer) {
    if (!(timer instanceof Timer ejb && ejb.isCalendarTimer())) {
      return Optional.empty();
    }
    ScheduleExpression at = ejb.getSchedule();
    return Optional.of(
        new EjbCalendar(
            at.getSecond(),
            at.getMinute(),
            at.getHour(),
            at.getDayOfMonth(),
            at.getMonth(),
            at.getDayOfWeek(),
            at.getYear(),
            Objects.toString(at.getTimezone(), ""),
            ejb.getInfo() instanceof String info ? info : ""));
  }

  /**
   * Returns the timeout after the present one. It says nothing about the due time: WildFly has
   * moved it into the future before the call, past all timeouts that a suspension has missed.
   */
  @SuppressWarnings("JavaUtilDate") // The API returns one.
  static Optional<Instant> next(Object timer) {
    try {
      return Optional.ofNullable(timer instanceof Timer ejb ? ejb.getNextTimeout() : null)
          .map(Date::toInstant)
          .filter(Instant.now()::isBefore);
    } catch (EJBException noMore) {
      return Optional.empty();
    }
  }

  /**
   * Returns whether the EJB that is being called still has a timer. A timer does not name its
   * method, so before its first timeout all automatic timers with the same calendar must exist.
   *
   * @param known the timer of the latest timeout
   */
  static boolean exists(@Nullable Object known, GuardedUse use, EjbCalendar calendar) {
    Stream<Timer> timers =
        OptionalApis.lookUp("java:comp/TimerService", TimerService.class).stream()
            .flatMap(service -> service.getTimers().stream());
    if (known != null) {
      return timers.anyMatch(known::equals);
    }
    long declared =
        use.annotated().getDeclaringType().getMethods().stream()
            .flatMap(EjbTimers::calendars)
            .filter(calendar::equals)
            .count();
    return timers.filter(timer -> calendar(timer).equals(Optional.of(calendar))).count()
        >= Math.max(1, declared);
  }
}
