package io.election.jdbc;

import io.election.api.internal.JobStoreFactory;
import io.election.api.lease.ApplicationResources;
import io.election.api.lease.LeaseBackend;
import io.election.api.lease.LeaseBackendFactory;
import io.election.client.lease.RecordBackend;
import jakarta.annotation.Priority;
import jakarta.enterprise.event.Observes;
import jakarta.enterprise.event.Startup;
import jakarta.enterprise.inject.Any;
import jakarta.enterprise.inject.Default;
import jakarta.enterprise.inject.Instance;
import jakarta.enterprise.inject.literal.NamedLiteral;
import jakarta.inject.Singleton;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.LongSupplier;
import javax.sql.DataSource;
import org.eclipse.microprofile.config.Config;

/** The engine {@code jdbc}: a table in a data source of the application. */
@Singleton
class JdbcLeaseBackendFactory implements LeaseBackendFactory, JobStoreFactory {

  private final Instance<DataSource> databases;
  private final Config config;
  private volatile boolean hasStarted;

  JdbcLeaseBackendFactory(@Any Instance<DataSource> databases, Config config) {
    this.databases = databases;
    this.config = config;
  }

  /** Quarkus has run its migrations by now, and so have the application's own observers. */
  void started(@Observes @Priority(Integer.MAX_VALUE) Startup startup) {
    hasStarted = true;
  }

  @Override
  public String name() {
    return "jdbc";
  }

  @Override
  public LeaseBackend open(LongSupplier clock, Duration ttl) {
    JdbcOptions options =
        JdbcBackendProvider.options(key -> config.getOptionalValue(key, String.class));
    DataSource database = database("election.engine");
    return new RecordBackend(
        new LeaseTable(database, ttl, options, migrations(clock)).requireSupported(), clock);
  }

  @Override
  public OpenStore openJobStore(
      Function<String, Optional<String>> keys, ApplicationResources resources, Duration ttl) {
    DataSource database = database("election.schedule.store");
    return JobTable.open(
        database, ttl, JdbcBackendProvider.options(keys), migrations(System::nanoTime));
  }

  private MigrationWait migrations(LongSupplier clock) {
    boolean hasFlyway = MigrationWait.hasFlyway();
    return new MigrationWait(() -> hasFlyway && !hasStarted, clock);
  }

  private DataSource database(String choosingKey) {
    Optional<String> name = config.getOptionalValue("election.jdbc.datasource", String.class);
    Instance<DataSource> chosen =
        databases.select(name.isPresent() ? NamedLiteral.of(name.get()) : Default.Literal.INSTANCE);
    try {
      DataSource database = chosen.get();
      // It may be one in name only, which says so when it is used.
      database.getLoginTimeout();
      return database;
    } catch (SQLException | RuntimeException missing) {
      throw new IllegalArgumentException(
          choosingKey
              + "=jdbc needs a data source; set quarkus.datasource."
              + name.map(given -> given + ".").orElse("")
              + "jdbc.url",
          missing);
    }
  }
}
