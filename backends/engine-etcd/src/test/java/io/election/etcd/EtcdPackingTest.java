package io.election.etcd;

import static io.election.etcd.EtcdPacking.KEYS_ON_LEASE;
import static java.util.stream.Collectors.counting;
import static java.util.stream.Collectors.groupingBy;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.google.protobuf.ByteString;
import io.election.api.lease.Grant;
import io.election.api.lease.LeaseException;
import io.election.api.lease.Owner;
import io.election.api.lease.Renewal;
import io.election.fixtures.servers.EtcdServers;
import io.etcd.jetcd.api.KeyValue;
import io.etcd.jetcd.api.LeaseGrantRequest;
import io.etcd.jetcd.api.TxnRequest;
import io.etcd.jetcd.api.TxnResponse;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** The leases of a user have a cap (rule G20). */
@Timeout(60)
class EtcdPackingTest {

  private static final Duration TTL = Duration.ofMinutes(2);
  private static final Owner ADA = new Owner("ada", "", "1");
  private static final long FULL = KEYS_ON_LEASE;
  private static EtcdServers servers;

  private final String prefix = UUID.randomUUID() + "/";
  private final FaultyEtcd etcd =
      new FaultyEtcd(
          EtcdCluster.at(servers.addresses()).withPassword(EtcdLogin.LIMITED, EtcdLogin.PASSWORD));
  private final EtcdLeases leases = new EtcdLeases(etcd, TTL);
  private int taken;

  @BeforeAll
  static void startEtcd() throws IOException {
    assumeTrue(EtcdServers.areInstalled(), "etcd is not installed here");
    servers = EtcdServers.of(1);
    EtcdLogin.requireLimited(servers);
  }

  @AfterAll
  static void stopEtcd() {
    if (servers != null) {
      servers.close();
    }
  }

  @AfterEach
  void disconnect() {
    leases.close();
  }

  private List<Grant> acquire(int count) throws LeaseException {
    taken += count;
    return leases.acquire(
        IntStream.range(taken - count, taken).mapToObj(number -> prefix + number).toList(),
        ADA,
        TTL);
  }

  private void renew(List<Grant> grants) throws LeaseException {
    assertThat(leases.renew(grants).values()).hasSameSizeAs(grants).containsOnly(Renewal.RENEWED);
  }

  private Collection<Long> keysOnEachLease(ByteString kind) throws LeaseException {
    ByteString first = kind.concat(ByteString.copyFromUtf8(prefix));
    TxnRequest read = TxnRequest.newBuilder().addSuccess(EtcdKeys.under(first)).build();
    return etcd
        .ask(read, TxnResponse.class)
        .getResponses(0)
        .getResponseRange()
        .getKvsList()
        .stream()
        .collect(groupingBy(KeyValue::getLease, counting()))
        .values();
  }

  @Test
  void namesThatAreTakenTogetherFillSeveralLeases() throws Exception {
    acquire(2 * KEYS_ON_LEASE + 1);

    assertThat(keysOnEachLease(EtcdKeys.LEADERS)).containsExactlyInAnyOrder(FULL, FULL, 1L);
  }

  @Test
  void renewalGathersUpToTheCapAndThenMovesNothing() throws Exception {
    List<Grant> grants = new ArrayList<>();
    for (int count : List.of(KEYS_ON_LEASE - 1, KEYS_ON_LEASE - 10, 3, 2)) {
      grants.addAll(acquire(count));
    }

    renew(grants);
    etcd.rounds.clear();
    renew(grants);

    assertThat(etcd.rounds).as("keep-alives and reads").hasSize(2);
    assertThat(keysOnEachLease(EtcdKeys.LEADERS)).containsExactlyInAnyOrder(FULL, FULL - 6);
  }

  @Test
  void strayKeyMovesOnlyTheKeysOfItsLease() throws Exception {
    List<Grant> grants = acquire(KEYS_ON_LEASE + 3);

    renew(grants.subList(0, KEYS_ON_LEASE + 2));

    assertThat(keysOnEachLease(EtcdKeys.LEADERS)).containsExactlyInAnyOrder(FULL, 2L, 1L);
  }

  @Test
  void leaseThatIsNotGrantedCostsOnlyItsNames() throws Exception {
    AtomicInteger requests = new AtomicInteger();
    etcd.onReply =
        (request, reply) ->
            request instanceof LeaseGrantRequest && requests.incrementAndGet() == 1
                ? FaultyEtcd.NO_ANSWER
                : reply;

    assertThat(acquire(2 * KEYS_ON_LEASE)).hasSize(KEYS_ON_LEASE);
  }

  @Test
  void reservationsHaveTheSameCap() throws Exception {
    List<Grant> grants = acquire(KEYS_ON_LEASE + 1);
    grants.forEach(grant -> leases.reserve(grant.name(), TTL));

    leases.release(grants);

    assertThat(keysOnEachLease(EtcdKeys.WANTED)).containsExactlyInAnyOrder(FULL, 1L);
  }
}
