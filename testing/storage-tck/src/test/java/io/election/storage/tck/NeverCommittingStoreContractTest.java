package io.election.storage.tck;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.election.api.store.ElectionStoreFactory;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import org.acme.PostgreSqlStoreContractTest;
import org.acme.PostgreSqlStoreFactory;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The contract still finds a lost save where it can watch neither a file nor a sync. */
@Tag("long")
class NeverCommittingStoreContractTest {

  private static final String DUTY = "must load the last state whose save has returned";

  private ElectionStoreContract contract;

  @BeforeAll
  static void startServer() throws IOException {
    PostgreSqlStoreContractTest.startServer();
  }

  @AfterAll
  static void stopServer() {
    PostgreSqlStoreContractTest.stopServer();
  }

  @BeforeEach
  void prepareContract(@TempDir Path directory) {
    PostgreSqlStoreContractTest test =
        new PostgreSqlStoreContractTest() {
          @Override
          protected ElectionStoreFactory factory() {
            return new NeverCommitting();
          }
        };
    test.makeEmptyTable();
    contract = test;
    contract.temporary = directory;
    contract.chooseLocation();
  }

  @Test
  void itFailsAfterAClose() {
    assertThatThrownBy(contract::whatWasSavedIsLoaded).hasMessageContaining(DUTY);
  }

  @Test
  void itFailsAfterAKill() {
    assertThatThrownBy(contract::aStoreOfAnotherProcessIsRefusedUntilThatProcessIsKilled)
        .hasMessageContaining(DUTY);
  }

  /** Its stores see their own writes for as long as they are open. */
  public static class NeverCommitting extends PostgreSqlStoreFactory {
    @Override
    protected Connection connect() throws SQLException {
      Connection connection = super.connect();
      connection.setAutoCommit(false);
      return connection;
    }
  }
}
