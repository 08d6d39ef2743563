package io.election.jdbc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.election.client.LeasedElections;
import io.election.client.lease.LeaseRecords;
import io.election.client.lease.LeaseRecords.Stored;
import io.election.client.lease.LeaseRecords.WriteResults;
import java.sql.Connection;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import javax.sql.DataSource;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The promises of the table on every database. */
abstract class LeaseTableContract extends RecordRulesContract {

  private static final List<String> LOOKALIKES =
      List.of("billing", "Billing", "bílling", "billing ", "😀", "😁", "'\"\\{,}?`", "NULL");

  /** The name of the shipped script. */
  abstract String scriptName();

  /** The command with which an application turns to a tenant's schema. */
  abstract String useSchema(String name);

  /** The same database, without a proxy that shares sessions. */
  String directUrl() throws Exception {
    return url;
  }

  @Test
  void oneLineElectsOnAPoolOfOneConnection() throws Exception {
    DataSource database = pool(Pool.HIKARI, url, 1, true);
    try (LeasedElections elections = JdbcElections.on(database).ttl(PATIENT).name("ada").open()) {
      assertThat(elections.election("billing").awaitLeadership(PATIENT)).isPresent();
      assertThat(column(url, "SELECT holder FROM election_lease")).containsExactly("ada");
    }
    assertThat(logged())
        .anyMatch(line -> line.matches("(?i)INFO the leases are in .*\\.election_l.*"));
    // In MySQL the databases of other tests are other schemas.
    assertThat(logged()).noneMatch(line -> line.matches("WARNING (?!this replica uses).*"));
    eventually(() -> ourThreads().isEmpty());
  }

  @Test
  void namesAreComparedAsBytes() throws Exception {
    LeaseTable table = table(url);
    List<String> names = new ArrayList<>(LOOKALIKES);
    names.add("x".repeat(255));

    assertThat(table.writeAll(inserts(names)).written()).hasSameElementsAs(names);
    for (String name : names) {
      assertThat(table.write(held(name, name), "1")).isTrue();
    }

    for (String name : names) {
      assertThat(table.read(List.of(name)))
          .isEqualTo(Map.of(name, new Stored(held(name, name), "2")));
    }
  }

  @Test
  void lockedRowFailsAlone() throws Exception {
    LeaseTable table = table(url);
    List<String> names = shards(40);
    table.writeAll(inserts(names));
    table.write(held("shards/3", "bob"), "1");
    Connection operator =
        uncommitted(
            url,
            "UPDATE election_lease SET wanted = 'bob', beat = beat + 1 WHERE name = 'shards/7'");

    WriteResults results = table.writeAll(writes(names, "ada", "1"));

    assertThat(results.written()).hasSize(38).doesNotContain("shards/3", "shards/7");
    assertThat(results.failed()).containsOnlyKeys("shards/7");
    assertThat(results.failed().get("shards/7"))
        .hasMessage(
            "the row of shards/7 is locked by another transaction; commit it or roll it back");
    operator.rollback();
    assertThat(table.write(held("shards/7", "ada"), "1")).isTrue();
  }

  @Test
  void rowThatAnotherTransactionInsertsFailsAlone() throws Exception {
    LeaseTable table = table(url);
    table.read(BILLING);
    Connection operator =
        uncommitted(
            url,
            "INSERT INTO election_lease (name, token, ttl_millis, beat, wanted)"
                + " VALUES ('shards/7', 0, 0, 1, 'bob')");

    WriteResults results = table.writeAll(inserts(shards(40)));

    assertThat(results.written()).hasSize(39);
    assertThat(results.failed()).containsOnlyKeys("shards/7");
    assertThat(results.failed().get("shards/7")).hasMessageContaining("shards/7 is locked");
    operator.rollback();
    assertThat(table.write(held("shards/7", "ada"), LeaseRecords.NO_VERSION)).isTrue();
  }

  @Test
  void rowThatAConstraintRefusesFailsAlone() throws Exception {
    LeaseTable table = table(url);
    table.writeAll(inserts(shards(40)));
    Servers.execute(
        url,
        "ALTER TABLE election_lease ADD CONSTRAINT odd CHECK (name <> 'shards/7' OR beat < 2)");

    WriteResults results = table.writeAll(writes(shards(40), "ada", "1"));

    assertThat(results.written()).hasSize(39);
    assertThat(results.failed()).containsOnlyKeys("shards/7");
    assertThat(String.valueOf(results.failed().get("shards/7")))
        .contains("the database refuses the row of shards/7: ")
        .containsIgnoringCase("odd");
  }

