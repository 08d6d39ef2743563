package io.election.etcd;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.election.api.lease.Grant;
import io.election.api.lease.LeaseException;
import io.election.api.lease.Owner;
import io.election.api.lease.Renewal;
import io.election.fixtures.Awaiting;
import io.election.fixtures.servers.EtcdServers;
import io.election.fixtures.servers.Ports;
import io.etcd.jetcd.api.MaintenanceGrpc;
import io.etcd.jetcd.api.StatusRequest;
import io.etcd.jetcd.api.StatusResponse;
import io.etcd.jetcd.api.TxnRequest;
import io.grpc.Server;
import io.grpc.netty.NettyServerBuilder;
import io.grpc.stub.StreamObserver;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** G24 and G25, on the installed etcd under the numbers of other versions. */
@Timeout(120)
class OldEtcdTest {

  private static final Duration TTL = Duration.ofMinutes(1);

  private final Owner ada = new Owner("ada", "", "1");

  @BeforeEach
  void requireEtcd() {
    assumeTrue(EtcdServers.areInstalled(), "etcd is not installed here");
  }

  @Test
  void clusterThatRevokesLiveLeasesIsRefusedOnlyBeforeTheFirstLease() throws Exception {
    try (EtcdServers servers = EtcdServers.of(3);
        FaultyEtcd etcd = new FaultyEtcd(EtcdCluster.at(servers.addresses()));
        EtcdLeases leases = new EtcdLeases(etcd, TTL)) {
      etcd.told = "3.5.12";
      assertThatThrownBy(() -> leases.acquire(List.of("billing"), ada, TTL))
          .hasMessageContainingAll("etcd 3.5.12", "upgrade all its members")
          .matches(refusal -> ((LeaseException) refusal).isPermanent());
      assertThat(leases.observe("billing")).isEmpty();

      etcd.told = "3.5.13";
      assertThat(leases.acquire(List.of("billing"), ada, TTL)).hasSize(1);

      etcd.told = "3.5.12";
      assertThat(leases.acquire(List.of("reports"), ada, TTL)).hasSize(1);
    }
  }

  @Test
  void oldMemberBehindANewOneIsRefusedUnlessItIsDown() throws Exception {
    Server old = memberOfVersion("3.5.11");
    String others = "," + EtcdServers.addresses(List.of(Ports.free(), old.getPort()));
    try (EtcdServers servers = EtcdServers.of(3);
        FaultyEtcd etcd = new FaultyEtcd(EtcdCluster.at(servers.addresses() + others));
        EtcdLeases leases = new EtcdLeases(etcd, TTL)) {
      etcd.told = "3.5.13";
      assertThatThrownBy(() -> leases.acquire(List.of("billing"), ada, TTL))
          .hasMessageContainingAll("etcd 3.5.11", "upgrade all its members");

      old.shutdownNow().awaitTermination();
      assertThat(leases.acquire(List.of("billing"), ada, TTL)).hasSize(1);
    } finally {
      old.shutdownNow();
    }
  }

  @Test
  void silentMemberDoesNotStopTheCheck() throws Exception {
    try (ServerSocket silent = new ServerSocket(0, 0, InetAddress.getLoopbackAddress())) {
      String members = EtcdServers.addresses(List.of(silent.getLocalPort(), Ports.free()));
      try (Etcd etcd = new EtcdConnection(EtcdCluster.at(members), Duration.ofMillis(200))) {
        assertThat(etcd.askVersions()).isEmpty();
      }
    }
  }

  /** Starts a server that only tells its version. */
  private static Server memberOfVersion(String version) throws IOException {
    return NettyServerBuilder.forAddress(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0))
        .addService(
            new MaintenanceGrpc.MaintenanceImplBase() {
              @Override
              public void status(StatusRequest request, StreamObserver<StatusResponse> answer) {
                answer.onNext(StatusResponse.newBuilder().setVersion(version).build());
                answer.onCompleted();
              }
            })
        .build()
        .start();
  }

  @Test
  void renewalPassesTheLogWhereAReadMayBeOld() throws Exception {
    try (EtcdServers servers = EtcdLogin.usualServer();
        FaultyEtcd etcd = new FaultyEtcd(servers);
        EtcdLeases leases = new EtcdLeases(etcd, TTL)) {
      etcd.told = "3.4.23";
      List<Grant> grants = leases.acquire(List.of("billing"), ada, TTL);
      long entries = servers.committedEntries();

      int renewals = 20;
      for (int count = 0; count < renewals; count++) {
        assertThat(leases.renew(grants)).containsValue(Renewal.RENEWED);
      }

      Awaiting.await("each is in the log", () -> servers.committedEntries() >= entries + renewals);
      assertThat(leases.acquire(List.of("reports"), ada, TTL).get(0).token())
          .as("the next revision")
          .isEqualTo(grants.get(0).token() + 1);

      etcd.told = "only root may know";
      etcd.rounds.clear();
      leases.renew(grants);
      assertThat(etcd.sent(TxnRequest.class))
          .isNotEmpty()
          .allMatch(read -> read.getFailureCount() > 0);

      etcd.told = "3.4.42";
      etcd.rounds.clear();
      leases.renew(grants);
      assertThat(etcd.sent(TxnRequest.class))
          .isNotEmpty()
          .allMatch(read -> read.getFailureCount() == 0);
    }
  }
}
