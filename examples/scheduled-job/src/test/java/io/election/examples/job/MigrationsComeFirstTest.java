package io.election.examples.job;

import static org.assertj.core.api.Assertions.assertThat;

import io.election.api.Election;
import io.election.api.Elections;
import io.election.api.lease.BackendElections;
import io.quarkus.runtime.StartupEvent;
import io.quarkus.test.junit.QuarkusTest;
import io.quarkus.test.junit.QuarkusTestProfile;
import io.quarkus.test.junit.TestProfile;
import jakarta.enterprise.event.Observes;
import jakarta.inject.Inject;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.Statement;
import java.time.Duration;
import java.util.Map;
import javax.sql.DataSource;
import org.awaitility.Awaitility;
import org.flywaydb.core.Flyway;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** An application called {@code events} that elects before it has migrated its empty database. */
@QuarkusTest
@TestProfile(MigrationsComeFirstTest.MigratesLate.class)
@Tag("long")
class MigrationsComeFirstTest {

  private static final Duration PATIENCE = Duration.ofMinutes(2);

  @Inject Election election;
  @Inject DataSource database;

  /** Runs Flyway only when the election has looked at the database. */
  public static class MigratesLate implements QuarkusTestProfile {

    @Override
    public Map<String, String> getConfigOverrides() {
      return Map.of(
          "quarkus.application.name", "events",
          "election.engine", "jdbc",
          "election.jdbc.table", "leaders",
          "quarkus.datasource.jdbc.url", "jdbc:h2:mem:late;DB_CLOSE_DELAY=-1",
          "quarkus.flyway.migrate-at-start", "false",
          "quarkus.flyway.baseline-on-migrate", "true");
    }

    static void migrate(
        @Observes StartupEvent startup, Election election, Elections elections, Flyway flyway) {
      // Quarkus calls this observer in the other tests too, where no database decides.
      if (!(elections instanceof BackendElections engine)) {
        return;
      }
      Awaitility.await()
          .atMost(PATIENCE)
          .until(() -> election.isLeader() || engine.trouble().orElse("").contains("Flyway"));
      flyway.migrate();
    }
  }

  @Test
  void firstMigrationIsNotSkipped() throws Exception {
    assertThat(election.awaitLeadership(PATIENCE)).isPresent();

    try (Connection connection = database.getConnection();
        Statement statement = connection.createStatement();
        ResultSet row =
            statement.executeQuery("SELECT name, (SELECT COUNT(*) FROM invoice) FROM leaders")) {
      assertThat(row.next()).isTrue();
      assertThat(row.getString(1)).isEqualTo("events/replicas");
    }
  }
}
