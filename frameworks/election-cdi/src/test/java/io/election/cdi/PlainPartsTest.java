package io.election.cdi;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.Map;
import java.util.Properties;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The parts that need no container. */
class PlainPartsTest {

  @ParameterizedTest
  @CsvSource({
    "0, 12:00:41.500, 12:00:00",
    "30, 12:00:10.000, 11:59:30",
    "0, 11:59:59.990, 12:00:00",
    "*, 12:00:41.500, 12:00:41",
    "*/15, 12:00:41.500, 12:00:30",
    "20/15, 12:00:10.000, 11:59:50",
    "5-10, 12:00:07.500, 12:00:07"
  })
  void firingWasDueAtTheLatestSecondOfItsSchedule(String seconds, String now, String due) {
    assertThat(EjbTimers.lastDue(seconds, Instant.parse("2026-01-01T" + now + "Z")))
        .isEqualTo("2026-01-01T" + due + "Z");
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
