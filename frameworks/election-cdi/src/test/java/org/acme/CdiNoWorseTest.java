package org.acme;

import io.election.fixtures.servers.SqlServer;
import io.election.layers.calls.Replay;
import java.io.IOException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Compares the data of each combination with that of earlier releases. */
@Tag("long")
class CdiNoWorseTest {
  @ParameterizedTest
  @EnumSource
  @Timeout(7200)
  void dataThatWasRightStaysRight(SqlServer.Kind database) throws IOException {
    Replay.assertNoWorse(CdiCombinationsTest.class, database);
  }
}
