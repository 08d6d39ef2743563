package io.election.framework.jobs;

import java.time.Duration;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.time.zone.ZoneOffsetTransition;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * The due times of a cron expression in a zone. Frameworks differ at a change of the clocks, so it
 * finds their behaviour by comparing it with the same expression at a fixed offset.
 *
 * @param next the framework's own computation, in the zone of its argument
 */
public record ZonedCron(ZoneId zone, Function<ZonedDateTime, Optional<ZonedDateTime>> next)
    implements Function<Instant, Optional<Instant>> {

  private static final Duration YEAR = Duration.ofDays(372);

  @Override
  public Optional<Instant> apply(Instant after) {
    return next.apply(after.atZone(zone)).map(ZonedDateTime::toInstant);
  }

  /** Describes the firings that a change of the clocks skips or repeats within the next year. */
  List<String> irregularities(Instant now) {
    return changes(now).flatMap(change -> irregularity(change).stream()).toList();
  }

  /** Returns the first due time within the next year that the clocks skip or show twice. */
  public Optional<LocalDateTime> firstAtClockChange(Instant now) {
    return changes(now).flatMap(change -> dueIn(change).stream()).findFirst();
  }

  private Stream<ZoneOffsetTransition> changes(Instant now) {
    return Stream.iterate(
        zone.getRules().nextTransition(now),
        change -> change != null && change.getInstant().isBefore(now.plus(YEAR)),
        change -> zone.getRules().nextTransition(change.getInstant()));
  }

  private Optional<LocalDateTime> dueIn(ZoneOffsetTransition change) {
    LocalDateTime from = change.isGap() ? change.getDateTimeBefore() : change.getDateTimeAfter();
    LocalDateTime to = from.plus(change.getDuration().abs());
    return Optional.of(firstFrom(from))
        .filter(due -> due.isBefore(to) && !firesInTheHoursAround(from, to));
  }

  private Optional<String> irregularity(ZoneOffsetTransition change) {
    LocalDateTime due = dueIn(change).orElse(null);
    if (due == null) {
      return Optional.empty();
    } else if (change.isGap()) {
      Instant regular = firstFrom(change.getDateTimeAfter()).toInstant(change.getOffsetAfter());
      return apply(change.getInstant().minusSeconds(1)).filter(regular::isAfter).isPresent()
          ? Optional.empty()
          : Optional.of("skips its firing of " + due);
    }
    Instant again = due.toInstant(change.getOffsetAfter());
    Optional<Instant> firing = apply(due.toInstant(change.getOffsetBefore()).minusSeconds(1));
    if (firing.filter(again::isAfter).isEmpty()) {
      return Optional.empty();
    }
    for (Instant last = Instant.MIN;
        firing.filter(last::isBefore).filter(again::isAfter).isPresent(); ) {
      last = firing.orElseThrow();
      firing = apply(last);
    }
    return firing.filter(again::equals).map(repeated -> "fires twice at " + due);
  }

  /** Such a job keeps its rhythm, and belongs to no time of day. */
  private boolean firesInTheHoursAround(LocalDateTime from, LocalDateTime to) {
    return firstFrom(from.minusHours(1)).isBefore(from) && firstFrom(to).isBefore(to.plusHours(1));
  }

  /** Returns the first firing from this time on, as if the clocks never changed. */
  private LocalDateTime firstFrom(LocalDateTime time) {
    return next.apply(time.minusSeconds(1).atZone(ZoneOffset.UTC))
        .map(ZonedDateTime::toLocalDateTime)
        .orElse(LocalDateTime.MAX);
  }
}
