package io.election.etcd;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.election.api.Election;
import io.election.api.Leadership;
import io.election.client.LeasedElections;
import io.election.client.servers.EtcdServers;
import io.election.client.servers.FaultyLink;
import io.election.client.servers.LocalHost;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Needs a quiet machine. The properties {@code etcd.names} and {@code etcd.ttl} set the dose. */
@Tag("long")
@Timeout(240)
class ManyNamesTest {

  @Test
  void oneProcessLeadsThousandsOfNamesWithoutAGap() throws Exception {
    assumeTrue(EtcdServers.areInstalled(), "etcd is not installed here");
    Duration ttl = Duration.ofSeconds(Integer.getInteger("etcd.ttl", 5));
    try (EtcdServers servers = EtcdServers.of(1);
        FaultyLink proxy = new FaultyLink(servers.ports().get(0), Duration.ofMillis(10));
        LeasedElections client = EtcdElections.on(proxy.address()).ttl(ttl).open()) {
      List<Election> elections =
          IntStream.range(0, Integer.getInteger("etcd.names", 5_000))
              .mapToObj(shard -> client.election("shards/" + shard))
              .toList();
      LocalHost.await(() -> elections.stream().allMatch(Election::isLeader));
      List<Optional<Long>> before = tokens(elections);

      TimeUnit.SECONDS.sleep(4 * ttl.toSeconds());

      // A gap ends a leadership, and the next one has another token.
      assertThat(tokens(elections).equals(before)).as("no token has changed").isTrue();
    }
  }

  private static List<Optional<Long>> tokens(List<Election> elections) {
    return elections.stream().map(each -> each.leadership().map(Leadership::term)).toList();
  }
}
