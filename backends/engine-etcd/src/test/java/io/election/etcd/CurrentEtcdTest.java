package io.election.etcd;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.election.api.Election;
import io.election.api.Leadership;
import io.election.api.lease.Grant;
import io.election.api.lease.LeaseException;
import io.election.api.lease.Owner;
import io.election.api.lease.Renewal;
import io.election.client.LeasedElections;
import io.election.fixtures.Awaiting;
import io.election.fixtures.servers.EtcdServers;
import io.election.fixtures.servers.LoggedProcess;
import io.election.fixtures.servers.Ports;
import io.etcd.jetcd.api.ClusterGrpc;
import io.etcd.jetcd.api.MemberAddRequest;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Needs etcd 3.5.30 or later, which checks a user's permission for each key on a lease. */
@Timeout(180)
@Tag("long")
class CurrentEtcdTest {

  private static final Duration TTL = Duration.ofMinutes(1);
  private static final Owner ADA = new Owner("ada", "", "1");
  private static final List<String> MANY =
      IntStream.range(0, 3_000).mapToObj(shard -> "shards/" + shard).toList();

  private EtcdServers servers;

  @BeforeEach
  void startEtcd() throws IOException {
    servers = EtcdServers.of(1);
    EtcdLogin.requireLimited(servers);
  }

  @AfterEach
  void stopEtcd() {
    if (servers != null) {
      servers.close();
    }
  }

  private static EtcdCluster limitedAt(int port) {
    return EtcdCluster.at("http://127.0.0.1:" + port)
        .withPassword(EtcdLogin.LIMITED, EtcdLogin.PASSWORD);
  }

  private EtcdCluster as(String user) {
    return EtcdCluster.at(servers.addresses()).withPassword(user, EtcdLogin.PASSWORD);
  }

  /** G19. */
  @Test
  void proxyRenewsNothingWithALoginAndIsNamed() throws Exception {
    int port = Ports.free();
    try (LoggedProcess proxy = servers.grpcProxy(port);
        EtcdLeases leases = new EtcdLeases(limitedAt(port), TTL)) {
      proxy.await(() -> catchThrowable(() -> leases.observe("billing")) == null);
      List<Grant> grants = leases.acquire(List.of("billing"), ADA, TTL);

      assertThatThrownBy(() -> leases.renew(grants)).hasMessageContaining("gRPC proxy");
    }
  }

  private record Cost(long requests, Duration processorTime) {}

  /** G20. */
  @Test
  void limitedUserCostsAboutAsMuchAsRoot() throws Exception {
    Cost root = costOfManyNames("root");
    Cost limited = costOfManyNames(EtcdLogin.LIMITED);
    System.out.println("root: " + root + ", limited: " + limited);

    assertThat(limited.requests()).isEqualTo(root.requests());
    assertThat(limited.processorTime()).isLessThan(root.processorTime().multipliedBy(2));
  }

  /** Takes the names, renews them as in two ttls, and releases them. */
  private Cost costOfManyNames(String user) throws LeaseException {
    try (EtcdLeases leases = new EtcdLeases(as(user), TTL)) {
      assertThat(leases.observe("billing")).isEmpty();
      long requests = servers.requests();
      Duration time = servers.processorTime();
      List<Grant> grants = leases.acquire(MANY, ADA, TTL);
      for (int renewal = 0; renewal < 10; renewal++) {
        assertThat(leases.renew(grants).values()).hasSameSizeAs(MANY).containsOnly(Renewal.RENEWED);
      }
      leases.release(grants);
      return new Cost(servers.requests() - requests, servers.processorTime().minus(time));
    }
  }

  @Test
  void limitedUserLeadsManyNames() {
    Duration ttl = Duration.ofSeconds(10);
    try (LeasedElections elections = EtcdElections.on(as(EtcdLogin.LIMITED)).ttl(ttl).open()) {
      List<Election> shards = MANY.stream().map(elections::election).toList();
      Awaiting.await("all names are led", () -> shards.stream().allMatch(Election::isLeader));

      assertKeptFor(ttl.multipliedBy(2), shards, tokens(shards));
    }
  }

  /** G6 and G21. */
  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void roleThatLosesOneNameKeepsTheOthers(boolean mayStillRead) {
    Duration ttl = Duration.ofSeconds(10);
    try (LeasedElections elections = EtcdElections.on(as(EtcdLogin.LIMITED)).ttl(ttl).open();
        LeasedElections rival = EtcdElections.on(as("root")).ttl(ttl).open();
        FaultyEtcd etcd = new FaultyEtcd(as("root"))) {
      List<String> names = List.of("billing", "shipping", "secret");
      List<Election> all = names.stream().map(elections::election).toList();
      Awaiting.await(
          "the names share a lease",
          () -> all.stream().allMatch(Election::isLeader) && leases(etcd, names).count() == 1);
      List<Election> others = all.subList(0, 2);
      List<Optional<Long>> tokens = tokens(others);
      Election successor = rival.election("secret");

      EtcdLogin.withdrawSecret(servers, mayStillRead);

      Awaiting.await("the rival leads the withdrawn name", successor::isLeader);
      assertThat(all.get(2).isLeader()).isFalse();
      assertKeptFor(ttl, others, tokens);
      assertThat(elections.trouble().orElseThrow()).contains("secret", "permission denied");
    }
  }

  private static Stream<Long> leases(Etcd etcd, List<String> names) {
    try {
      return new EtcdBatches(etcd, System::nanoTime, TTL)
          .look(names).all().values().stream().map(seen -> seen.leader().getLease()).distinct();
    } catch (LeaseException failure) {
      throw new AssertionError(failure);
    }
  }

  private static List<Optional<Long>> tokens(List<Election> elections) {
    return elections.stream().map(one -> one.leadership().map(Leadership::term)).toList();
  }

  private static void assertKeptFor(
      Duration time, List<Election> elections, List<Optional<Long>> tokens) {
    long begin = System.nanoTime();
    Awaiting.await(
        "the leaderships have outlasted their first leases",
        () -> {
          assertThat(tokens(elections)).isEqualTo(tokens).doesNotContain(Optional.empty());
          return System.nanoTime() - begin > time.toNanos();
        });
  }

  @Test
  void learnerGivesItsReason() {
    int port = Ports.free();
    int peerPort = Ports.free();
    MemberAddRequest add =
        MemberAddRequest.newBuilder()
            .addPeerURLs("http://127.0.0.1:" + peerPort)
            .setIsLearner(true)
            .build();
    EtcdLogin.administer(servers, channel -> ClusterGrpc.newBlockingStub(channel).memberAdd(add));
    try (LoggedProcess learner = servers.join(port, peerPort);
        EtcdLeases leases = new EtcdLeases(limitedAt(port), TTL)) {
      learner.awaitOutput("ready to serve client requests");

      Awaiting.await(
          "the message has etcd's reason",
          Duration.ofSeconds(Awaiting.FAILURE_AFTER_SECONDS),
          () ->
              String.valueOf(catchThrowable(() -> leases.observe("billing")))
                  .endsWith("rpc not supported for learner"));
    }
  }
}
