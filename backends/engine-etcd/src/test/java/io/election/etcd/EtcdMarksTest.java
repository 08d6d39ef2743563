package io.election.etcd;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.google.protobuf.ByteString;
import io.election.api.internal.LeaderMarks;
import io.election.api.lease.Grant;
import io.election.api.lease.LeaseException;
import io.election.api.lease.Owner;
import io.election.fixtures.Awaiting;
import io.election.fixtures.servers.EtcdServers;
import io.etcd.jetcd.api.CompactionRequest;
import io.etcd.jetcd.api.KVGrpc;
import io.etcd.jetcd.api.RequestOp;
import io.etcd.jetcd.api.TxnRequest;
import java.io.IOException;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Hand-overs between replicas with and without job records, on a real etcd (rule J14). */
@Timeout(120)
class EtcdMarksTest {
  private static final Duration TTL = Duration.ofMinutes(5);
  private static final Owner OLD = new Owner("old", "", "1");
  private static final Owner ADA = new Owner("ada", "", LeaderMarks.INSTANCE_PREFIX + "2");
  private static final Owner BOB = new Owner("bob", "", LeaderMarks.INSTANCE_PREFIX + "3");

  private static EtcdServers servers;

  private final String name = UUID.randomUUID().toString();
  private final List<String> names = List.of(name);
  private final AtomicLong clock = new AtomicLong();
  private final FaultyEtcd etcd = new FaultyEtcd(servers);
  private final EtcdLeases old = new EtcdLeases(etcd, clock::get, TTL);
  private final EtcdLeases ada = new EtcdLeases(etcd, clock::get, TTL);
  private final EtcdLeases bob = new EtcdLeases(etcd, clock::get, TTL);

  @BeforeAll
  static void start() throws IOException {
    assumeTrue(EtcdServers.areInstalled(), "etcd is not installed here");
    servers = EtcdLogin.usualServer();
  }

  @AfterAll
  static void stop() {
    if (servers != null) {
      servers.close();
    }
  }

  @AfterEach
  void disconnect() {
    etcd.close();
  }

  private List<Grant> lead(EtcdLeases leases, Owner owner) throws LeaseException {
    List<Grant> grants = leases.acquire(names, owner, TTL);
    assertThat(grants).hasSize(1);
    return grants;
  }

  @Test
  void reservationStopsOnlyUnmarkedReplicasAndIsInherited() throws LeaseException {
    assertThat(ada.reserve(name, TTL)).isTrue();
    ada.release(lead(ada, ADA));
    assertThat(old.acquire(names, OLD, TTL)).isEmpty();
    bob.release(lead(bob, BOB));
    assertThat(old.acquire(names, OLD, TTL)).isEmpty();
  }

  @Test
  void reservationEndsByItself() throws Exception {
    ada.reserve(name, TTL.plusMillis(1));
    clock.addAndGet(TTL.toNanos());
    ada.release(lead(ada, ADA));
    Awaiting.await(
        "the unmarked replica leads",
        () -> !assertDoesNotThrow(() -> old.acquire(names, OLD, TTL)).isEmpty());
  }

  @Test
  void transferReachesAMarkedTargetDuringAReservationAndAnyAfterIt() throws LeaseException {
    List<Grant> grants = lead(ada, ADA);
    ada.reserve(name, TTL);
    ada.prefer(name, BOB.name());
    ada.release(grants);
    assertThat(ada.acquire(names, ADA, TTL)).isEmpty();
    grants = lead(bob, BOB);

    clock.addAndGet(2 * TTL.toNanos());
    bob.prefer(name, OLD.name());
    bob.release(grants);
    assertThat(ada.acquire(names, ADA, TTL)).isEmpty();
    lead(old, OLD);
  }

  @Test
  void observedUnmarkedLeaderCountsUntilItsKeyIsGone() throws Exception {
    assertThat(ada.sinceUnmarkedLeader(name)).isEmpty();
    List<Grant> grants = lead(old, OLD);
    assertThat(ada.acquire(names, ADA, TTL)).isEmpty();
    clock.addAndGet(3);
    assertThat(ada.sinceUnmarkedLeader(name)).contains(Duration.ZERO);
    old.release(grants);
    compact(servers, lead(ada, ADA).get(0).token());
    clock.addAndGet(7);
    assertThat(ada.sinceUnmarkedLeader(name)).contains(Duration.ofNanos(7));
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 200})
  void historyShowsTheLatestUnobservedLeader(int otherWrites) throws LeaseException {
    List<Grant> grants = lead(old, OLD);
    writeOtherKey(otherWrites / 7);
    old.release(grants);
    writeOtherKey(otherWrites);
    grants = lead(ada, ADA);
    clock.addAndGet(7);

    etcd.onReply = (request, reply) -> FaultyEtcd.NO_ANSWER;
    assertThatThrownBy(() -> ada.sinceUnmarkedLeader(name)).isInstanceOf(LeaseException.class);
    etcd.onReply = (request, reply) -> reply;
    assertThat(ada.sinceUnmarkedLeader(name)).contains(Duration.ofNanos(7));
    etcd.rounds.clear();
    assertThat(ada.sinceUnmarkedLeader(name)).contains(Duration.ofNanos(7));
    assertThat(etcd.rounds).as("requests after the first search").isEmpty();

    ada.release(grants);
    lead(bob, BOB);
    assertThat(bob.sinceUnmarkedLeader(name)).isEmpty();
  }

  @Test
  void compactedHistoryCountsAsMarked() throws Exception {
    old.release(lead(old, OLD));
    compact(servers, lead(ada, ADA).get(0).token());
    assertThat(ada.sinceUnmarkedLeader(name)).isEmpty();
  }

  private void writeOtherKey(int times) throws LeaseException {
    RequestOp put =
        EtcdKeys.put(
            ByteString.copyFromUtf8("/election/other"), ByteString.EMPTY, EtcdKeys.NO_LEASE);
    etcd.ask(Collections.nCopies(times, TxnRequest.newBuilder().addSuccess(put).build()));
  }

  static void compact(EtcdServers servers, long revision) {
    CompactionRequest request = CompactionRequest.newBuilder().setRevision(revision).build();
    EtcdLogin.administer(servers, channel -> KVGrpc.newBlockingStub(channel).compact(request));
  }
}
