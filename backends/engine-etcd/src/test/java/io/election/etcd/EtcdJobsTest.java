package io.election.etcd;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.google.protobuf.ByteString;
import io.election.api.lease.JobHistoryEvent.Kind;
import io.election.api.lease.JobHistoryStore;
import io.election.api.lease.JobRecord;
import io.election.api.lease.JobStore;
import io.election.api.lease.LeaseException;
import io.election.client.LeasedElections;
import io.election.contracts.lease.JobHistoryContract;
import io.election.contracts.lease.JobStoreContract;
import io.election.fixtures.servers.EtcdServers;
import io.etcd.jetcd.api.DeleteRangeRequest;
import io.etcd.jetcd.api.KeyValue;
import io.etcd.jetcd.api.RangeRequest;
import io.etcd.jetcd.api.RequestOp;
import io.etcd.jetcd.api.ResponseOp;
import io.etcd.jetcd.api.TxnRequest;
import io.etcd.jetcd.api.TxnResponse;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Job records in a real etcd, for a user who may only use keys below {@code /election/}. */
@Timeout(120)
class EtcdJobsTest extends JobStoreContract {
  private static final Duration TTL = Duration.ofMinutes(1);
  private static final ByteString FIRST = ByteString.copyFromUtf8("/election/job/");
  private static final ByteString END = ByteString.copyFromUtf8("/election/job0");
  private static final JobRecord RECORD = JobRecord.of("billing", "daily");

  private static EtcdServers servers;
  private static Etcd etcd;

  @BeforeAll
  static void start() throws IOException {
    assumeTrue(EtcdServers.areInstalled(), "etcd is not installed here");
    servers = EtcdServers.of(1);
    EtcdLogin.require(servers, "shop");
    etcd = new EtcdConnection(cluster(), TTL);
  }

  private static EtcdCluster cluster() {
    return EtcdCluster.at(servers.addresses()).withPassword("shop", "secret");
  }

  @AfterAll
  static void stop() {
    if (etcd != null) {
      etcd.close();
    }
    if (servers != null) {
      servers.close();
    }
  }

  @Test
  void scansMoreRecordsThanOnePageHolds() throws LeaseException {
    List<String> ids =
        IntStream.rangeClosed(0, EtcdJobs.IDS_A_PAGE).mapToObj(number -> "shop/" + number).toList();
    for (int from = 0; from < ids.size(); from += 100) {
      TxnRequest.Builder puts = TxnRequest.newBuilder();
      for (String id : ids.subList(from, Math.min(from + 100, ids.size()))) {
        ByteString key = FIRST.concat(ByteString.copyFromUtf8(id));
        puts.addSuccess(EtcdKeys.put(key, ByteString.EMPTY, EtcdKeys.NO_LEASE));
      }
      etcd.ask(puts.build(), TxnResponse.class);
    }
    List<String> visited = new ArrayList<>();
    newStore().scan(id -> true, (id, entry) -> visited.add(id));
    assertThat(visited).containsExactlyInAnyOrderElementsOf(ids);
  }

  @AfterEach
  void deleteAll() throws LeaseException {
    send(
        RequestOp.newBuilder()
            .setRequestDeleteRange(DeleteRangeRequest.newBuilder().setKey(FIRST).setRangeEnd(END)));
  }

  private static ResponseOp send(RequestOp.Builder operation) throws LeaseException {
    return etcd.ask(TxnRequest.newBuilder().addSuccess(operation).build(), TxnResponse.class)
        .getResponses(0);
  }

  private static ByteString key(String id) {
    return FIRST.concat(ByteString.copyFromUtf8(id));
  }

  private static List<KeyValue> keys() throws LeaseException {
    return send(RequestOp.newBuilder()
            .setRequestRange(RangeRequest.newBuilder().setKey(FIRST).setRangeEnd(END)))
        .getResponseRange()
        .getKvsList();
  }

  private static JobStore store(Etcd connection) {
    return new EtcdLeases(connection, TTL).jobStore().orElseThrow();
  }

  @Override
  protected JobStore newStore() {
    return store(etcd);
  }

  @Override
  protected void delete(String id) throws LeaseException {
    send(
        RequestOp.newBuilder()
            .setRequestDeleteRange(DeleteRangeRequest.newBuilder().setKey(key(id))));
  }

  @Override
  protected void damage(String id) throws LeaseException {
    send(EtcdKeys.put(key(id), ByteString.copyFromUtf8("{\n"), EtcdKeys.NO_LEASE).toBuilder());
  }

  @Override
  protected boolean hasJobData() throws LeaseException {
    return !keys().isEmpty();
  }

  @Test
  void firingRunsOnceAcrossRestarts() throws LeaseException {
    Instant due = Instant.now();
    for (boolean isFirst : List.of(true, false)) {
      try (LeasedElections elections = EtcdElections.on(cluster()).ttl(TTL).open()) {
        assertThat(elections.runOnce("report", due, () -> {})).isEqualTo(isFirst);
      }
    }
    assertThat(keys()).extracting(KeyValue::getLease).containsExactly(EtcdKeys.NO_LEASE);
  }

