package io.election.etcd;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.election.api.lease.Grant;
import io.election.api.lease.LeaseException;
import io.election.api.lease.Owner;
import io.election.api.lease.Renewal;
import io.election.fixtures.servers.EtcdServers;
import io.etcd.jetcd.api.KeyValue;
import io.etcd.jetcd.api.LeaseGrantRequest;
import io.etcd.jetcd.api.LeaseKeepAliveRequest;
import io.etcd.jetcd.api.LeaseKeepAliveResponse;
import io.etcd.jetcd.api.TxnRequest;
import io.etcd.jetcd.api.TxnResponse;
import io.grpc.Status;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** A renewal keeps those leases alive that it needs, and no key that has lost its holder. */
@Timeout(60)
class EtcdHoldingsTest {

  private static final Duration TTL = Duration.ofMinutes(2);
  private static final Etcd.Reply DENIED =
      EtcdFailure.of(
              Status.PERMISSION_DENIED
                  .withDescription("etcdserver: permission denied")
                  .asException())
          .reply();
  private static EtcdServers servers;

  private final Owner ada = new Owner("ada", "", "1");
  private final Owner bob = new Owner("bob", "", "2");
  private final String prefix = UUID.randomUUID() + "/";
  private final FaultyEtcd etcd = new FaultyEtcd(servers);
  private final EtcdLeases leases = new EtcdLeases(etcd, TTL);

