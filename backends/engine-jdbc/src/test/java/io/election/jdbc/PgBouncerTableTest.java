package io.election.jdbc;

import io.election.fixtures.servers.PgBouncer;
import org.junit.jupiter.api.Tag;

/** The table in PostgreSQL behind PgBouncer in transaction mode. */
@Tag("long")
class PgBouncerTableTest extends PostgreSqlTableTest {

  @Override
  String newDatabase() throws Exception {
    PgBouncer bouncer =
        closedLater(
            new PgBouncer(
                Servers.installed(PgBouncer.program(), "PgBouncer"), Servers.postgreSql()));
    return super.newDatabase().replace(":" + Servers.postgreSql().port(), ":" + bouncer.port());
  }
}