  @Test
  void eachRowGoesToOneOfTheReplicasThatRace() throws Exception {
    List<String> names = shards(Integer.getInteger("jdbc.names", 300));
    List<LeaseTable> tables = List.of(table(url), table(url), table(url));
    ExecutorService replicas = Executors.newFixedThreadPool(tables.size());
    closedLater(replicas::shutdownNow);
    for (String version : List.of(LeaseRecords.NO_VERSION, "1", "2")) {
      List<Callable<Set<String>>> races = new ArrayList<>();
      for (LeaseTable table : tables) {
        List<Stored> writes = new ArrayList<>(writes(names, "replica" + races.size(), version));
        Collections.shuffle(writes);
        races.add(() -> table.writeAll(writes).written());
      }
      List<Future<Set<String>>> results = replicas.invokeAll(races);

      Map<String, Stored> found = tables.get(0).read(names);
      int written = 0;
      for (int replica = 0; replica < results.size(); replica++) {
        for (String name : results.get(replica).get()) {
          assertThat(found.get(name))
              .extracting(Stored::record)
              .isEqualTo(held(name, "replica" + replica));
          written++;
        }
      }
      assertThat(written).isEqualTo(found.size()).isPositive();
      // All may have given up on a row that another one had locked.
      List<String> open = names.stream().filter(name -> !found.containsKey(name)).toList();
      assertThat(tables.get(0).writeAll(inserts(open)).written()).hasSameSizeAs(open);
    }
  }

  @Test
  void rowThatIsWrittenJustBeforeTheUpdateIsNotCounted() throws Exception {
    Spy spy = new Spy(pool(url));
    LeaseTable table = table(spy.source(), PATIENT);
    table.writeAll(inserts(shards(3)));
    spy.listen(
        sql -> {
          if (sql.contains("t.beat + 1")) {
            Servers.execute(
                url, "UPDATE election_lease SET holder = 'bob', beat = 2 WHERE name = 'shards/1'");
          }
        });

    WriteResults results = table.writeAll(writes(shards(3), "ada", "1"));

    assertThat(results).isEqualTo(new WriteResults(Set.of("shards/0", "shards/2"), Map.of()));
  }

  @Test
  void updateThatWaitedForAnotherOneChecksTheVersionAgain() throws Exception {
    Spy spy = new Spy(pool(url));
    LeaseTable table = table(spy.source(), PATIENT);
    table.writeAll(inserts(BILLING));
    Connection other = uncommitted(url);
    FutureTask<Void> commit =
        new FutureTask<>(
            () -> {
              other.commit();
              return null;
            });
    spy.listen(
        sql -> {
          if (sql.contains("t.beat + 1")) {
            spy.listen(next -> {});
            Servers.execute(other, "UPDATE election_lease SET holder = 'bob', beat = 2");
            CompletableFuture.delayedExecutor(100, TimeUnit.MILLISECONDS).execute(commit);
          }
        });

    assertThat(table.writeAll(writes(BILLING, "ada", "1")).written()).isEmpty();

    commit.get();
    assertThat(column(url, "SELECT holder FROM election_lease")).containsExactly("bob");
  }

  @Test
  void statementsDoNotGrowWithNames() throws Exception {
    Spy spy = new Spy(pool(url));
    LeaseTable table = table(spy.source(), PATIENT);
    table.read(BILLING);
    List<Integer> counts = new ArrayList<>();

    for (List<String> names : List.of(BILLING, shards(table.callPolicy().namesPerCall()))) {
      int before = spy.statementsOnLeases();
      assertThat(table.writeAll(inserts(names)).written()).hasSameSizeAs(names);
      assertThat(table.read(names)).hasSameSizeAs(names);
      assertThat(table.writeAll(writes(names, "ada", "1")).written()).hasSameSizeAs(names);
      counts.add(spy.statementsOnLeases() - before);
    }

    assertThat(counts.get(1)).isEqualTo(counts.get(0)).isBetween(3, 5);
  }

