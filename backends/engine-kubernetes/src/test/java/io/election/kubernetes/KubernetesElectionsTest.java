package io.election.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;

import io.election.api.Election;
import io.election.client.LeasedElections;
import io.election.fixtures.servers.LocalHost;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Elections as an application in plain Java starts them. */
@Timeout(180)
class KubernetesElectionsTest {

  /** On a busy machine, stretch all times of the long tests by this factor. */
  private static final int SLOWDOWN = Integer.getInteger("kubernetes.slowdown", 1);

  @Test
  void electsWithTheTtlOfTheBuilderAndLeavesTheClientOpen() throws InterruptedException {
    try (ApiServer server = new ApiServer();
        KubernetesClient client =
            new KubernetesClientBuilder().withConfig(server.access()).build()) {
      try (LeasedElections elections =
          KubernetesElections.on(client).ttl(Duration.ofSeconds(77)).name("ada").open()) {
        assertThat(elections.election("billing").awaitLeadership(Duration.ofMinutes(2)))
            .isPresent();
        assertThat(server.lease("billing").at("/spec/leaseDurationSeconds").asInt()).isEqualTo(77);
        assertThat(server.lease("billing").at("/spec/holderIdentity").asText()).isEqualTo("ada");
      }

      assertThat(client.leases().withName("billing").get().getSpec().getHolderIdentity()).isNull();
    }
  }

  @Test
  @Tag("long")
  void leadsManyNamesWithoutAGap() throws InterruptedException {
    assertLeadsWithoutAGap(Integer.getInteger("kubernetes.names", 200), Duration.ofMillis(40));
  }

  @Test
  @Tag("long")
  void leadsOnADistantServer() throws InterruptedException {
    assertLeadsWithoutAGap(1, Duration.ofMillis(660));
  }

  private static void assertLeadsWithoutAGap(int names, Duration roundTrip)
      throws InterruptedException {
    Duration ttl = Duration.ofSeconds(5).multipliedBy(SLOWDOWN);
    try (ApiServer server = new ApiServer();
        LeasedElections elections = KubernetesElections.connect(server.access()).ttl(ttl).open()) {
      long roundTripNanos = roundTrip.multipliedBy(SLOWDOWN).toNanos();
      // One for TCP and two for TLS 1.2.
      server.onConnection = () -> delay(3 * roundTripNanos);
      server.onRequest = () -> delay(roundTripNanos);
      List<Election> all =
          IntStream.range(0, names).mapToObj(name -> elections.election("n" + name)).toList();
      LocalHost.await(() -> all.stream().allMatch(Election::isLeader));
      List<Long> tokens = tokens(all);

      TimeUnit.NANOSECONDS.sleep(ttl.multipliedBy(4).toNanos());

      // After a gap the token is a higher one.
      assertThat(tokens(all)).isEqualTo(tokens);
    }
  }

  private static void delay(long nanos) {
    try {
      TimeUnit.NANOSECONDS.sleep(nanos);
    } catch (InterruptedException closing) {
      Thread.currentThread().interrupt();
    }
  }

  private static List<Long> tokens(List<Election> all) {
    return all.stream().map(election -> election.leadership().orElseThrow().term()).toList();
  }
}