  @Test
  void fiveHundredRecordsTakeOneRoundTrip() throws LeaseException {
    try (FaultyEtcd counted = new FaultyEtcd(cluster())) {
      store(counted).read(IntStream.range(0, 500).mapToObj(String::valueOf).toList());
      assertThat(counted.rounds).hasSize(1);
    }
  }

  @Test
  void onlyADeniedPermissionIsPermanent() throws LeaseException {
    Etcd.Reply denied = etcd.ask(List.of(EtcdKeys.of("secret").leaderIn(0))).get(0);
    try (FaultyEtcd faulty = new FaultyEtcd(cluster());
        EtcdLeases leases = new EtcdLeases(faulty, TTL)) {
      JobStore store = leases.jobStore().orElseThrow();
      for (Etcd.Reply failure : List.of(denied, FaultyEtcd.NO_ANSWER)) {
        faulty.onReply = (request, reply) -> failure;
        assertThatExceptionOfType(LeaseException.class)
            .isThrownBy(() -> store.read(List.of(RECORD.id())))
            .matches(thrown -> thrown.isPermanent() == failure.equals(denied));
        assertThatExceptionOfType(LeaseException.class)
            .isThrownBy(() -> store.write(RECORD, JobStore.NO_VERSION))
            .matches(thrown -> thrown.isPermanent() == failure.equals(denied));
      }
      assertThat(leases.trouble()).isEmpty();
    }
  }

  @Test
  void refusalNamesItsKey() throws LeaseException {
    Etcd.Reply denied = etcd.ask(List.of(EtcdKeys.of("secret").leaderIn(0))).get(0);
    try (FaultyEtcd faulty = new FaultyEtcd(cluster())) {
      JobStore store = store(faulty);
      faulty.onReply = (request, reply) -> request.toString().contains("billing") ? denied : reply;

      assertThat(store.write(JobRecord.of("audit", "daily"), JobStore.NO_VERSION)).isPresent();
      assertThatThrownBy(() -> store.read(List.of("audit", "billing")))
          .hasMessageContaining("/election/job/billing");
      assertThatThrownBy(() -> store.write(RECORD, JobStore.NO_VERSION))
          .hasMessageContaining("/election/job/billing");
      assertThat(store.read(List.of("audit"))).containsOnlyKeys("audit");
    }
  }

  @Nested
  class AsHistory extends JobHistoryContract {

    @Override
    protected JobStore newStore() {
      return store(etcd);
    }

    @Override
    protected void damageHistory(String id) throws LeaseException {
      ByteString key = ByteString.copyFromUtf8("/election/history/" + id + "|event/a");
      send(EtcdKeys.put(key, ByteString.copyFromUtf8("{"), EtcdKeys.NO_LEASE).toBuilder());
    }

    @AfterEach
    void deleteHistories() throws LeaseException {
      send(
          RequestOp.newBuilder()
              .setRequestDeleteRange(
                  DeleteRangeRequest.newBuilder()
                      .setKey(ByteString.copyFromUtf8("/election/history/"))
                      .setRangeEnd(ByteString.copyFromUtf8("/election/history0"))));
    }

    @Test
    void eventTakesOneWriteWhoseBytesDoNotGrow() throws LeaseException {
      try (FaultyEtcd counted = new FaultyEtcd(cluster())) {
        AtomicInteger bytes = new AtomicInteger();
        counted.onReply =
            (request, reply) -> {
              bytes.addAndGet(request.getSerializedSize() + reply.answer().getSerializedSize());
              return reply;
            };
        JobHistoryStore histories = store(counted).history().orElseThrow();
        List<Integer> sizes = new ArrayList<>();
        for (int number = 0; number < 30; number++) {
          histories.append(JOB, List.of(event(Kind.FAILED, number)));
          sizes.add(bytes.getAndSet(0));
        }
        // The numbers of revisions may gain a byte each.
        assertThat(Collections.max(sizes)).isLessThan(sizes.get(1) + 30);
        assertThat(counted.rounds.stream().flatMap(List::stream).filter(FaultyEtcd::isChange))
            .hasSize(30);
        assertThat(
                send(EtcdKeys.under(ByteString.copyFromUtf8("/election/history/")).toBuilder())
                    .getResponseRange()
                    .getCount())
            .isEqualTo(25);
      }
    }

    @Test
    void deniedPermissionIsPermanent() throws LeaseException {
      Etcd.Reply denied = etcd.ask(List.of(EtcdKeys.of("secret").leaderIn(0))).get(0);
      try (FaultyEtcd faulty = new FaultyEtcd(cluster())) {
        faulty.onReply = (request, reply) -> denied;
        JobHistoryStore histories = store(faulty).history().orElseThrow();
        assertThatExceptionOfType(LeaseException.class)
            .isThrownBy(() -> histories.append(JOB, List.of(event(Kind.FAILED, 0))))
            .withMessageContaining("/election/history/")
            .matches(LeaseException::isPermanent);
      }
    }
  }
}
