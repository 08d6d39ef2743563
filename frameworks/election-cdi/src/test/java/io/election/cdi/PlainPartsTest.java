package io.election.cdi;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIndexOutOfBoundsException;

import jakarta.enterprise.concurrent.CronTrigger;
import java.time.DayOfWeek;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.util.Map;
import java.util.Properties;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The parts that need no container. */
class PlainPartsTest {

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          0;*;*;*;*         | 01-01T12:00:41.500 | 01-01T12:00:00 | true
          30;*;*;*;*        | 01-01T12:00:10     | 01-01T11:59:30 | true
          0;*;*;*;*         | 01-01T11:59:59.990 | 01-01T12:00:00 | true
          *;*;*;*;*         | 01-01T12:00:41.500 | 01-01T12:00:41 | true
          *;*;*;*;*         | 01-01T12:00:41.850 | 01-01T12:00:41 | true
          *;*;*;*;*         | 01-01T12:00:41.999 | 01-01T12:00:42 | true
          0;0;3;*;*         | 01-02T01:59:59.999 | 01-02T02:00:00 | true
          0;0;3;*;*         | 01-02T01:59:59.100 | 01-02T02:00:00 | true
          0;0;3;*;*         | 01-02T01:59:59     | 01-01T02:00:00 | true
          0;0;unread;*;*    | 01-01T12:00:41     | 01-01T12:00:00 | false
          */15;*;*;*;*      | 01-01T12:00:41.500 | 01-01T12:00:30 | true
          20/15;*;*;*;*     | 01-01T12:00:10     | 01-01T11:59:50 | true
          5-10;*;*;*;*      | 01-01T12:00:07.500 | 01-01T12:00:07 | true
          0;0;3;*;*         | 01-01T02:01:10     | 01-01T02:00:00 | true
          0;0;3, 22-1;*;0-7 | 01-02T01:30:00     | 01-02T00:00:00 | true
          0;0;3;*;Fri-Mon   | 01-07T12:00:00     | 01-05T02:00:00 | true
          0;0;3;Last;*      | 03-07T12:00:00     | 02-28T02:00:00 | true
          0;30;2;*;*        | 03-29T01:30:01     | 03-29T01:30:00 | true
          0;30;2;*;*        | 10-25T01:30:01     | 10-25T00:30:00 | true
          0;30;*;*;*        | 10-25T01:30:01     | 10-25T01:30:00 | true
          0;0;3;2nd Tue;*   | 01-13T02:01:10     | 01-13T02:00:00 | false
          0;0;3;-2;*        | 01-29T02:01:10     | 01-29T02:00:00 | false
          0;0;3;13;Fri      | 01-13T02:01:10     | 01-13T02:00:00 | false
          """)
  void firingWasDueAtTheLatestTimeOfItsCalendar(
      String fields, String now, String due, boolean isExact) {
    String[] at = fields.split(";", -1);
    EjbCalendar calendar =
        new EjbCalendar(at[0], at[1], at[2], at[3], "*", at[4], "*", "Europe/Berlin", "");

    assertThat(calendar.lastDue(Instant.parse("2026-" + now + "Z"))).isEqualTo("2026-" + due + "Z");
    assertThat(calendar.exactTimes().isPresent()).isEqualTo(isExact);
  }

  @ParameterizedTest
  @CsvSource({"2026-03-28T23:00:00Z", "2026-10-24T23:00:00Z"})
  void hourlyCalendarHasNoGapWhenSummerTimeBeginsOrEnds(Instant start) {
    var times =
        new EjbCalendar("0", "*/20", "*", "*", "*", "*", "*", "Europe/Berlin", "")
            .times()
            .orElseThrow();
    for (long minute = 0; minute < 300; minute += 10) {
      assertThat(times.next().apply(start.plusSeconds(60 * minute)))
          .hasValue(start.plusSeconds(1200 * (minute / 20 + 1)));
    }
  }

  @ParameterizedTest
  @CsvSource({
    "orders, orders",
    "orders-1.2.0-SNAPSHOT, orders",
    "order-service_v2, order-service",
    "orders##007, orders",
    "b2b, b2b"
  })
  void versionsOfAnArchiveShareOneElection(String archive, String election) {
    assertThat(ServerResources.withoutVersion(archive)).isEqualTo(election);
  }

  @Test
  void probeFindsATriggerThatThrowsBeforeItsFirstHour() {
    CronTrigger early =
        new CronTrigger("0 0 1 * * MON", ZoneOffset.UTC) {
          @Override
          protected ZonedDateTime next(ZonedDateTime from) {
            if (from.getDayOfWeek() == DayOfWeek.MONDAY && from.getHour() < 1) {
              throw new ArrayIndexOutOfBoundsException(-1);
            }
            return super.next(from);
          }
        };

    assertThatIndexOutOfBoundsException().isThrownBy(() -> Calendars.probe(early));
  }

  @Test
  void propertyOutweighsVariableAndVariableOutweighsFile() {
    Properties system = new Properties();
    system.setProperty("election.priority", "property");
    Properties file = new Properties();
    Stream.of("election.priority", "election.data-dir", "election.join")
        .forEach(key -> file.setProperty(key, "file"));
    PlainKeys keys =
        new PlainKeys(
            system, Map.of("ELECTION_PRIORITY", "variable", "ELECTION_DATA_DIR", "variable"), file);

    assertThat(keys.names()).map(keys::value).containsExactly("variable", "file", "property");
    assertThat(keys.value("election.listen")).isNull();
  }
}
