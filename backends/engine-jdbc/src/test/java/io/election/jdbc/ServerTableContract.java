package io.election.jdbc;

import static org.assertj.core.api.Assertions.assertThat;

import java.sql.Connection;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Test;

/** The further promises of the table on a server that locks tables. */
abstract class ServerTableContract extends LeaseTableContract {

  /** The command that makes every reader of the table wait. */
  abstract String lockTable();

  /** The query for the sessions of this database that wait for a lock. */
  abstract String waitingSessions();

  @Test
  void serverCancelsEachStatementWhileTheTableIsLocked() throws Exception {
    LeaseTable table = table(pool(url), HASTY);
    eventually(() -> renew(table));
    Connection operator = uncommitted(url, lockTable());

    for (int call = 0; call < Integer.getInteger("jdbc.locked.calls", 2); call++) {
      eventually(() -> failure(() -> table.read(BILLING)).contains("look for a lock"));
      eventually(() -> column(url, waitingSessions()).isEmpty());
    }

    operator.close();
    eventually(() -> renew(table));
  }

  @Test
  void closeEndsACallThatWaitsForALock() throws Exception {
    LeaseTable table = table(url);
    assertLeads(table);
    uncommitted(url, lockTable());
    FutureTask<String> read = new FutureTask<>(() -> failure(() -> table.read(BILLING)));
    new Thread(read).start();
    eventually(() -> !column(url, waitingSessions()).isEmpty());

    table.close();

    assertThat(read.get()).isEqualTo("the client is closed");
    eventually(() -> column(url, waitingSessions()).isEmpty() && ourThreads().isEmpty());
  }
}
