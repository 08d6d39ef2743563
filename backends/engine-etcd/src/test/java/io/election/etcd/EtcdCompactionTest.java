package io.election.etcd;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.google.protobuf.ByteString;
import io.election.api.lease.JobRecord;
import io.election.api.lease.JobStore;
import io.election.api.lease.LeaseException;
import io.election.api.lease.Owner;
import io.election.fixtures.LogLines;
import io.election.fixtures.servers.EtcdServers;
import io.etcd.jetcd.api.RequestOp;
import io.etcd.jetcd.api.TxnRequest;
import io.grpc.Status;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Job records on a real etcd with its defaults, which keeps every revision. */
@Timeout(180)
class EtcdCompactionTest {

  private static final Duration TTL = Duration.ofMinutes(1);

  @Test
  void replicaWarnsOnceUnlessEtcdCompacts() throws Exception {
    assumeTrue(EtcdServers.areInstalled(), "etcd is not installed here");
    try (EtcdServers servers = EtcdLogin.usualServer();
        FaultyEtcd etcd = new FaultyEtcd(servers)) {
      assertThat(warningsOfNewReplica(etcd, "young")).isEmpty();

      RequestOp put =
          EtcdKeys.put(
              ByteString.copyFromUtf8("/election/other"), ByteString.EMPTY, EtcdKeys.NO_LEASE);
      for (int round = 0; round < 20; round++) {
        etcd.ask(Collections.nCopies(500, TxnRequest.newBuilder().addSuccess(put).build()));
      }
      assertThat(warningsOfNewReplica(etcd, "old"))
          .singleElement()
          .asString()
          .startsWith("WARN")
          .contains("--auto-compaction-retention=1h");

      assertThat(warningsAfterCalls(etcd, 2)).isEmpty();
      assertThat(warningsAfterCalls(etcd, CompactionCheck.HARMLESS_RELEASES + 3)).hasSize(1);

      etcd.withholds = request -> !FaultyEtcd.isChange(request);
      assertThat(warningsOfNewReplica(etcd, "unanswered")).isEmpty();
      etcd.withholds = request -> false;

      EtcdMarksTest.compact(servers, 100);
      etcd.rounds.clear();
      assertThat(warningsOfNewReplica(etcd, "compacted")).isEmpty();
      assertThat(etcd.rounds).as("three writes and one check").hasSize(4);
    }
  }

  private static List<String> warningsAfterCalls(Etcd etcd, int calls) throws LeaseException {
    EtcdLeases leases = new EtcdLeases(etcd, TTL);
    try (LogLines log = LogLines.open()) {
      for (int call = 0; call < calls; call++) {
        leases.release(leases.acquire(List.of("billing"), new Owner("ada", "", "1"), TTL));
      }
      return log.told().stream().filter(line -> line.contains("compact")).toList();
    }
  }

  private static List<String> warningsOfNewReplica(Etcd etcd, String job) throws LeaseException {
    JobStore store = new EtcdLeases(etcd, TTL).jobStore().orElseThrow();
    try (LogLines log = LogLines.open()) {
      String version = JobStore.NO_VERSION;
      for (int write = 0; write < 3; write++) {
        version = store.write(JobRecord.of(job, "daily"), version).orElseThrow();
      }
      return log.told().stream().filter(line -> line.contains("compact")).toList();
    }
  }

  @Test
  void fullEtcdIsReportedWithTheRemedy() {
    Status full =
        Status.RESOURCE_EXHAUSTED.withDescription("etcdserver: mvcc: database space exceeded");

    assertThat(EtcdFailure.of(full.asException()).exception()).hasMessageContaining("alarm disarm");
  }
}
