package io.election.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.election.fixtures.Awaiting;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.ConfigBuilder;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class JdkConnectionsTest {

  /** K21. The JDK's own resolver never knows this name. */
  @Test
  void theLastGoodAddressServesWhileLookUpsFail() throws Exception {
    AtomicInteger lookups = new AtomicInteger();
    try (ApiServer server = new ApiServer()) {
      Config named =
          new ConfigBuilder(server.access())
              .withMasterUrl(server.access().getMasterUrl().replace("127.0.0.1", "api.invalid"))
              .build();
      try (LeaseRequests requests =
          new LeaseRequests(
              named,
              Duration.ofMinutes(2),
              JdkConnections.factory(
                  host -> {
                    if (lookups.incrementAndGet() > 1) {
                      throw new UnknownHostException(host);
                    }
                    return new InetAddress[] {InetAddress.getLoopbackAddress()};
                  }),
              System::nanoTime)) {
        Awaiting.await(
            "a request arrives", () -> catchThrowable(() -> requests.get("billing")) == null);

        assertThat(requests.create("{\"metadata\": {\"name\": \"billing\"}}").status())
            .isEqualTo(200);
      }
    }
  }
}
