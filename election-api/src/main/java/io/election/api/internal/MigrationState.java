package io.election.api.internal;

/** The resources of an application implement this if its framework runs the migrations. */
public interface MigrationState {

  /** Returns true once Flyway has certainly run. Any thread may ask. */
  boolean hasMigrated();
}
