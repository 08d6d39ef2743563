package io.election.jdbc;

import static org.assertj.core.api.Assertions.assertThat;

import io.election.client.lease.LeaseRecords.WriteResults;
import io.election.contracts.FaultyLink;
import io.election.fixtures.servers.PostgreSql;
import java.sql.Connection;
import java.util.List;
import java.util.concurrent.FutureTask;
import javax.sql.DataSource;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The table in PostgreSQL. */
class PostgreSqlTableTest extends ServerTableContract {

  private static final String WAITING_FOR_STANDBY =
      "SELECT pid FROM pg_stat_activity WHERE wait_event = 'SyncRep'";

  @Override
  String newDatabase() throws Exception {
    return Servers.newPostgreSqlDatabase("");
  }

  @Override
  String scriptName() {
    return "schema/postgresql.sql";
  }

  @Override
  String useSchema(String name) {
    return "SET search_path = " + name;
  }

  @Override
  String lockTable() {
    return "LOCK TABLE election_lease";
  }

  @Override
  String waitingSessions() {
    return "SELECT pid FROM pg_stat_activity WHERE wait_event_type = 'Lock'";
  }

  @Override
  String directUrl() throws Exception {
    return Servers.postgreSql().url(column(url, "SELECT current_database()").get(0));
  }

  private void requireAbsentStandby() throws Exception {
    closedLater(() -> setStandbys(""));
    setStandbys("absent");
    // The checkpointer tells the others, and reads the settings before it checkpoints.
    Servers.execute(url, "CHECKPOINT");
  }

  private void setStandbys(String names) throws Exception {
    Servers.execute(
        url,
        "ALTER SYSTEM SET synchronous_standby_names = '" + names + "'",
        "SELECT pg_reload_conf()");
    eventually(() -> column(url, "SHOW synchronous_standby_names").equals(List.of(names)));
  }

  @Test
  void commitThatNoStandbyHasIsNoGrantAndLeavesNoSession() throws Exception {
    LeaseTable table = table(pool(url), HASTY);
    eventually(() -> renew(table));
    requireAbsentStandby();

    for (int call = 0; call < Integer.getInteger("jdbc.locked.calls", 2); call++) {
      eventually(() -> failure(() -> renew(table)).contains("absent synchronous standby"));
      eventually(() -> column(url, WAITING_FOR_STANDBY).isEmpty());
    }

    setStandbys("");
    eventually(() -> renew(table));
  }

  @Test
  void commitWhoseWaitAnOperatorCancelsIsNoGrant() throws Exception {
    LeaseTable table = table(url);
    assertLeads(table);
    requireAbsentStandby();
    FutureTask<String> renewal = new FutureTask<>(() -> failure(() -> renew(table)));
    new Thread(renewal).start();

    String cancel = WAITING_FOR_STANDBY.replace("pid", "pg_cancel_backend(pid)");
    eventually(() -> !column(url, cancel).isEmpty());

    assertThat(renewal.get()).contains("canceling wait for synchronous replication");
  }

  /** The server also ignores a request to cancel that has overtaken its statement. */
  @Test
  void statementThatSurvivesOneCancelLeavesNoSession() throws Exception {
    LeaseTable table = table(url);
    assertLeads(table);
    Servers.execute(
        url,
        "CREATE FUNCTION survive() RETURNS trigger LANGUAGE plpgsql AS 'BEGIN PERFORM pg_sleep(600);"
            + " EXCEPTION WHEN query_canceled THEN PERFORM pg_sleep(600); END'",
        "CREATE TRIGGER survive BEFORE UPDATE ON election_lease EXECUTE FUNCTION survive()");
    String sleeping =
        "SELECT pid FROM pg_stat_activity WHERE datname = current_database()"
            + " AND state = 'active' AND pid <> pg_backend_pid()";
    new Thread(new FutureTask<>(() -> renew(table))).start();
    eventually(() -> !column(url, sleeping + " AND wait_event = 'PgSleep'").isEmpty());

    table.close();

    eventually(() -> column(url, sleeping).isEmpty());
  }

  @Test
  void pollAndRenewalAreOneStatementEachAsTheServerLogsThem() throws Exception {
    PostgreSql server = Servers.postgreSql();
    String logging = directUrl() + "&options=-c%20log_statement=all";
    LeaseTable table = table(pool(Pool.TOMCAT, logging, 1, true), PATIENT);
    assertLeads(table);
    // The search at the start may have come late.
    table.close();
    int before = server.log().size();

    assertThat(table.read(BILLING)).hasSize(1);
    assertThat(table.touch(List.of(held("billing", "ada")))).hasSize(1);

    assertThat(server.log().stream().skip(before).filter(line -> line.contains("LOG:")))
        .filteredOn(line -> line.contains("execute") || line.contains("statement"))
        .hasSize(2);
  }

