package io.election.examples.job;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The same application without nodes: its database decides which replica works. */
class DatabaseDecidesIT {

  private static final int FAIL_OVERS = 2;

  @Test
  void jobGoesOnWhenItsReplicaIsKilledOrFrozen(@TempDir Path directory) throws IOException {
    try (Example example = new Example(directory, "jdbc");
        Books books = example.awaitBooks()) {
      long term = 0;
      for (int failOver = 0; failOver < FAIL_OVERS; failOver++) {
        Run led = books.awaitLedToTheEnd(term);
        term = led.term();
        assertThat(example.status(led.node(), "/leader")).isEqualTo(200);
        assertThat(example.status(led.node(), "/election")).isEqualTo(200);
        boolean isFrozen = failOver % 2 == 0;
        example.signal(isFrozen ? "STOP" : "KILL", led.node());
        books.awaitLaterTerm(term);
        if (isFrozen) {
          example.signal("CONT", led.node());
        }
      }
      books.awaitLedToTheEnd(term);

      assertThat(books.runsOfTwoLeadersAtOnce()).isEmpty();
    }
  }
}
