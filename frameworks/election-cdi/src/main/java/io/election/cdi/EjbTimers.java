package io.election.cdi;

import jakarta.ejb.Schedule;
import jakarta.ejb.Schedules;
import jakarta.ejb.Timer;
import jakarta.enterprise.inject.spi.Annotated;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Optional;
import java.util.stream.Stream;

/** Reads EJB timers. Loaded only where the server has them. */
final class EjbTimers {

  /** A timer that counts on a monotonic clock may fire a moment before the wall clock says so. */
  private static final Duration EARLINESS = Duration.ofMillis(100);

  private EjbTimers() {}

  static boolean hasPersistentSchedule(Annotated method) {
    return Stream.concat(
            Stream.ofNullable(method.getAnnotation(Schedule.class)),
            Stream.ofNullable(method.getAnnotation(Schedules.class))
                .flatMap(several -> Stream.of(several.value())))
        .anyMatch(Schedule::persistent);
  }

  static boolean isPersistent(Object timer) {
    return timer instanceof Timer ejb && ejb.isPersistent();
  }

  /** Returns when this firing was due; empty if the timer follows no calendar. */
  static Optional<Instant> due(Object timer, Instant now) {
    return timer instanceof Timer ejb && ejb.isCalendarTimer()
        ? Optional.of(lastDue(ejb.getSchedule().getSecond(), now))
        : Optional.empty();
  }

  /**
   * Returns the latest instant that the seconds of a schedule allow, since no API says when a
   * firing was due. That is exact while a firing is late by less than the distance between them.
   *
   * @param seconds a number, or an increment such as {@code 5/15}; anything else allows each second
   */
  static Instant lastDue(String seconds, Instant now) {
    Instant latest = now.plus(EARLINESS).truncatedTo(ChronoUnit.SECONDS);
    String[] parts = seconds.strip().replace("*/", "0/").split("/", -1);
    if (!Stream.of(parts).allMatch(part -> part.matches("[0-9]{1,2}"))) {
      return latest;
    }
    int first = Integer.parseInt(parts[0]);
    int step = parts.length > 1 ? Math.max(1, Integer.parseInt(parts[1])) : 60;
    for (int back = 0; back < 60; back++) {
      int second = Math.floorMod(latest.getEpochSecond() - back, 60);
      if (second >= first && (second - first) % step == 0) {
        return latest.minusSeconds(back);
      }
    }
    return latest;
  }
}
