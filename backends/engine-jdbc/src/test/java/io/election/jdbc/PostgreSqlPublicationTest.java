package io.election.jdbc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.election.api.lease.LeaseException;
import io.election.fixtures.servers.PostgreSql;
import java.sql.SQLException;
import java.util.List;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Logical replication stops at the first row of a published table that the subscriber lacks. */
class PostgreSqlPublicationTest extends DatabaseTestBase {

  @Test
  void releasedTablesAreCreatedWithOneWarningEach() throws Exception {
    String url = publishing("ALL TABLES");

    for (TableKind kind :
        List.of(TableKind.LEASES, JobTable.KIND, FenceTable.KIND, JobTable.KIND)) {
      setup(kind, url, JdbcOptions.defaults()).table();
    }

    assertThat(warnings())
        .satisfiesExactly(
            line -> assertThat(line).contains("public.election_lease", "postgresql.sql"),
            line -> assertThat(line).contains("public.election_job", "postgresql-job.sql"),
            line -> assertThat(line).contains("public.election_fence", "postgresql-fence.sql"));
  }

  @Test
  void simultaneousCreationsGiveOneWarning() throws Exception {
    String url = publishing("ALL TABLES");
    Servers.execute(
        url,
        "CREATE FUNCTION linger() RETURNS event_trigger LANGUAGE plpgsql AS 'BEGIN PERFORM pg_sleep(0.5); END'",
        "CREATE EVENT TRIGGER slow ON ddl_command_start EXECUTE FUNCTION linger()");
    TableSetup setup = setup(TableKind.LEASES, url, JdbcOptions.defaults());
    FutureTask<?> other = new FutureTask<>(setup::table);

    new Thread(other).start();

    assertThat(setup.table()).isEqualTo(other.get());
    assertThat(warnings()).hasSize(1);
  }

  @Test
  void furtherTableIsCreatedOnlyOnRequest() throws Exception {
    String url = publishing("ALL TABLES");
    TableSetup unasked = setup(JobHistoryTable.KIND, url, JdbcOptions.defaults());

    assertThatThrownBy(unasked::table)
        .hasMessageContaining("the publication reports")
        .isInstanceOfSatisfying(
            LeaseException.class, refusal -> assertThat(refusal.isPermanent()).isTrue());
    assertThat(unasked.isMissing()).isTrue();

    setup(JobHistoryTable.KIND, url, JdbcOptions.defaults().createTable(true)).table();
    assertThat(unasked.table().name()).isEqualTo("election_job_history");
  }

  @Test
  void publicationOfSchemaConcernsOnlyThatSchema() throws Exception {
    String url = publishing("TABLES IN SCHEMA sales");

    assertLeads(table(url));
    assertThat(warnings()).isEmpty();
    assertLeads(table(url, JdbcOptions.defaults().schema("sales")));
    assertThat(warnings()).hasSize(1);
  }

  @Test
  void userWhoMayNotSeePublicationsStillLeads() throws Exception {
    String url = publishing("ALL TABLES");
    String user = Servers.newName();
    Servers.execute(
        url,
        "CREATE USER " + user,
        "GRANT CREATE ON SCHEMA public TO " + user,
        "REVOKE SELECT ON pg_publication FROM PUBLIC");

    assertLeads(table(url.replaceAll("user=\\w+", "user=" + user)));
  }

  @Test
  @Tag("long")
  void scriptFromTheWarningResumesReplication() throws Exception {
    PostgreSql server =
        closedLater(PostgreSql.start(Servers.installed(PostgreSql.programs(), "PostgreSQL")));
    String source = server.url("postgres");
    String copy = server.url("copy");
    Servers.execute(source, "ALTER SYSTEM SET wal_level = logical", "CREATE DATABASE copy");
    server.restart();
    Servers.execute(
        source,
        "CREATE TABLE orders (id INT)",
        "CREATE PUBLICATION reports FOR ALL TABLES",
        "SELECT pg_create_logical_replication_slot('reports', 'pgoutput')");
    Servers.execute(
        copy,
        "CREATE TABLE orders (id INT)",
        "CREATE SUBSCRIPTION reports CONNECTION 'host=127.0.0.1 port=%d dbname=postgres user=%s' PUBLICATION reports WITH (create_slot = false, copy_data = false)"
            .formatted(server.port(), column(source, "SELECT current_user").get(0)));
    assertLeads(table(source));
    Servers.execute(source, "INSERT INTO orders VALUES (1)");
    eventually(() -> server.log().toString().contains("election_lease\" does not exist"));
    assertThat(column(copy, "SELECT id FROM orders")).isEmpty();
    assertThat(warnings()).singleElement().asString().contains("schema/postgresql.sql");

    Servers.execute(copy, script("schema/postgresql.sql"));

    eventually(() -> column(copy, "SELECT id FROM orders").equals(List.of("1")));
  }

  private static String publishing(String tables) throws Exception {
    String url = Servers.newPostgreSqlDatabase("");
    Servers.execute(url, "CREATE SCHEMA sales", "CREATE PUBLICATION reports FOR " + tables);
    return url;
  }

  private TableSetup setup(TableKind kind, String url, JdbcOptions options) throws SQLException {
    DatabaseThreads threads = new DatabaseThreads(pool(url), JdbcTimeouts.of(PATIENT));
    closedLater(threads::close);
    return new TableSetup(kind, threads, options, MigrationWait.byClassPath(), PATIENT);
  }

  private List<String> warnings() {
    return logged().stream()
        .filter(line -> line.matches("WARNING .*publication reports.*"))
        .toList();
  }
}
