package io.election.jdbc;

import static org.assertj.core.api.Assertions.assertThat;

import io.election.client.lease.LeaseRecords.WriteResults;
import java.util.List;
import org.junit.jupiter.api.Test;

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
}
