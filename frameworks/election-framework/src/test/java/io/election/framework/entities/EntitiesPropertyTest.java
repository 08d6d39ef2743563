package io.election.framework.entities;

import static org.assertj.core.api.Assertions.assertThat;

import io.election.fixtures.servers.SqlServer;
import io.election.framework.entities.Oracle.Case;
import io.election.framework.entities.Oracle.Fault;
import io.election.framework.entities.Oracle.Verdict;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * A locked call is right, or fails for a cause that the guide names, and is never worse than on
 * plain Hibernate. A fault is reported with its least program, which belongs in {@code cases.txt}.
 */
@Timeout(3600)
class EntitiesPropertyTest {
  private static final long FIRST = Long.getLong("entities.first", 1);
  private static final long COUNT = Long.getLong("entities.seeds", 40);

  private static SqlServer server;
  private static Oracle oracle;

  @BeforeAll
  static void start() throws Exception {
    server = SqlServer.start(SqlServer.Kind.POSTGRESQL);
    oracle = new Oracle(server.url());
  }

  @AfterAll
  static void stop() {
    try (SqlServer _ = server;
        Oracle _ = oracle) {
      // Either is null if the start has failed.
    }
  }

  @Test
  void drawnProgramsHaveNoFault() {
    System.out.println(oracle.requireNoFault(FIRST, COUNT));
  }

  @ParameterizedTest
  @MethodSource("io.election.framework.entities.Oracle#cases")
  void namedProgramEndsAsListed(Case named) {
    Verdict verdict = oracle.judge(named.program());

    assertThat(verdict)
        .as("%s: %s", named, verdict.detail())
        .extracting(Verdict::plain, Verdict::ours, Verdict::fault)
        .containsExactly(named.plain(), named.ours(), Fault.NONE);
  }
}
