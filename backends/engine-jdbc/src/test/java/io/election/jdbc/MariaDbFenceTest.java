package io.election.jdbc;

import static org.assertj.core.api.Assertions.assertThat;

import io.election.api.Fence;
import java.sql.Connection;
import java.sql.DriverManager;
import org.junit.jupiter.api.Test;

class MariaDbFenceTest extends FenceContract {

  @Override
  String newDatabase() throws Exception {
    return Servers.newDatabase(Servers.mariaDb(), "mariadb");
  }

  @Override
  String product() {
    return "mariadb";
  }

  @Test
  void xaTransactionSharesTheFenceWithAnother() throws Exception {
    Fence fence = ada.raise("billing", 1);
    Connection connection = closedLater(DriverManager.getConnection(url));
    Servers.execute(connection, "XA START 'a'", "INSERT INTO entry VALUES (1)");
    fence.check(connection);
    fence.commit(uncommitted(url, "INSERT INTO entry VALUES (1)"));
    Servers.execute(connection, "XA END 'a'", "XA COMMIT 'a' ONE PHASE");
    assertThat(entries()).hasSize(2);
  }
}
