package io.election.quarkus.deployment;

import io.election.api.Election;
import io.election.layers.DrainContract;
import io.quarkus.test.QuarkusUnitTest;
import jakarta.inject.Inject;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** The part of the frameworks' contract that stops the application. */
class QuarkusDrainTest {

  @RegisterExtension
  static final QuarkusUnitTest APPLICATION =
      new QuarkusUnitTest()
          .withApplicationRoot(classes -> classes.addClasses(DrainContract.class))
          // A stall must not end the leadership of the lone node.
          .overrideConfigKey("election.timeout.min", "1m")
          .overrideConfigKey("election.timeout.max", "2m")
          .overrideConfigKey("quarkus.http.test-port", "0")
          .overrideConfigKey("election.drain-timeout", DrainContract.DRAIN_TIMEOUT.toString())
          .setAfterUndeployListener(DrainContract::check);

  @Inject Election election;
  @Inject DrainContract work;

  @Test
  void stopDrainsACall() throws Exception {
    DrainContract.begin(work, election);
  }
}
