package io.election.cli.run;

import static org.assertj.core.api.Assertions.assertThat;

import io.election.client.NodeClient;
import io.election.client.NodeException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.URI;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** What {@code --health-cmd} and {@code --health-url} lead to; the test says when it looks. */
class WorkHealthTest {

  private final StringWriter err = new StringWriter();
  private final Notices notices = new Notices(new PrintWriter(err));
  private boolean healthy = true;
  private boolean othersCanLead = true;
  private int handOvers;
  private final WorkHealth health =
      new WorkHealth(List.of(() -> true, () -> healthy), this::handOver, notices);

  private void handOver() throws NodeException {
    handOvers++;
    if (!othersCanLead) {
      // Nobody listens there.
      NodeClient.of(URI.create("http://127.0.0.1:1")).resign();
    }
  }

  @AfterEach
  void close() throws InterruptedException {
    health.close();
    notices.close();
  }

  private void look(boolean isHealthy, int times) {
    healthy = isHealthy;
    for (int look = 0; look < times; look++) {
      health.look();
    }
  }

  @Test
  void workThatIsUnhealthyForAWhileGivesLeadershipUp() {
    look(true, 1);
    look(false, WorkHealth.BAD_LOOKS_TO_HAND_OVER - 1);
    assertThat(handOvers).isZero();

    look(false, 1);

    assertThat(handOvers).isOne();
  }

  @Test
  void hiccupsMoveNothing() {
    for (int hiccup = 0; hiccup < 10; hiccup++) {
      look(true, 1);
      look(false, WorkHealth.BAD_LOOKS_TO_HAND_OVER - 1);
    }

    assertThat(handOvers).isZero();
  }

  @Test
  void aProgramHasTimeToComeUp() {
    look(false, WorkHealth.BAD_LOOKS_AT_THE_START - 1);
    assertThat(handOvers).isZero();

    look(false, 1);

    assertThat(handOvers).isOne();
  }

  @Test
  void whereNobodyCanTakeOverTheWorkGoesOnAndItIsSaid() throws InterruptedException {
    othersCanLead = false;
    look(true, 1);

    look(false, 2 * WorkHealth.BAD_LOOKS_TO_HAND_OVER);

    assertThat(handOvers).isEqualTo(2);
    notices.close();
    assertThat(err.toString()).contains("leadership stays here: http://127.0.0.1:1: ");
  }
}