  @Test
  void sessionKeepsNoStatementAndNoSetting() throws Exception {
    DataSource database = pool(Pool.TOMCAT, url, 1, true);
    LeaseTable table = table(database, PATIENT);

    for (int renewal = 0; renewal < 12; renewal++) {
      assertThat(renew(table)).isTrue();
    }

    try (Connection connection = database.getConnection()) {
      assertThat(column(connection, "SELECT statement FROM pg_prepared_statements")).isEmpty();
      assertThat(column(connection, "SHOW lock_timeout")).containsExactly("0");
    }
  }

  @Test
  void commitIsDurableWhereTheSessionHasTurnedThatOff() throws Exception {
    String hasty = directUrl() + "&options=-c%20synchronous_commit=off";
    DataSource database = pool(Pool.TOMCAT, hasty, 1, true);
    LeaseTable table = table(database, PATIENT);
    table.read(BILLING);
    Servers.execute(
        url,
        "ALTER TABLE election_lease ADD CHECK (current_setting('synchronous_commit') = 'local')");

    assertLeads(table);

    try (Connection connection = database.getConnection()) {
      assertThat(column(connection, "SHOW synchronous_commit")).containsExactly("off");
    }
  }

  @Test
  void userWhoMayNotCreateOrWriteIsToldWhatToDo() throws Exception {
    String user = Servers.newName();
    Servers.execute(url, "CREATE USER " + user, "REVOKE CREATE ON SCHEMA public FROM PUBLIC");
    LeaseTable table = table(directUrl().replace("user=election", "user=" + user));
    assertThat(failure(() -> renew(table)))
        .contains("public.election_lease cannot be made", "permission denied for schema public")
        .contains(scriptName());

    Servers.execute(url, script(scriptName()));
    assertThat(failure(() -> renew(table)))
        .contains("permission denied for table", "grant SELECT, INSERT and UPDATE");

    Servers.execute(url, "GRANT SELECT, INSERT, UPDATE ON election_lease TO " + user);
    assertLeads(table);
  }

  @Test
  void readOnlyDatabaseIsNamedAsTheCause() throws Exception {
    LeaseTable table = table(directUrl() + "&options=-c%20default_transaction_read_only=on");
    assertThat(failure(() -> renew(table))).contains("read-only", "writes to the primary");

    Servers.execute(url, script(scriptName()));

    assertThat(failure(() -> renew(table))).contains("read-only", "writes to the primary");
  }

  @Test
  void tableLaterOnTheSearchPathIsUsedAndNoSecondOneIsCreated() throws Exception {
    Servers.execute(url, script("V1__election_lease.sql"), "CREATE SCHEMA election");

    LeaseTable table = table(url);

    assertLeads(table);
    assertThat(column(url, "SELECT name FROM public.election_lease")).containsExactly("billing");
    assertThat(table.description())
        .startsWith("the table public.election_lease of the PostgreSQL database test");
  }

  @Test
  void nameThatTheDatabaseCannotEncodeFailsAlone() throws Exception {
    LeaseTable table = table(Servers.newPostgreSqlDatabase("TEMPLATE template0 ENCODING LATIN1"));
    List<String> names = List.of("billing", "請求");

    WriteResults results = table.writeAll(inserts(names));

    assertThat(results.failed()).containsOnlyKeys("請求");
    assertThat(table.read(names)).containsOnlyKeys("billing");
    eventually(() -> logged().stream().anyMatch(line -> line.contains("use a database in UTF8")));
  }

  @Test
  void nameThatTheDatabaseCannotEncodeHidesNoHolder() throws Exception {
    String latin = Servers.newPostgreSqlDatabase("TEMPLATE template0 ENCODING LATIN1");
    assertLeads(table(latin));
    var holders = closedLater(new TableHolders(pool(latin), PATIENT, JdbcOptions.defaults()));

    assertThat(holders.of(List.of("billing", "請求")))
        .singleElement()
        .returns("billing", holder -> holder.name());
  }

  @ParameterizedTest
  @EnumSource(names = {"HIKARI", "AGROAL"})
  void connectionThatDiesSilentlyIsReplaced(Pool kind) throws Exception {
    int port = Servers.postgreSql().port();
    FaultyLink link = closedLater(new FaultyLink(port));
    String wired = directUrl().replace(":" + port, ":" + link.port());
    // Without a login timeout, a pool waits for ever for a login that began during the silence.
    Spy spy = new Spy(pool(kind, wired + "&sslmode=disable&loginTimeout=5", 1, true));
    LeaseTable table = table(spy.source(), HASTY);

    eventually(
        () -> {
          renew(table);
          // The request to cancel has a connection of its own, and does not name a user.
          spy.listen(sql -> link.silenceConnectionsThatSay("user"));
          String cause = failure(() -> renew(table));
          spy.listen(sql -> {});
          link.silenceConnectionsThatSay("nothing");
          // A late search for the table may have taken the only connection instead.
          return cause.startsWith("the database does not answer: ");
        });

    eventually(() -> renew(table));
  }
}
