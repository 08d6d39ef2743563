package io.election.jdbc;

import static org.assertj.core.api.Assertions.assertThat;

import java.sql.SQLException;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Rule G12 on tables that an operator has changed. Each test begins with a row of the beat 2. */
class PostgreSqlKeyTest extends DatabaseTestBase {

  private static final String DROP_KEY =
      "ALTER TABLE election_lease DROP CONSTRAINT election_lease_pkey; ";
  private static final String RENAME = "ALTER TABLE election_lease RENAME TO stored; ";
  private static final String VIEW =
      RENAME + "CREATE VIEW election_lease AS SELECT * FROM stored; ";
  private static final String PARTITIONED =
      RENAME
          + "CREATE TABLE election_lease (LIKE stored) PARTITION BY HASH (name);"
          + " CREATE TABLE part PARTITION OF election_lease FOR VALUES WITH (MODULUS 1, REMAINDER 0);"
          + " INSERT INTO election_lease SELECT * FROM stored; ";

  private String url;
  private LeaseTable table;

  @BeforeEach
  void lead() throws Exception {
    url = Servers.newPostgreSqlDatabase("");
    table = table(pool(Pool.HIKARI, url, 1, true), PATIENT);
    assertLeads(table);
  }

  private List<String> beats() throws SQLException {
    return column(url, "SELECT beat FROM election_lease");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        DROP_KEY + "CREATE UNIQUE INDEX ON election_lease (name)",
        DROP_KEY + "ALTER TABLE election_lease ADD PRIMARY KEY (name) INCLUDE (token)",
        DROP_KEY + "ALTER TABLE election_lease ADD PRIMARY KEY (name) DEFERRABLE",
        PARTITIONED + "ALTER TABLE election_lease ADD PRIMARY KEY (name)",
        VIEW,
        RENAME
            + "CREATE VIEW election_lease AS SELECT lower(name) AS name, holder, address, instance, token, ttl_millis, beat, wanted FROM stored",
        "CREATE FUNCTION refuse() RETURNS trigger LANGUAGE plpgsql AS 'BEGIN RAISE ''no new names''; END';"
            + " CREATE TRIGGER refuse BEFORE INSERT ON election_lease EXECUTE FUNCTION refuse()"
      })
  void rowIsStillRenewed(String change) throws Exception {
    Servers.execute(url, change);

    assertThat(table.touch(List.of(held("billing", "ada")))).containsExactly("billing");
    assertThat(renew(table)).isTrue();
    assertThat(beats()).containsExactly("4");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        DROP_KEY + "CREATE INDEX ON election_lease (name)",
        DROP_KEY + "ALTER TABLE election_lease ADD PRIMARY KEY (name, token)",
        DROP_KEY + "ALTER TABLE election_lease ADD PRIMARY KEY (holder)",
        DROP_KEY + "CREATE UNIQUE INDEX ON election_lease ((name || holder))",
        DROP_KEY + "INSERT INTO election_lease SELECT * FROM election_lease",
        PARTITIONED,
        // A restore adds this key first. It is not valid until each partition has its own.
        PARTITIONED + "ALTER TABLE ONLY election_lease ADD PRIMARY KEY (name)"
      })
  void nothingIsWrittenWithoutAKeyOnTheName(String change) throws Exception {
    Servers.execute(url, change);

    assertThat(table.touch(List.of(held("billing", "ada")))).isEmpty();
    assertThat(failure(() -> renew(table))).contains("has no primary key");
    assertThat(beats()).containsOnly("2");
  }

  @Test
  void keyIsFoundWhateverTheSessionQuotes() throws Exception {
    String settings = "SET quote_all_identifiers = on; SET standard_conforming_strings = off";
    Pool.Opened pool = Pool.HIKARI.open(url, 1, true, settings);
    closedLater(pool.closing()::run);

    assertLeads(
        closedLater(
            new LeaseTable(pool.source(), PATIENT, JdbcOptions.defaults().table("a\\'b\\"))));
  }
}
