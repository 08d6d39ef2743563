package io.election.jdbc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.election.api.Election;
import io.election.api.Fence;
import io.election.api.LeaderCall;
import io.election.api.Leadership;
import io.election.api.LockNames;
import io.election.api.NotLeaderException;
import io.election.api.NotLeaderException.Reason;
import io.election.client.LeasedElections;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.stream.IntStream;
import javax.sql.DataSource;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A set costs about as many round trips as one key, and a crowd of sets waits (rule Y8). */
class PostgreSqlSetsTest extends DatabaseTestBase {

  /** The application's own statement and its commit. */
  private static final int TRIPS_OF_WORK = 2;

  /** A sweep adds statements, and a client that is awake may send the first keys alone. */
  private static final int MOST_TRIALS = 20;

  private Spy spy;
  private JdbcFences fences;

  @BeforeEach
  void open() throws Exception {
    spy = new Spy(pool(Pool.HIKARI, Servers.newPostgreSqlDatabase(""), 10, true));
    fences = closedLater(JdbcFences.on(spy.source()));
  }

  private static String set(int number, int keys) {
    return LockNames.each(
        "account", IntStream.range(number * keys, (number + 1) * keys).boxed().toList());
  }

  private boolean commit(DataSource database) throws SQLException {
    Fence fence = fences.raise(LeaderCall.current());
    try (Connection connection = database.getConnection()) {
      connection.setAutoCommit(false);
      fence.commit(connection);
    }
    return true;
  }

  @ParameterizedTest
  @CsvSource({"2, 8", "1000, 12"})
  void fencedSetCostsFewRoundTrips(int keys, int most) throws Exception {
    LeasedElections elections =
        closedLater(JdbcElections.on(spy.source()).ttl(Duration.ofMinutes(5)).open());
    int fewest = Integer.MAX_VALUE;

    for (int trial = 0; trial < MOST_TRIALS && fewest > most; trial++) {
      int before = spy.statements();
      assertThat(elections.callExclusively(set(trial, keys), () -> commit(spy.source()))).isTrue();
      fewest = Math.min(fewest, spy.statements() - before + TRIPS_OF_WORK);
    }

    assertThat(fewest).isLessThanOrEqualTo(most);
  }

  /** The last key stays busy, so a set that went on would be refused for that key. */
  @Test
  void setThatHasLostAKeyAsksForNoFurtherOne() throws Exception {
    LeasedElections rival = closedLater(JdbcElections.on(spy.source()).ttl(PATIENT).open());
    LeasedElections elections = closedLater(JdbcElections.on(spy.source()).open());
    FutureTask<Boolean> call =
        new FutureTask<>(
            () -> elections.callExclusively(set(0, 3), Duration.ofSeconds(20), () -> true));

    rival.callExclusively(
        LockNames.of("account", 2),
        () -> {
          rival.runExclusively(
              LockNames.of("account", 1),
              () -> {
                Thread.startVirtualThread(call);
                takeAway(LockNames.of("account", 0));
              });
          return assertThatThrownBy(call::get)
              .cause()
              .isInstanceOfSatisfying(
                  NotLeaderException.class,
                  refusal -> assertThat(refusal.reason()).isEqualTo(Reason.LEASE_LOST));
        });
  }

  /** Waits until the key is held, and then until its holder knows that it has lost it. */
  private void takeAway(String key) {
    String update =
        "UPDATE election_lease SET holder = 'other', instance = 'other', token = token + 1,"
            + " beat = beat + 1 WHERE holder <> '' AND name = '"
            + key
            + "' RETURNING name";
    eventually(
        () -> {
          try (Connection connection = spy.source().getConnection()) {
            return !column(connection, update).isEmpty();
          }
        });
    eventually(() -> logged().stream().anyMatch(line -> line.contains("but its lease with token")));
  }

  @ParameterizedTest
  @CsvSource({"20000, 2", "30, 1000"})
  @Tag("long")
  @Timeout(600)
  void crowdRunsAndTheElectionIsKept(int callers, int keys) throws Exception {
    LeasedElections elections = closedLater(JdbcElections.on(spy.source()).open());
    Election election = elections.election("billing");
    Leadership before = election.awaitLeadership(Duration.ofMinutes(1)).orElseThrow();
    List<Callable<Boolean>> calls =
        IntStream.range(0, callers)
            .<Callable<Boolean>>mapToObj(
                caller -> () -> elections.runExclusively(set(caller, keys), () -> {}))
            .toList();

    try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
      for (Future<Boolean> call : threads.invokeAll(calls)) {
        assertThat(call.get()).isTrue();
      }
    }

    assertThat(election.leadership().map(Leadership::term)).contains(before.term());
  }
}
