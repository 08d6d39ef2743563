package io.election.jdbc;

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
import java.util.Locale;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.LongSupplier;
import javax.sql.DataSource;
import org.eclipse.microprofile.config.Config;

/** The engine {@code jdbc}: a table in a data source of the application. */
@Singleton
class JdbcLeaseBackendFactory implements LeaseBackendFactory {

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
    JdbcOptions options = options(key -> config.getOptionalValue(key, String.class));
    boolean hasFlyway = MigrationWait.hasFlyway();
    MigrationWait migrations = new MigrationWait(() -> hasFlyway && !hasStarted, clock);
    return new RecordBackend(new LeaseTable(database(), ttl, options, migrations), clock);
  }

  static JdbcOptions options(Function<String, Optional<String>> keys) {
    JdbcOptions options = JdbcOptions.defaults();
    options = with(options, keys, "election.jdbc.schema", JdbcOptions::schema);
    options = with(options, keys, "election.jdbc.table", JdbcOptions::table);
    return with(
        options,
        keys,
        "election.jdbc.create-table",
        (before, text) -> before.createTable(isTrue(text)));
  }

  private static JdbcOptions with(
      JdbcOptions options,
      Function<String, Optional<String>> keys,
      String key,
      BiFunction<JdbcOptions, String, JdbcOptions> change) {
    Optional<String> value = keys.apply(key).map(String::strip);
    try {
      return value.map(text -> change.apply(options, text)).orElse(options);
    } catch (IllegalArgumentException unusable) {
      String shown = value.orElse("").replaceAll("\\p{Cc}", "?");
      throw new IllegalArgumentException(
          key + "='" + shown + "' cannot be used: " + unusable.getMessage(), unusable);
    }
  }

  private static boolean isTrue(String text) {
    return switch (text.toLowerCase(Locale.ROOT)) {
      case "true" -> true;
      case "false" -> false;
      default -> throw new IllegalArgumentException("write true or false");
    };
  }

  private DataSource database() {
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
          "election.engine=jdbc needs a data source; set quarkus.datasource."
              + name.map(given -> given + ".").orElse("")
              + "jdbc.url",
          missing);
    }
  }
}
