package io.election.jdbc;

import java.util.Map;

class PostgreSqlStoredTableTest extends StoredTableContract {

  PostgreSqlStoredTableTest() {
    super(
        "postgresql.sql",
        Map.of(
            "orders/0", new Held("worker-b", 101),
            "orders/1", new Held("worker-b", 101),
            "orders/2", new Held("worker-a", 102),
            "orders/3", new Held("worker-a", 102),
            "orders/workers/4/0", new Held("worker-b", 101),
            "orders/workers/4/1", new Held("worker-a", 101)));
  }

  @Override
  String newDatabase() throws Exception {
    return Servers.newPostgreSqlDatabase("");
  }
}
