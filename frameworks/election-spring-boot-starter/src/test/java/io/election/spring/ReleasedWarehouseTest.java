package io.election.spring;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * Programs with locks that were compiled against d2e7d531 give their right results. {@code
 * release/applications} has the sources.
 */
@Timeout(180)
class ReleasedWarehouseTest {

  @RegisterExtension
  final ReleasedJar warehouse = new ReleasedJar("d2e7d531-spring-locks", "org.acme.stock");

  @Test
  @Tag("long")
  void holderThatOutlastsATtlLosesNoAsyncIncrement() throws Exception {
    assertThat(warehouse.run("unawaited")).isEqualTo("stock=16");
  }

  @Test
  @Tag("long")
  void holderGetsTheAsyncCallsThatItAwaitsTogether() throws Exception {
    assertThat(warehouse.run("awaited")).isEqualTo("ended=16");
  }

  @Test
  void fullExecutorBeginsItsWaitingCallsTogether() throws Exception {
    assertThat(warehouse.run("full")).isEqualTo("ended=16");
  }

  @Test
  void closedExecutorLosesNoWaitingIncrement() throws Exception {
    assertThat(warehouse.run("closed")).isEqualTo("stock=4 rejected=1");
  }

  @Test
  @Tag("long")
  void allLocksOfATransactionAreFreeAfterItsCommit() throws Exception {
    assertThat(warehouse.run("commit")).isEqualTo("locks=200 free=200");
  }

  @Test
  void commitEndsAllHoldsWhileTheTableStalls() throws Exception {
    assertThat(warehouse.run("stall")).isEqualTo("ended=20");
  }
}
