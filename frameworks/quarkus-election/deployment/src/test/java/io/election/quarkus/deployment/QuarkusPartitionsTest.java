package io.election.quarkus.deployment;

import io.election.layers.PartitionsContract;
import io.quarkus.test.QuarkusUnitTest;
import jakarta.inject.Inject;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;

/** The part of the frameworks' contract that shares partitions. */
class QuarkusPartitionsTest {

  @RegisterExtension
  static final QuarkusUnitTest APPLICATION =
      new QuarkusUnitTest()
          .withApplicationRoot(classes -> classes.addClasses(PartitionsContract.class))
          // A stall must not end the leadership of the lone node.
          .overrideConfigKey("election.timeout.min", "1m")
          .overrideConfigKey("election.timeout.max", "2m")
          .overrideConfigKey("election.client.ttl", PartitionsContract.TTL.toString())
          .overrideConfigKey("election.named.max-ttl", PartitionsContract.TTL.toString())
          .overrideConfigKey("quarkus.http.test-port", "0")
          .overrideConfigKey("election.drain-timeout", PartitionsContract.DRAIN_TIMEOUT.toString())
          .setAfterUndeployListener(PartitionsContract::check);

  @Inject PartitionsContract worker;

  @Test
  @Timeout(120)
  void partitionsRunAndAStopWaitsForTheirCheckpoints() {
    worker.begin();
  }
}