  @BeforeAll
  static void startEtcd() throws IOException {
    assumeTrue(EtcdServers.areInstalled(), "etcd is not installed here");
    servers = EtcdLogin.usualServer();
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

  private List<Grant> acquire(int from, int to) throws LeaseException {
    return leases.acquire(IntStream.range(from, to).mapToObj(this::name).toList(), ada, TTL);
  }

  private String name(int number) {
    return prefix + number;
  }

  private KeyValue key(int number, int leaderOrWanted) throws LeaseException {
    TxnRequest look =
        TxnRequest.newBuilder().addAllSuccess(EtcdKeys.of(name(number)).look()).build();
    return etcd.ask(look, TxnResponse.class)
        .getResponses(leaderOrWanted)
        .getResponseRange()
        .getKvs(0);
  }

  private long leaseOf(int number) throws LeaseException {
    return key(number, 0).getLease();
  }

  /** Renews all these grants, and returns the leases that were kept alive for it. */
  private List<Long> renew(List<Grant> grants) throws LeaseException {
    etcd.rounds.clear();
    assertThat(leases.renew(grants)).containsOnlyKeys(grants).doesNotContainValue(Renewal.LOST);
    return etcd.keptAlive();
  }

  /** One renewal finds the stray key, and the next one lets its lease run out. */
  private void assertRunsOut(int stray, List<Grant> held) throws LeaseException {
    renew(held);
    assertThat(renew(held)).hasSize(1).doesNotContain(leaseOf(stray));
  }

  @Test
  void keyOfAFailedReleaseRunsOut() throws Exception {
    List<Grant> grants = acquire(0, 2);
    etcd.withholds = request -> true;
    assertThatThrownBy(() -> leases.release(grants.subList(0, 1))).hasMessage("no answer");
    etcd.withholds = request -> false;

    assertRunsOut(0, grants.subList(1, 2));
  }

  @Test
  void keyOfAGrantThatIsNoLongerRenewedRunsOut() throws Exception {
    List<Grant> grants = new ArrayList<>(acquire(0, 1));
    grants.addAll(acquire(1, 2));
    renew(grants);
    assertThat(leaseOf(0)).isEqualTo(leaseOf(1));

    assertRunsOut(0, grants.subList(1, 2));
  }

  @Test
  void keyWhoseAnswerWasLostRunsOutAndTheOtherNamesAreGranted() throws Exception {
    etcd.onReply =
        (request, reply) ->
            FaultyEtcd.isChange(request) && ((TxnRequest) request).getSuccessCount() == 1
                ? FaultyEtcd.NO_ANSWER
                : reply;

    List<Grant> grants = acquire(0, 51);

    assertThat(grants).hasSize(50);
    assertThat(leases.trouble()).contains("election " + name(50) + ": no answer");
    assertRunsOut(50, grants);
  }

  @Test
  void releaseMovesNoOtherKey() throws Exception {
    List<Grant> grants = acquire(0, 2);
    long lease = leaseOf(1);

    leases.release(grants.subList(0, 1));
    renew(grants.subList(1, 2));

    assertThat(leaseOf(1)).isEqualTo(lease);
  }

  /** Else the key would expire with that lease, while its holder counts on a later renewal. */
  @Test
  void targetOfAnUnansweredMoveIsKeptAlive() throws Exception {
    List<Grant> many = acquire(0, 2);
    List<Grant> one = acquire(2, 3);
    List<Grant> all = new ArrayList<>(many);
    all.addAll(one);
    etcd.withholds = FaultyEtcd::isChange;
    renew(all);
    etcd.withholds = request -> false;
    leases.release(many);

    List<Long> keptAlive = renew(one);
    etcd.ask(etcd.withheld);

    assertThat(keptAlive).hasSize(2).contains(leaseOf(2));
  }

  /** Changes the answers to the keep-alives of one lease. */
  private void answerKeepAlives(long lease, UnaryOperator<Etcd.Reply> change) {
    etcd.onReply =
        (request, reply) ->
            request instanceof LeaseKeepAliveRequest keepAlive && keepAlive.getID() == lease
                ? change.apply(reply)
                : reply;
  }

  private void answerTimeLeft(long lease, long seconds) {
    answerKeepAlives(
        lease,
        reply ->
            Etcd.Reply.of(
                ((LeaseKeepAliveResponse) reply.answer()).toBuilder().setTTL(seconds).build()));
  }

  /** G19. */
  @Test
  void keepAliveForLessThanTheTtlRenewsNothingAndEndsNothing() throws Exception {
    List<Grant> grants = leases.acquire(List.of(name(0)), ada, TTL.plusMillis(1));
    answerTimeLeft(leaseOf(0), TTL.toSeconds());

    assertThatThrownBy(() -> leases.renew(grants)).hasMessageContaining("gRPC proxy");

    answerTimeLeft(leaseOf(0), TTL.toSeconds() + 1);
    renew(grants);
    assertThat(leases.trouble()).isEmpty();
  }

  @Test
  void targetOfAnUnansweredMoveCountsAlthoughItsKeepAliveIsShort() throws Exception {
    List<Grant> all = new ArrayList<>(acquire(0, 2));
    all.addAll(acquire(2, 3));
    etcd.withholds = FaultyEtcd::isChange;
    renew(all);
    answerTimeLeft(leaseOf(0), 1);

    assertThatThrownBy(() -> leases.renew(all)).hasMessageContaining("gRPC proxy");
  }

  @Test
  void shortLeaseOfAPreferenceIsNoFailure() throws Exception {
    List<Grant> grants = acquire(0, 1);
    leases.prefer(name(0), "bob");
    answerTimeLeft(key(0, 1).getLease(), 1);

    assertThat(leases.renew(grants)).containsValue(Renewal.WANTED_ELSEWHERE);
    assertThat(leases.trouble()).isEmpty();
  }

  @Test
  void failureOfOneLeaseCostsOnlyItsNamesAndMovesNothing() throws Exception {
    List<Grant> healthy = acquire(0, 1);
    List<Grant> all = new ArrayList<>(healthy);
    all.addAll(acquire(1, 2));
    long lease = leaseOf(1);
    answerKeepAlives(lease, reply -> FaultyEtcd.NO_ANSWER);

    assertThat(leases.renew(all)).containsOnlyKeys(healthy);

    assertThat(leaseOf(1)).isEqualTo(lease);
    assertThat(leases.trouble()).contains("election " + name(1) + ": no answer");
  }

  /** G21. */
  @Test
  void keysLeaveADeniedLeaseAndAreRenewedOnlyAtTheNextKeepAlive() throws Exception {
    List<Grant> grants = acquire(0, 2);
    long denied = leaseOf(0);
    answerKeepAlives(denied, reply -> DENIED);

    assertThatThrownBy(() -> leases.renew(grants)).hasMessageEndingWith("permission denied");

    assertThat(renew(grants)).containsExactly(leaseOf(0)).doesNotContain(denied);
  }

  @Test
  void unansweredMoveFromADeniedLeaseIsRepeatedToTheSameLease() throws Exception {
    List<Grant> grants = acquire(0, 2);
    answerKeepAlives(leaseOf(0), reply -> DENIED);
    etcd.withholds = FaultyEtcd::isChange;
    assertThatThrownBy(() -> leases.renew(grants)).hasMessageEndingWith("permission denied");
    etcd.withholds = request -> false;
    etcd.rounds.clear();

    assertThatThrownBy(() -> leases.renew(grants)).hasMessageEndingWith("permission denied");

    assertThat(etcd.sent(LeaseGrantRequest.class)).isEmpty();
    assertThat(etcd.keptAlive()).hasSize(2).contains(leaseOf(0));
    assertThat(renew(grants)).containsExactly(leaseOf(0));
  }

  @Test
  void deniedLeaseIsReplacedOnceBetweenTwoRenewals() throws Exception {
    List<Grant> grants = acquire(0, 2);
    for (int round = 0; round < 2; round++) {
      etcd.rounds.clear();
      etcd.onReply = (request, reply) -> request instanceof LeaseKeepAliveRequest ? DENIED : reply;
      for (int call = 0; call < 3; call++) {
        assertThatThrownBy(() -> leases.renew(grants)).hasMessageEndingWith("permission denied");
      }
      assertThat(etcd.sent(LeaseGrantRequest.class)).hasSize(1);

      etcd.onReply = (request, reply) -> reply;
      renew(grants);
    }
  }

  @Test
  void holderKeepsAPreferenceAliveWhileItDrains() throws Exception {
    List<Grant> grants = acquire(0, 1);
    leases.prefer(name(0), "bob");

    assertThat(renew(grants)).contains(key(0, 1).getLease());
  }

  @Test
  void transferToTheHolderDoesNotDelayItsSuccessor() throws Exception {
    List<Grant> grants = acquire(0, 1);
    leases.prefer(name(0), "ada");

    leases.release(grants);

    assertThat(leases.acquire(List.of(name(0)), bob, TTL)).hasSize(1);
  }

  @Test
  void transferBackToADrainingHolderCounts() throws Exception {
    List<Grant> grants = acquire(0, 1);
    leases.prefer(name(0), "bob");
    leases.prefer(name(0), "ada");

    leases.release(grants);

    assertThat(leases.acquire(List.of(name(0)), bob, TTL)).isEmpty();
    assertThat(acquire(0, 1)).hasSize(1);
  }
}
