package io.election.jdbc;

import java.util.Map;

class MariaDbStoredTableTest extends StoredTableContract {

  MariaDbStoredTableTest() {
    super(
        "mariadb.sql",
        Map.of(
            "orders/0", new Held("worker-a", 101),
            "orders/1", new Held("worker-a", 101),
            "orders/2", new Held("worker-b", 101),
            "orders/3", new Held("worker-b", 101),
            "orders/workers/4/0", new Held("worker-a", 101),
            "orders/workers/4/4", new Held("worker-b", 101)));
  }

  @Override
  String newDatabase() throws Exception {
    return Servers.newDatabase(Servers.mariaDb(), "mariadb");
  }
}
