package io.election.quarkus.deployment;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.election.api.Fenced;
import io.election.api.LeaderOnly;
import io.quarkus.builder.Version;
import io.quarkus.maven.dependency.Dependency;
import io.quarkus.scheduler.Scheduled;
import io.quarkus.test.QuarkusUnitTest;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import jakarta.transaction.Transactional;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.logging.LogRecord;
import java.util.stream.Collectors;
import javax.sql.DataSource;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** With the recipe of {@code pools-and-schemas.md}, OpenTelemetry has only the traces of runs. */
@Tag("long")
class PollingTracesTest {

  @RegisterExtension
  static final QuarkusUnitTest APPLICATION =
      new QuarkusUnitTest()
          .withApplicationRoot(root -> root.addClasses(Jobs.class))
          .setForcedDependencies(
              List.of(
                  Dependency.of("io.quarkus", "quarkus-agroal", Version.getVersion()),
                  Dependency.of("io.quarkus", "quarkus-jdbc-h2", Version.getVersion()),
                  Dependency.of("io.quarkus", "quarkus-opentelemetry", Version.getVersion()),
                  Dependency.of("io.opentelemetry", "opentelemetry-exporter-logging", "1.55.0")))
          .overrideConfigKey("quarkus.http.test-port", "0")
          .overrideConfigKey("quarkus.devservices.enabled", "false")
          .overrideConfigKey("%test.election.engine", "jdbc")
          .overrideConfigKey("quarkus.otel.traces.exporter", "logging")
          .overrideConfigKey("quarkus.otel.exporter.otlp.enabled", "false")
          .overrideConfigKey("quarkus.scheduler.tracing.enabled", "true")
          .overrideConfigKey("quarkus.datasource.db-kind", "h2")
          .overrideConfigKey("quarkus.datasource.jdbc.url", "jdbc:h2:mem:traced")
          .overrideConfigKey("quarkus.datasource.jdbc.telemetry", "true")
          // The recipe.
          .overrideConfigKey("quarkus.datasource.election.db-kind", "${quarkus.datasource.db-kind}")
          .overrideConfigKey(
              "quarkus.datasource.election.jdbc.url", "${quarkus.datasource.jdbc.url}")
          .overrideConfigKey("election.jdbc.datasource", "election")
          .overrideConfigKey("election.fence.datasource", "<default>")
          .setLogRecordPredicate(line -> line.getLoggerName().endsWith("LoggingSpanExporter"))
          .assertLogRecords(PollingTracesTest::eachLaterTraceIsOfARun);

  @Inject Jobs jobs;

  @Singleton
  static class Jobs {
    final AtomicInteger runs = new AtomicInteger();

    @Inject DataSource database;

    @Scheduled(every = "2s", identity = "invoices")
    @LeaderOnly
    @Fenced
    @Transactional
    void invoices() throws SQLException {
      try (Connection connection = database.getConnection();
          Statement statement = connection.createStatement()) {
        statement.execute("SELECT 1 AS billed");
      }
      runs.incrementAndGet();
    }
  }

  /**
   * The start creates the table of fences, which is in the traced data source. That can outlast a
   * firing, but precedes the job's own statement.
   */
  private static void eachLaterTraceIsOfARun(List<LogRecord> lines) {
    Map<String, List<String>> traces =
        lines.stream()
            .map(LogRecord::getMessage)
            .dropWhile(span -> !span.contains("AS billed"))
            .collect(
                Collectors.groupingBy(span -> span.replaceFirst("(?s).*?' : (\\w+) .*", "$1")));

    assertThat(traces.values())
        .hasSizeGreaterThan(2)
        .allMatch(spans -> spans.stream().anyMatch(span -> span.startsWith("'invoices'")))
        .anyMatch(spans -> spans.stream().anyMatch(span -> span.contains("SELECT")));
  }

  @Test
  void jobRuns() {
    await().atMost(Duration.ofMinutes(2)).until(() -> jobs.runs.get() > 4);
  }
}
