package io.election.jdbc;

import static org.assertj.core.api.Assertions.assertThat;

import io.election.api.LockNames;
import io.election.api.internal.keys.KeyEncoding;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class MariaDbSweepTest extends SweepContract {

  @Override
  String newDatabase() throws Exception {
    return Servers.newDatabase(Servers.mariaDb(), "mariadb");
  }

  @Override
  String newUser(String name) throws Exception {
    Servers.execute(url, "CREATE USER " + name);
    return url.replace("user=root", "user=" + name);
  }

  @Override
  List<String> unusualSessions() {
    return List.of(
        "SET sql_safe_updates = 1",
        "SET sql_mode = 'ANSI'",
        "SET SESSION TRANSACTION ISOLATION LEVEL READ COMMITTED");
  }

  @Test
  void fullListOfATableThatIgnoresCaseNeverPassesForAWholeOne() throws Exception {
    String other = newDatabase();
    Servers.execute(other, script("V1__election_lease.sql") + " COLLATE utf8mb4_general_ci");
    LeaseTable leases = table(pool(Pool.HIKARI, other, 1, true), PATIENT);
    leases.writeAll(inserts(List.of(LockNames.of("MY_LOCK", 1), key(2), key(3))));

    assertThat(leases.list(KeyEncoding.prefixOf("my_lock"), 2)).containsOnlyKeys(key(2), key(3));
  }

  @Test
  void deleteNeedsNoCurrentDatabase() throws Exception {
    String database = column(url, "SELECT DATABASE()").get(0);
    FenceTable fences =
        new FenceTable(
            pool(Pool.HIKARI, url.replace("/" + database + "?", "/?"), 1, true),
            JdbcOptions.defaults().schema(database));
    closedLater(fences::close);
    fences.raise(key(1), 1, () -> true);

    fences.delete(Map.of(key(1), 1L));

    assertThat(column(url, "SELECT name FROM election_fence")).isEmpty();
  }
}