  @ParameterizedTest
  @EnumSource
  void connectionGoesBackAsItCame(Pool kind) throws Exception {
    Servers.execute(url, "CREATE TABLE invoices (id BIGINT)");
    DataSource database = pool(kind, url, 1, false);
    Spy spy = new Spy(database);
    try (Connection careless = database.getConnection()) {
      Servers.execute(careless, "INSERT INTO invoices VALUES (1)");
    }

    assertLeads(table(spy.source(), PATIENT));

    try (Connection connection = database.getConnection()) {
      assertThat(connection.getAutoCommit()).isFalse();
      assertThat(connection.getNetworkTimeout()).isZero();
      Servers.execute(connection, "INSERT INTO invoices VALUES (2)");
      connection.rollback();
    }
    assertThat(column(url, "SELECT id FROM invoices")).isEmpty();
    assertThat(column(url, "SELECT beat FROM election_lease")).containsExactly("2");
    assertThat(spy.threads()).isNotEmpty().allMatch(Thread::isDaemon);
    assertThat(spy.threads()).extracting(Thread::getName).containsOnly("election-jdbc");
  }

  @Test
  void tableStaysTheSameWhenAConnectionHasServedATenant() throws Exception {
    String tenant = Servers.newName();
    Servers.execute(url, "CREATE SCHEMA " + tenant);
    DataSource database = pool(Pool.TOMCAT, url, 1, true);
    LeaseTable table = table(database, PATIENT);
    String direct = directUrl();
    table.read(BILLING);
    Servers.execute(direct, useSchema(tenant), script(scriptName()));
    try (Connection connection = database.getConnection()) {
      Servers.execute(connection, useSchema(tenant));
    }

    assertLeads(table);

    assertThat(column(direct, "SELECT name FROM election_lease")).containsExactly("billing");
    assertThat(column(url, "SELECT name FROM " + tenant + ".election_lease")).isEmpty();
    logged().clear();
    assertThat(table(direct).read(BILLING)).hasSize(1);
    assertThat(table(inSchema(tenant), PATIENT).read(List.of(tenant))).isEmpty();
    Supplier<List<String>> warnings =
        () -> logged().stream().filter(line -> line.contains("there is also one in")).toList();
    String ofTenant = "(?is).*uses the table " + tenant + ".*";
    eventually(() -> warnings.get().stream().anyMatch(line -> line.matches(ofTenant)));
    // These URLs name a database, which is a schema there.
    assertThat(warnings.get()).hasSize(direct.matches("jdbc:(mariadb|mysql):.*") ? 1 : 2);
  }

  @Test
  void liveHolderInAnotherSchemaRefusesOnlyAReplicaThatIsNew() throws Exception {
    String name = Servers.newName();
    String tenant = Servers.newName();
    Servers.execute(url, "CREATE SCHEMA " + tenant);
    LeaseTable first = table(url);
    first.write(held(name, "ada"), LeaseRecords.NO_VERSION);
    LeaseTable astray = table(inSchema(tenant), PATIENT);

    assertThat(failure(() -> astray.read(List.of(name)))).contains("waits for a ttl");
    first.write(held(name, "ada"), "1");
    assertThat(failure(() -> astray.read(List.of(name))))
        .contains(
            "a live holder of " + name,
            "the holder's schema in election.jdbc.schema on all replicas");
    assertThat(failure(() -> astray.read(List.of("election-key/order=1")))).contains("live holder");

    assertThat(table(inSchema(tenant), PATIENT).read(List.of(name + "-other"))).isEmpty();
    LeaseTable stated = table(url, JdbcOptions.defaults().schema(tenant));
    assertThat(stated.read(List.of(name))).isEmpty();
    stated.write(held(name, "bob"), LeaseRecords.NO_VERSION);
    assertThat(table(inSchema(tenant), PATIENT).read(List.of(name))).hasSize(1);
  }

  @Test
  void holderWhoseBeatsOverflowALongIsSeen() throws Exception {
    String name = Servers.newName();
    String tenant = Servers.newName();
    Servers.execute(url, "CREATE SCHEMA " + tenant);
    LeaseTable first = table(url);
    first.writeAll(
        inserts(List.of(name, "election-key/a=1", "election-key/a=2", "election-key/a=3")));
    // The first beat of a key is random, up to this one.
    Servers.execute(
        url, "UPDATE election_lease SET beat = " + (1L << 62) + " WHERE name <> '" + name + "'");
    LeaseTable astray = table(inSchema(tenant), PATIENT);
    var holders = closedLater(new TableHolders(pool(url), PATIENT, JdbcOptions.defaults()));

    var before = holders.of(List.of(name));
    assertThat(failure(() -> astray.read(List.of(name)))).contains("waits for a ttl");
    first.write(held(name, "ada"), "1");

    assertThat(failure(() -> astray.read(List.of(name)))).contains("a live holder of " + name);
    assertThat(holders.of(List.of(name))).hasSameSizeAs(before).isNotEqualTo(before);
  }

