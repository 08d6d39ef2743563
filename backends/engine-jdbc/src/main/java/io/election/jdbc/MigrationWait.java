package io.election.jdbc;

import io.election.api.internal.MigrationState;
import io.election.api.lease.ApplicationResources;
import java.time.Duration;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Decides how long an empty schema is left empty. Flyway refuses a schema that has a table and no
 * history, or with {@code baselineOnMigrate} skips the first migration. Our table changes nothing
 * for a schema that has other tables, and nothing for Liquibase or Hibernate.
 */
final class MigrationWait {

  /** The application may never migrate this schema, or only once it leads. */
  static final Duration LONGEST = Duration.ofSeconds(30);

  private final BooleanSupplier mayMigrate;
  private final LongSupplier clock;
  private final Optional<String> remedyForCleaning;
  private @Nullable Long sinceNanos;

  /**
   * Makes one that has not begun.
   *
   * @param mayMigrate whether the application may still run Flyway
   */
  MigrationWait(
      BooleanSupplier mayMigrate, LongSupplier clock, Optional<String> remedyForCleaning) {
    this.mayMigrate = mayMigrate;
    this.clock = clock;
    this.remedyForCleaning = remedyForCleaning;
  }

  /** For an application that does not tell when it has started. */
  static MigrationWait byClassPath() {
    return of(ApplicationResources.NONE);
  }

  static MigrationWait of(ApplicationResources resources) {
    boolean hasFlyway = hasFlyway();
    return new MigrationWait(
        () -> hasFlyway && !(resources instanceof MigrationState known && known.hasMigrated()),
        System::nanoTime,
        resources instanceof MigrationState state ? state.remedyForCleaning() : Optional.empty());
  }

  static boolean hasFlyway() {
    return Reflection.find("org.flywaydb.core.Flyway").isPresent();
  }

  /** Whether to leave the schema empty for now. The first call begins the wait. */
  synchronized boolean goesOn() {
    long now = clock.getAsLong();
    if (sinceNanos == null) {
      sinceNanos = now;
    }
    return mayMigrate.getAsBoolean() && now - sinceNanos < LONGEST.toNanos();
  }

  /** Ends a message about a dropped table; empty outside a test. Any engine needs the fences. */
  String adviceForTests(TableKind kind) {
    return remedyForCleaning
        .map(
            remedy ->
                kind.isLeases()
                    ? remedy
                    : "name a schema that it leaves alone in election.jdbc.schema")
        .map(remedy -> "; if the test cleans the database, " + remedy)
        .orElse("");
  }

  /** The table exists. If the schema is emptied later, the wait begins anew. */
  synchronized void end() {
    sinceNanos = null;
  }
}
