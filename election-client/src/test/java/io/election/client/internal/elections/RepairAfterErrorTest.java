package io.election.client.internal.elections;

import static org.assertj.core.api.Assertions.assertThat;

import io.election.api.Leader;
import io.election.api.LeadershipAcquired;
import io.election.api.LeadershipLost;
import io.election.api.lease.LeaseException;
import io.election.api.lease.Owner;
import io.election.api.named.Client;
import io.election.api.named.NamedRequest;
import io.election.api.named.NamedResponse;
import io.election.api.named.Operation;
import io.election.client.lease.LeaseRecord;
import io.election.client.lease.LeaseRecords;
import io.election.client.lease.LeaseRecords.Stored;
import io.election.client.lease.LeaseSession;
import io.election.client.lease.RecordBackend;
import io.election.client.named.ClientSession;
import io.election.engine.loop.Container;
import io.election.fixtures.nodes.ScriptedLeader;
import io.election.tasks.internal.work.ApplicationThreads;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** An error ends a step of the keeper halfway, at each reading of the clock in turn (rule S5). */
@Timeout(120)
class RepairAfterErrorTest {

  private static final Duration TTL = Duration.ofMillis(ScriptedLeader.LEASE_MILLIS);
  private static final Client CLIENT = new Client("ada", "");

  private final Thread test = Thread.currentThread();
  private final AtomicLong now = new AtomicLong();
  private final Deque<Runnable> network = new ArrayDeque<>();
  private int readingsUntilError;
  private boolean isDriverBroken;

  private long clock() {
    if (test.equals(Thread.currentThread()) && --readingsUntilError == 0) {
      throw new OutOfMemoryError("thrown by a test");
    }
    return now.get();
  }

  private final class Records implements LeaseRecords {
    private final Map<String, Stored> rows = new HashMap<>();
    private int versions;

    @Override
    public Map<String, Stored> read(Collection<String> names) throws LeaseException {
      requireDriver();
      return names.stream()
          .filter(rows::containsKey)
          .collect(Collectors.toMap(name -> name, rows::get));
    }

    @Override
    public boolean write(LeaseRecord record, String version) throws LeaseException {
      requireDriver();
      rows.put(record.name(), new Stored(record, String.valueOf(++versions)));
      return true;
    }

    private void requireDriver() throws LeaseException {
      if (isDriverBroken) {
        throw new LeaseException("the driver's thread has ended", null);
      }
    }

    @Override
    public String description() {
      return "records of one client";
    }

    @Override
    public void close() {}
  }

  private static final class GrantingLine implements SessionKeeper.Line {
    private final ScriptedLeader leader = new ScriptedLeader(false);

    @Override
    public NamedResponse ask(NamedRequest request) {
      NamedResponse response = leader.ask(request);
      if (request instanceof NamedRequest.KeepAlive keepAlive) {
        for (Operation operation : keepAlive.operations()) {
          if (operation instanceof Operation.Want want) {
            leader.grants(want.wish().name());
          }
        }
      }
      return response;
    }

    @Override
    public Optional<Leader> leaderOf(String name) {
      return Optional.empty();
    }
  }

  private BackendKeeper onBackend() {
    return new BackendKeeper(
        new LeaseSession(new Owner("ada", "", "1"), TTL, 0.05),
        CLIENT,
        TTL,
        this::clock,
        new RecordBackend(new Records(), this::clock),
        network::add);
  }

  private SessionKeeper onCluster() {
    return new SessionKeeper(
        new ClientSession(UUID.randomUUID(), CLIENT, TTL.toMillis()),
        CLIENT,
        TTL.toNanos(),
        TTL,
        this::clock,
        new GrantingLine(),
        network::add);
  }

  @Test
  void clientOfABackendLeadsAndTellsItsListeners() {
    leadsAfterEachError(this::onBackend);
  }

  @Test
  void clientOfAClusterLeadsAndTellsItsListeners() {
    leadsAfterEachError(this::onCluster);
  }

  private void leadsAfterEachError(Supplier<LeaseKeeper> keepers) {
    for (int reading = 1; reading <= 60; reading++) {
      network.clear();
      LeaseKeeper keeper = keepers.get();
      try (ApplicationThreads threads = threads()) {
        List<LeasedElection> elections =
            List.of(enter(keeper, "billing", threads), enter(keeper, "reports", threads));
        readingsUntilError = reading;
        run(keeper, 4);

        assertThat(readingsUntilError).isNegative();
        for (LeasedElection election : elections) {
          assertThat(election.isLeader())
              .as("leads after an error at reading %d", reading)
              .isTrue();
          assertThat(election.history())
              .as("events after an error at reading %d", reading)
              .filteredOn(
                  event -> event instanceof LeadershipAcquired || event instanceof LeadershipLost)
              .last()
              .isInstanceOfSatisfying(
                  LeadershipAcquired.class,
                  event ->
                      assertThat(event.leadership().term()).isEqualTo(election.glance().term()));
        }
      }
    }
  }

  @Test
  void clientIsUnhealthyUntilItsServerAnswersAfterAnError() {
    BackendKeeper keeper = onBackend();
    try (ApplicationThreads threads = threads()) {
      LeasedElection billing = enter(keeper, "billing", threads);
      run(keeper, 1);
      isDriverBroken = true;
      readingsUntilError = 1;
      run(keeper, 2);
      assertThat(billing.isLeader()).isFalse();
      assertThat(keeper.hasPermanentFault()).isTrue();

      isDriverBroken = false;
      run(keeper, 3);
      assertThat(billing.isLeader()).isTrue();
      isDriverBroken = true;
      run(keeper, 2);
      assertThat(keeper.hasPermanentFault()).as("in an ordinary outage").isFalse();
    }
  }

  private ApplicationThreads threads() {
    return new ApplicationThreads(
        "test", "client ada", now::get, Duration.ofDays(1), Container.NONE);
  }

  private static LeasedElection enter(LeaseKeeper keeper, String name, ApplicationThreads threads) {
    return keeper.enter(name, () -> new LeasedElection(name, CLIENT, keeper, threads));
  }

  private void run(LeaseKeeper keeper, int ttls) {
    for (int step = 0; step < 20 * ttls; step++) {
      try {
        keeper.turn();
      } catch (OutOfMemoryError survived) {
        // The keeper's thread takes its next turn.
      }
      while (!network.isEmpty()) {
        network.remove().run();
      }
      now.addAndGet(TTL.toNanos() / 20);
    }
  }
}