  @Test
  void deadHolderInAnotherSchemaCostsItsTtl() throws Exception {
    String name = Servers.newName();
    String tenant = Servers.newName();
    Servers.execute(url, "CREATE SCHEMA " + tenant);
    table(url).write(held(name, "ada"), LeaseRecords.NO_VERSION);
    Servers.execute(url, "UPDATE election_lease SET ttl_millis = 50");
    LeaseTable moved = table(inSchema(tenant), PATIENT);

    assertThat(failure(() -> moved.read(List.of(name)))).contains("waits for a ttl");

    eventually(() -> catchThrowable(() -> moved.read(List.of(name))) == null);
  }

  /** A pool whose only connection the application has left in this schema. */
  private DataSource inSchema(String schema) throws Exception {
    DataSource database = pool(Pool.TOMCAT, directUrl(), 1, true);
    try (Connection connection = database.getConnection()) {
      Servers.execute(connection, useSchema(schema));
    }
    return database;
  }

  @Test
  void schemaAndTableCanBeNamed() throws Exception {
    String schema = Servers.newName();
    Servers.execute(url, "CREATE SCHEMA " + schema);
    JdbcOptions options = JdbcOptions.defaults().schema(schema);

    assertLeads(table(url, options.table("Leaders")));
    assertLeads(table(url, options.table("it's \"an` odd-name?")));

    assertThat(column(url, "SELECT name FROM " + schema + ".Leaders")).containsExactly("billing");
  }

  @Test
  void tableThatMayNotBeCreatedIsUsedOnceItsScriptHasRun() throws Exception {
    LeaseTable table = table(url, JdbcOptions.defaults().createTable(false));
    assertThat(failure(() -> table.read(BILLING)))
        .contains("does not exist, and election.jdbc.create-table is false", scriptName());

    Servers.execute(url, script(scriptName()));

    assertThat(table.writeAll(inserts(LOOKALIKES)).written()).hasSameElementsAs(LOOKALIKES);
    assertThat(logged()).noneMatch(line -> line.contains("as bytes"));
  }

  @Test
  void droppedTableIsReportedAndCreatedAgain() throws Exception {
    LeaseTable table = table(url);
    assertLeads(table);

    Servers.execute(url, "DROP TABLE election_lease");

    assertThat(failure(() -> table.read(BILLING))).contains("was dropped", "election.token-floor");
    assertThat(failure(() -> table.read(BILLING))).contains("unless a restore brings it back");
    LeaseTable hasty = table(pool(url), HASTY);
    eventually(() -> renew(hasty));
    Servers.execute(url, "DROP TABLE election_lease");
    eventually(() -> hasty.read(BILLING).isEmpty());
    assertLeads(table);
  }

  @Test
  void emptySchemaIsLeftToTheFirstMigration() throws Exception {
    MigrationWait migrations = new MigrationWait(() -> true, () -> 0, Optional.empty());
    LeaseTable table =
        closedLater(new LeaseTable(pool(url), PATIENT, JdbcOptions.defaults(), migrations));
    assertThat(failure(() -> table.read(BILLING))).contains("is not created yet", "Flyway");

    Servers.execute(url, "CREATE TABLE flyway_schema_history (version INT)");

    assertLeads(table);
  }

  /** The statements are those of version 0.1.0. */
  @Test
  void tableOfTheFirstReleaseIsSharedWithItsReplicas() throws Exception {
    Servers.execute(
        url,
        script("V1__election_lease.sql"),
        "CREATE TABLE election_schema_history (version INT)",
        "INSERT INTO election_lease (holder, address, instance, token, ttl_millis, wanted, name,"
            + " beat) VALUES ('old', '', '1', 1, 5000, '', 'billing', 1)");
    LeaseTable table = table(url);
    assertThat(table.read(BILLING).values())
        .containsExactly(new Stored(held("billing", "old"), "1"));

    assertThat(table.write(held("billing", "ada"), "1")).isTrue();
    Servers.execute(
        url, "UPDATE election_lease SET beat = beat + 1 WHERE name = 'billing' AND beat = 2");

    assertThat(table.write(held("billing", "ada"), "2")).isFalse();
    assertThat(table.write(held("billing", "ada"), "3")).isTrue();
  }
}
