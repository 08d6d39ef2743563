package io.election.engines;

import static io.election.engines.BillingReplica.JOBS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.election.api.NotLeaderException;
import io.election.api.json.JsonValue;
import io.election.api.lease.JobHistoryEvent;
import io.election.api.lease.JobHistoryEvent.Kind;
import io.election.api.lease.JobHistoryStore;
import io.election.api.lease.JobRecord;
import io.election.api.lease.JobRecord.Outcome;
import io.election.api.lease.JobStore;
import io.election.api.lease.JobStore.Found;
import io.election.api.lease.LeaseException;
import io.election.api.lease.Owner;
import io.election.client.lease.RecordBackend;
import io.election.etcd.EtcdCluster;
import io.election.etcd.EtcdLeases;
import io.election.fixtures.servers.EtcdServers;
import io.election.fixtures.servers.HttpCalls;
import io.election.fixtures.servers.MySql;
import io.election.jdbc.JdbcFences;
import io.election.jdbc.LeaseTable;
import io.election.kubernetes.LeaseObjects;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.ConfigBuilder;
import java.io.IOException;
import java.nio.file.Files;
import java.sql.Connection;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import javax.sql.DataSource;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.mariadb.jdbc.MariaDbDataSource;
import org.postgresql.ds.PGSimpleDataSource;

/** Each engine opens the {@link StoredJobs} and the history of 2.0.0, and continues on them. */
@Timeout(180)
class StoredJobsTest {

  private static final Duration TTL = Duration.ofMinutes(1);
  private static final Duration SESSION_TTL = Duration.ofSeconds(5);

  @Test
  void postgreSql() throws Exception {
    try (Server.Database server = new Server.Database()) {
      String url = server.primary().url("postgres");
      StoredJobs.load("postgresql.sql", url);
      PGSimpleDataSource database = new PGSimpleDataSource();
      database.setUrl(url);
      checkTables(database, "2026-12-30T01:41:48.539Z");
    }
  }

  @Test
  void mariaDb() throws Exception {
    assumeTrue(MySql.mariaDbProgram().isPresent(), "MariaDB is not installed here");
    try (MySql server = MySql.startMariaDb(MySql.mariaDbProgram().orElseThrow())) {
      String url =
          "jdbc:mariadb://127.0.0.1:"
              + server.port()
              + "/billing?user=root&createDatabaseIfNotExist=true";
      StoredJobs.load("mariadb.sql", url);
      checkTables(new MariaDbDataSource(url), "2026-12-30T01:42:13.658Z");
    }
  }

  @Test
  void etcd() throws Exception {
    try (EtcdServers servers = Server.Etcd.started(1);
        EtcdLeases leases = new EtcdLeases(EtcdCluster.at(servers.addresses()), TTL)) {
      put(servers, StoredJobs.read("etcd.json"));
      checkJobs(leases.jobStore().orElseThrow(), "2026-12-30T01:43:01.541Z");
    }
  }

  /** Only the key for the latest miss still has that event. */
  @Test
  void etcdKeepsTheStoredMissOfAHistory() throws Exception {
    try (EtcdServers servers = Server.Etcd.started(1);
        EtcdLeases leases = new EtcdLeases(EtcdCluster.at(servers.addresses()), TTL)) {
      put(servers, readHistory("etcd.json"));
      checkHistory(leases.jobStore().orElseThrow(), 8);
    }
  }

  private static String readHistory(String file) throws IOException {
    return Files.readString(OutsideBuild.ROOT.resolve("release/stored/184e38417").resolve(file));
  }

  /** Keeps the order of the revisions, which is that of a history. */
  private static void put(EtcdServers servers, String answer) throws IOException {
    List<JsonValue> pairs = new ArrayList<>(JsonValue.parse(answer).get("kvs").elements());
    pairs.sort(Comparator.comparingLong(pair -> Long.parseLong(pair.get("mod_revision").text())));
    for (JsonValue pair : pairs) {
      HttpCalls.post(
          servers.ports().get(0),
          "/v3/kv/put",
          JsonValue.object("key", pair.get("key"), "value", pair.get("value")).toString());
    }
  }

  private static void checkHistory(JobStore store, int missed) throws LeaseException {
    String id = "post/mail";
    assertThat(find(store, id).record().result().outcome()).isEqualTo(Outcome.FAILED);
    JobHistoryStore histories = store.history().orElseThrow();
    List<JobHistoryEvent> stored = histories.read(List.of(id)).get(id).events();
    assertThat(stored).hasSize(21).extracting(JobHistoryEvent::time).isSorted();
    assertThat(stored.getFirst().kind()).isEqualTo(Kind.MISSED);
    assertThat(stored.getFirst().count()).isEqualTo(missed);
    assertThat(stored.subList(1, 21)).allMatch(event -> event.detail().contains("Zürich is down"));

    JobHistoryEvent pause =
        JobHistoryEvent.ofAction(Kind.PAUSED, stored.getLast().time().plusSeconds(1), "ben", "");
    histories.append(id, List.of(pause));

    List<JobHistoryEvent> continued = new ArrayList<>(stored);
    continued.remove(1);
    continued.add(pause);
    assertThat(histories.read(List.of(id)).get(id).events()).isEqualTo(continued);
  }

