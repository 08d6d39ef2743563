package io.election.jdbc;

import static org.assertj.core.api.Assertions.assertThat;

import io.election.client.lease.LeaseRecords;
import io.election.client.lease.LeaseRecords.Stored;
import io.election.client.lease.LeaseRecords.WriteResults;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The table in MariaDB. */
class MariaDbTableTest extends ServerTableContract {

  @Override
  String newDatabase() throws Exception {
    return Servers.newDatabase(Servers.mariaDb(), "mariadb");
  }

  @Override
  String scriptName() {
    return "schema/mariadb.sql";
  }

  @Override
  String useSchema(String name) {
    return "USE " + name;
  }

  @Override
  String lockTable() {
    return "LOCK TABLES election_lease WRITE";
  }

  @Override
  String waitingSessions() {
    return "SELECT id FROM information_schema.processlist WHERE state LIKE 'Waiting for table%'";
  }

  @Test
  void tableThatIgnoresCaseIsUsedAndALookalikeFailsAlone() throws Exception {
    Servers.execute(url, script("V1__election_lease.sql") + " CHARACTER SET latin1");
    LeaseTable table = table(url);
    assertLeads(table);
    List<String> names = List.of("Billing", "other", "請求");

    WriteResults results = table.writeAll(inserts(names));

    assertThat(results.failed()).containsOnlyKeys("Billing", "請求");
    assertThat(results.failed().get("Billing")).hasMessageContaining("change its collation");
    assertThat(table.read(names)).containsOnlyKeys("other");
    eventually(() -> logged().stream().anyMatch(line -> line.contains("as bytes")));
    String warning =
        logged().stream().filter(line -> line.contains("as bytes")).findAny().orElseThrow();
    Servers.execute(url, warning.substring(warning.indexOf("ALTER TABLE")));
    assertThat(table.writeAll(inserts(names)).written()).containsOnly("Billing", "請求");
  }

  @Test
  void binaryCollationThatIgnoresTrailingBlanksIsReported() throws Exception {
    Servers.execute(url, script("V1__election_lease.sql") + " COLLATE utf8mb4_bin");

    assertLeads(table(url));

    eventually(() -> logged().stream().anyMatch(line -> line.contains("as bytes")));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "SET sql_safe_updates = 1",
        "SET sql_mode = CONCAT(@@sql_mode, IF(VERSION() LIKE '%MariaDB%', ',EMPTY_STRING_IS_NULL', ''))"
      })
  void unusualModeOfTheSessionChangesNothing(String setting) throws Exception {
    Pool.Opened pool = Pool.HIKARI.open(url, 1, true, setting);
    closedLater(pool.closing()::run);
    LeaseTable table = table(pool.source(), PATIENT);

    assertLeads(table);
    assertThat(table.writeAll(inserts(shards(3))).written()).hasSize(3);
    assertThat(table.writeAll(writes(shards(3), "ada", "1")).written()).hasSize(3);
    // Older replicas read any other value as the name of a replica.
    assertThat(column(url, "SELECT LENGTH(wanted) FROM election_lease")).containsOnly("0");
  }

  /** MariaDB's driver logs each error of the server as a warning. */
  @Test
  void lostRaceForANewNameIsNoErrorOfTheServer() throws Exception {
    Spy spy = new Spy(pool(url));
    LeaseTable table = table(spy.source(), PATIENT);
    LeaseTable rival = table(url);
    table.read(BILLING);
    AtomicInteger inserts = new AtomicInteger();
    spy.listen(
        sql -> {
          if (sql.startsWith("INSERT") && inserts.incrementAndGet() == 1) {
            rival.write(held("shards/1", "bob"), LeaseRecords.NO_VERSION);
          }
        });

    WriteResults results = table.writeAll(inserts(shards(3)));

    assertThat(results).isEqualTo(new WriteResults(Set.of("shards/0", "shards/2"), Map.of()));
    assertThat(table.read(shards(3)))
        .containsEntry("shards/1", new Stored(held("shards/1", "bob"), "1"));
    if (scriptName().contains("mariadb")) {
      assertThat(inserts).as("an insert that fails is repeated for the other rows").hasValue(1);
    }
    assertThat(table.writeAll(inserts(shards(3))).written()).as("the same again").isEmpty();
  }

  @Test
  void valueThatDoesNotFitIsNotCutOff() throws Exception {
    Servers.execute(url, script(scriptName()).replace("name VARCHAR(255)", "name VARCHAR(7)"));

    WriteResults results = table(url).writeAll(inserts(List.of("billing", "shipping")));

    assertThat(results.failed()).containsOnlyKeys("shipping");
    assertThat(column(url, "SELECT name FROM election_lease")).containsExactly("billing");
  }

  @Test
  void versionWithWhichAProxyGreetsIsIgnored() throws Exception {
    Spy proxySql = new Spy(pool(url));
    proxySql.greetWith("8.0.11");

    assertLeads(table(proxySql.source(), PATIENT));
  }
}
