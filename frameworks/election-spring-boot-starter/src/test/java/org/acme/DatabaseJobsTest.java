package org.acme;

import static org.acme.Contexts.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.election.api.Election;
import io.election.api.LeaderChanged;
import io.election.api.LeaderOnly.OnFollower;
import io.election.api.lease.ApplicationResources;
import io.election.api.lease.LeaseBackend;
import io.election.api.lease.LeaseBackendFactory;
import io.election.client.lease.RecordBackend;
import io.election.contracts.lease.RecordsInMemory;
import io.election.framework.ApplicationElections;
import io.election.framework.ElectionRuntime;
import io.election.framework.calls.LeaderOnlyRules;
import io.election.framework.calls.internal.GuardDeclaration;
import io.election.framework.internal.ApplicationBeans;
import io.election.framework.jobs.JobDeclaration;
import io.election.framework.jobs.JobGuards;
import io.election.member.keys.KeySource;
import io.election.member.keys.Settings;
import io.election.tasks.internal.JobTimer;
import io.election.tasks.internal.ScheduledJob;
import io.election.tasks.internal.calls.GuardedCall;
import io.election.tasks.schedule.JobSchedule;
import io.election.tasks.schedule.JobSpec;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CountDownLatch;
import java.util.function.LongSupplier;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;

/** The database keeps the job records while another engine elects. */
@Timeout(120)
class DatabaseJobsTest {

  private static final String STORE = "election.schedule.store";
  private static final Map<String, String> OWN_ENGINE = Map.of("election.engine", "own");

  private final DataSource database =
      new DriverManagerDataSource("jdbc:h2:mem:" + UUID.randomUUID() + ";DB_CLOSE_DELAY=-1");
  private final RecordsInMemory leases = new RecordsInMemory();
  private final List<Replica> replicas = new ArrayList<>();

  private final class Beans implements ApplicationResources, ApplicationBeans, LeaseBackendFactory {
    @Override
    public <T> Stream<T> all(Class<T> type) {
      return Stream.of(this, database).filter(type::isInstance).map(type::cast);
    }

    @Override
    public <T> Optional<T> find(Class<T> type, Optional<String> name) {
      return all(type).findAny();
    }

    @Override
    public String name() {
      return "own";
    }

    @Override
    public LeaseBackend open(LongSupplier clock, Duration ttl) {
      return new RecordBackend(leases, clock);
    }
  }

  private final class Replica implements JobTimer {
    final ApplicationElections application;
    final Election election;
    final JobGuards guards;
    final ScheduledJob job;

    Replica(String store, String name, Map<String, String> mode) {
      Map<String, String> all = new HashMap<>(mode);
      all.putAll(Map.of(STORE, store, "election.schedule.max-clock-skew", "0s"));
      KeySource keys = KeySource.of(all);
      application =
          new ApplicationElections(
              () -> ElectionRuntime.builder(keys, "shop").resources(new Beans()));
      application.start();
      ElectionRuntime runtime = application.runtime();
      election = name.isEmpty() ? runtime.election() : runtime.elections().election(name);
      guards = application.jobs(Settings.of(keys), () -> (method, count) -> {});
      JobSpec declared =
          JobDeclaration.of(
              "job", name, "", new JobSchedule.Stated("test"), null, key -> Optional.empty());
      job = guards.job(declared.withTimer(false, false), () -> election, this);
      guards.start();
      replicas.add(this);
    }

    @Override
    public Instant nextFiring() {
      return Instant.now().plusSeconds(3600);
    }

    @Override
    public void demandFiring() {}

    boolean runs(Instant due) throws Exception {
      await("it leads", election::isLeader);
      var method =
          application.guard(
              new GuardDeclaration(
                  Runnable.class,
                  Runnable.class.getMethod("run"),
                  "",
                  OnFollower.SKIP,
                  false,
                  null,
                  false,
                  null,
                  null,
                  new LeaderOnlyRules()),
              () -> election,
              () -> (resources, database) -> Optional.empty());
      Optional<GuardedCall> call = job.fire(due, null).flatMap(firing -> firing.awaitClaim("job"));
      return call.isPresent() && method.call(call.get(), () -> "ran") != null;
    }

    void stop() {
      application.stop();
      guards.close();
    }
  }

  @AfterEach
  void stop() {
    replicas.forEach(Replica::stop);
  }

  private List<String> column(String query) {
    return new JdbcTemplate(database).queryForList(query, String.class);
  }

  @ParameterizedTest
  @CsvSource({"jdbc, true", "none, false"})
  void firingInThePredecessorsTimeRunsOnlyIfThatKeptRecords(String store, boolean runs)
      throws Exception {
    Replica first = new Replica(store, "billing", OWN_ENGINE);
    await("the first leads", first.election::isLeader);
    // With a store, the mark is written before this returns.
    first.runs(Instant.now());
    Replica second = new Replica("jdbc", "billing", OWN_ENGINE);
    // Only the marks ask for the leader of a named election.
    CountDownLatch seen = new CountDownLatch(1);
    second.election.subscribe(
        event -> {
          if (event instanceof LeaderChanged changed && changed.leader().isPresent()) {
            seen.countDown();
          }
        });
    seen.await();
    Instant due = Instant.now();
    first.stop();
    assertThat(second.runs(due)).isEqualTo(runs);
    assertThat(second.runs(due)).isFalse();
    assertThat(second.runs(Instant.now().plusMillis(100))).isTrue();
  }

  @Test
  void memberKeepsRecordsAcrossARestartAndNeedsNoLeaseTable(@TempDir Path data) throws Exception {
    String address;
    try (ServerSocket free = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      address = "127.0.0.1:" + free.getLocalPort();
    }
    Replica member =
        new Replica(
            "jdbc",
            "",
            Map.of(
                "node.id",
                "1",
                "election.members.1",
                address,
                "election.data-dir",
                data.toString()));
    Instant due = Instant.now();
    assertThat(member.runs(due)).isTrue();
    member.application.stop();
    assertThat(column("SELECT outcome FROM election_job WHERE run_id IS NULL"))
        .contains("SUCCEEDED");
    member.application.start();
    assertThat(member.runs(due)).isFalse();
    assertThat(member.runs(Instant.now())).isTrue();
    member.stop();
    assertThat(column("SELECT name FROM election_job"))
        .hasSize(2)
        .contains("leading member of shop");
    assertThat(
            column(
                "SELECT table_name FROM information_schema.tables WHERE table_schema = 'PUBLIC'"))
        .containsExactlyInAnyOrder("ELECTION_JOB", "ELECTION_JOB_HISTORY");
  }

  @Test
  void clientRunsOnceWhileItsClusterIsSilent() throws Exception {
    try (ServerSocket silent = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      Replica client =
          new Replica(
              "jdbc",
              "",
              Map.of(
                  "election.client.urls",
                  "http://127.0.0.1:" + silent.getLocalPort(),
                  "election.client.ttl",
                  "1m"));
      var elections = client.application.runtime().elections();
      Instant due = Instant.now();
      assertThat(elections.runOnce("report", due, () -> {})).isTrue();
      assertThat(elections.runOnce("report", due, () -> {})).isFalse();
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"raft", "own"})
  void wrongValueAndMissingDataSourceAreRefused(String engine) {
    Map.of("sql", "write auto, jdbc or none", "jdbc", STORE + "=jdbc needs a DataSource")
        .forEach(
            (store, words) -> {
              KeySource keys = KeySource.of(Map.of("election.engine", engine, STORE, store));
              assertThatThrownBy(() -> ElectionRuntime.builder(keys, "shop").build().start())
                  .hasMessageContaining(words);
            });
  }
}
