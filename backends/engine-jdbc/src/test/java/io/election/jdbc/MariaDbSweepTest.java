package io.election.jdbc;

import static org.assertj.core.api.Assertions.assertThat;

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
