package io.election.api.internal;

import java.util.Optional;

/** The resources of an application implement this if its framework runs the migrations. */
public interface MigrationState {

  /** Returns true once Flyway has certainly run. Any thread may ask. */
  boolean hasMigrated();

  /** In a test, returns how the user takes the leases out of a database that it cleans. */
  Optional<String> remedyForCleaning();
}
