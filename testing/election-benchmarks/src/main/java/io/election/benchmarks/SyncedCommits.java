package io.election.benchmarks;

import io.election.fixtures.servers.PostgreSql;

/**
 * Counts the transactions that write and wait for the disk. Its triggers slow every later write, so
 * nothing may be timed after it is made.
 */
final class SyncedCommits {

  /** A deferred trigger runs at the commit, and so sees the setting that the commit obeys. */
  private static final String TRIGGERS =
      """
      CREATE TABLE synced_commit (id xid8);
      CREATE FUNCTION note_commit() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN
        INSERT INTO synced_commit SELECT pg_current_xact_id()
          WHERE current_setting('synchronous_commit') <> 'off';
        RETURN NULL;
      END $$;
      DO $$ DECLARE watched text; BEGIN
        FOR watched IN SELECT tablename FROM pg_tables
            WHERE schemaname = current_schema AND tablename <> 'synced_commit' LOOP
          EXECUTE format('CREATE CONSTRAINT TRIGGER note_commit AFTER INSERT OR UPDATE OR DELETE ON %I'
            ' INITIALLY DEFERRED FOR EACH ROW EXECUTE FUNCTION note_commit()', watched);
        END LOOP;
      END $$
      """;

  private final PostgreSql database;

  /** Watches the tables that exist now. */
  SyncedCommits(PostgreSql database) {
    this.database = database;
    database.ask(TRIGGERS);
  }

  long count() {
    return Long.parseLong(database.ask("SELECT count(DISTINCT id) FROM synced_commit").strip());
  }
}
