package io.election.spring;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * The application that was compiled against df1fc2e0 runs on this version. Each expected text is
 * what its part printed on that release.
 */
@Timeout(180)
class ReleasedBakeryTest {

  @RegisterExtension final ReleasedJar bakery = new ReleasedJar("df1fc2e0", "org.acme.bakery");

  @Test
  void entityThatIsLoadedInsideTheLockLosesNoUpdate() throws Exception {
    assertThat(bakery.run("sales")).isEqualTo("{SOLD=40}");
  }

  @Test
  void callerKeepsItsEntityAndItsUnsavedChange() throws Exception {
    assertThat(bakery.run("caller")).isEqualTo("same=true statements=1 {SOLD=1, PRICE=4}");
  }

  @Test
  void oldEntityWithAVersionIsRefusedAndTheCallCanBeRepeated() throws Exception {
    assertThat(bakery.run("version")).isEqualTo("repeated {SOLD=2}");
  }

  @Test
  void checkOfAFenceRollsBackAJpaTransaction() throws Exception {
    assertThat(bakery.run("fence")).isEqualTo("LEASE_LOST {SOLD=1}");
  }
}
