package io.election.spring;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * The classes of the application that was compiled against df2e8806 run on this version. Each part
 * reports what it saw; {@code release/applications} has the sources.
 */
@Timeout(180)
class ReleasedShopTest {

  @RegisterExtension final ReleasedJar shop = new ReleasedJar("df2e8806", "org.acme.refunds");

  @Test
  void directCallsRunWithTheirInnerCalls() throws Exception {
    assertThat(shop.run("calls")).isEqualTo("inner=true failure=no money rises=true future=true");
  }

  @Test
  void busyNameRefusesEachEntranceOfARival() throws Exception {
    assertThat(shop.run("rivals")).isEqualTo("ran=[] thrown=true plain=false later=true");
  }

  @Test
  void jobInCodeRunsWithItsInnerCall() throws Exception {
    assertThat(shop.run("jobs"))
        .isEqualTo(
            "job=refunds/report-acme attempt=1 mayWork=true inner=true ids=[report-acme] cancelled=true");
  }

  @Test
  void itsOwnTestPassesWithTheKit() throws Exception {
    shop.runTest("RefundsTest", 3);
  }
}