  @Test
  void kubernetes() throws Exception {
    try (LeaseApi api = new LeaseApi();
        LeaseObjects leases = open(api, StoredJobs.read("kubernetes.json"))) {
      checkJobs(leases.jobStore().orElseThrow(), "2026-12-30T01:43:40.105Z");
    }
  }

  @Test
  void kubernetesKeepsTheStoredMissOfAHistory() throws Exception {
    try (LeaseApi api = new LeaseApi();
        LeaseObjects leases = open(api, readHistory("kubernetes.json"))) {
      checkHistory(leases.jobStore().orElseThrow(), 14);
    }
  }

  private static LeaseObjects open(LeaseApi api, String list) throws IOException {
    for (JsonValue lease : JsonValue.parse(list).get("items").elements()) {
      HttpCalls.send("POST", api.address() + LeaseApi.LEASES, lease.toString());
    }
    return new LeaseObjects(
        new ConfigBuilder(Config.empty())
            .withMasterUrl(api.address())
            .withNamespace("shop")
            .build(),
        TTL);
  }

  private static void checkTables(DataSource database, String rareDue) throws Exception {
    AtomicLong nowNanos = new AtomicLong();
    try (RecordBackend backend = new RecordBackend(new LeaseTable(database, TTL), nowNanos::get)) {
      checkJobs(backend.jobStore().orElseThrow(), rareDue);

      // The session's ttl counts, and not the 125 s in the rows of its names.
      List<String> names = List.of("billing", "export", "accounts/7");
      Owner ben = new Owner("ben", "", "1");
      assertThat(backend.acquire(names, ben, SESSION_TTL)).isEmpty();
      nowNanos.set(SESSION_TTL.toNanos() - 1);
      assertThat(backend.acquire(names, ben, SESSION_TTL)).isEmpty();
      nowNanos.set(SESSION_TTL.toNanos());
      assertThat(backend.acquire(names, ben, SESSION_TTL))
          .hasSize(3)
          .allMatch(grant -> grant.token() > 101);
    }
    try (JdbcFences fences = JdbcFences.on(database);
        Connection connection = database.getConnection()) {
      connection.setAutoCommit(false);
      for (String row : List.of("billing", "job:" + StoredJobs.FENCED)) {
        assertThatThrownBy(() -> fences.raise(row, 100).commit(connection))
            .isInstanceOf(NotLeaderException.class);
        fences.raise(row, 101).commit(connection);
      }
    }
  }

  private static void checkJobs(JobStore store, String rareDue) throws LeaseException {
    for (Map.Entry<String, String> job : StoredJobs.SCHEDULES.entrySet()) {
      Found found = find(store, job.getKey());
      assertThat(found.record().schedule()).isEqualTo(job.getValue());
      assertThat(found.record().claim().replica()).isEqualTo("ada");
      assertThat(found.record().claim().token()).isGreaterThan(100);
      assertThat(found.record().paused()).isEqualTo(job.getKey().equals(StoredJobs.FAILING));
      assertThat(store.write(found.record(), found.version())).isPresent();
      assertThat(find(store, job.getKey()).record()).isEqualTo(found.record());
    }

    JobRecord rare = find(store, JOBS + "rare").record();
    assertThat(rare.claim().due()).isEqualTo(rareDue);
    assertThat(rare.nextDue()).isAfterOrEqualTo(rare.claim().due().plus(Duration.ofDays(7300)));
    assertThat(rare.result().outcome()).isEqualTo(Outcome.SUCCEEDED);
    assertThat(rare.lastSuccess()).isAfterOrEqualTo(rare.claim().started());
    assertThat(rare.run()).isNull();

    JobRecord failed = find(store, StoredJobs.FAILING).record();
    assertThat(failed.result().outcome()).isEqualTo(Outcome.FAILED);
    assertThat(failed.result().error())
        .isEqualTo("java.lang.IllegalStateException: the mail server in Zürich is down");
    assertThat(failed.claim().previousDue()).isEqualTo(failed.claim().due().minusSeconds(2));
    assertThat(failed.lastSuccess()).isNull();

    JobRecord crashed = find(store, JOBS + "archive").record();
    assertThat(crashed.run().ttl()).isBetween(SESSION_TTL, TTL);
    assertThat(crashed.claim().attempt()).isOne();
    assertThat(crashed.result()).isNull();
  }

  private static Found find(JobStore store, String id) throws LeaseException {
    JobStore.Entry entry = store.read(List.of(id)).get(id);
    assertThat(entry).as(id).isInstanceOf(Found.class);
    return (Found) entry;
  }
}
