package io.election.contracts.lease;

import static org.assertj.core.api.Assertions.assertThat;

import io.election.api.LockNames;
import io.election.api.lease.CallPolicy;
import io.election.api.lease.LeaseException;
import io.election.api.lease.Owner;
import io.election.client.lease.LeaseRecord;
import io.election.client.lease.LeaseRecords;
import io.election.client.lease.LeaseSession;
import io.election.client.lease.LeaseSession.Answer;
import io.election.client.lease.LeaseSession.Call;
import io.election.client.lease.LeaseSession.Change;
import io.election.client.lease.RecordBackend;
import java.time.Duration;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** One client with many names on a server with a round-trip time, in virtual time (G6 to G8). */
class ManyLeasesTest {

  private static final long SECOND = 1_000_000_000;
  private static final Duration TTL = Duration.ofSeconds(5);
  private static final CallPolicy IN_BATCHES = new CallPolicy(2000, 1, Duration.ofMillis(200));
  private static final CallPolicy ONE_BY_ONE = new CallPolicy(1, 32, Duration.ofSeconds(1));

  private final World world = new World(World.VIRTUAL, () -> {});
  private final Server server = new Server();
  private final RecordBackend backend = new RecordBackend(server, world::nowNanos);
  private final Set<String> lost = new HashSet<>();
  private LeaseSession session;
  private List<String> names;
  private long roundTripNanos;
  private long turns;
  private int callsUnderWay;
  private int mostCallsUnderWay;

  /** Counts its requests, and refuses some names. */
  private static final class Server implements LeaseRecords {
    private final RecordsInMemory records = new RecordsInMemory();
    private Predicate<String> isLocked = name -> false;
    private int requests;

    @Override
    public Map<String, Stored> read(Collection<String> wanted) {
      requests++;
      return records.read(wanted);
    }

    @Override
    public boolean write(LeaseRecord record, String version) throws LeaseException {
      if (isLocked.test(record.name())) {
        throw new LeaseException("it is locked", null);
      }
      return records.write(record, version);
    }

    @Override
    public WriteResults writeAll(List<Stored> writes) throws LeaseException {
      requests++;
      return LeaseRecords.super.writeAll(writes);
    }

    @Override
    public String description() {
      return "memory";
    }

    @Override
    public void close() {}
  }

  private void want(int count, CallPolicy policy, int roundTripMillis) {
    roundTripNanos = roundTripMillis * 1_000_000L;
    session = new LeaseSession(new Owner("ada", "", "1"), TTL, 0.05, policy);
    names = IntStream.range(0, count).mapToObj(number -> "shards/" + number).toList();
    names.forEach(session::want);
    turn();
  }

  private void turn() {
    session.next(world.nowNanos()).forEach(this::make);
    for (Change change : session.takeChanges()) {
      if (change instanceof Change.Lost loss) {
        lost.add(loss.grant().name());
      }
    }
    long turn = ++turns;
    long wakeUp = session.wakeUpAtNanos();
    if (wakeUp < Long.MAX_VALUE) {
      world.after(
          Math.max(1, wakeUp - world.nowNanos()),
          () -> {
            if (turn == turns) {
              turn();
            }
          });
    }
  }

  /** The call takes one round trip for each of its requests. */
  private void make(Call call) {
    mostCallsUnderWay = Math.max(mostCallsUnderWay, ++callsUnderWay);
    int before = server.requests;
    Answer answer = outcome(call);
    world.after(
        (server.requests - before) * roundTripNanos,
        () -> {
          callsUnderWay--;
          answer.tell(world.nowNanos());
          turn();
        });
  }

  private Answer outcome(Call call) {
    try {
      return call.make(backend);
    } catch (LeaseException failure) {
      return now -> call.failed(now, failure.getMessage());
    }
  }

  private long led() {
    return names.stream().filter(name -> session.grant(name, world.nowNanos()) != null).count();
  }

  private int requestsIn(int seconds) {
    int before = server.requests;
    world.pass(seconds * SECOND);
    return server.requests - before;
  }

  @Test
  void requestsGrowWithBatchesAndNotWithNames() {
    want(5_000, IN_BATCHES, 10);
    world.pass(SECOND / 2);
    assertThat(led()).isEqualTo(5_000);

    assertThat(requestsIn(10)).as("three batches, each read and written").isEqualTo(60);
    assertThat(lost).isEmpty();
  }

  @Test
  void electionIsKeptBesideMoreKeysThanTheServerCanRenew() {
    want(1, new CallPolicy(100, 1, Duration.ofMillis(200)), 1);
    IntStream.range(0, 2_000).forEach(key -> session.want(LockNames.of("account", key)));
    world.pass(2 * SECOND);

    roundTripNanos = SECOND / 4;
    world.pass(30 * SECOND);

    assertThat(lost).isNotEmpty().doesNotContainAnyElementsOf(names);
  }

  @Test
  void namesThatNeedACallEachAreRenewedInParallel() {
    want(200, ONE_BY_ONE, 40);
    world.pass(30 * SECOND);

    assertThat(led()).isEqualTo(200);
    assertThat(lost).isEmpty();
    assertThat(mostCallsUnderWay).isLessThanOrEqualTo(32 + 8);
    assertThat(session.trouble(world.nowNanos())).isEmpty();
  }

  @Test
  void namesBeyondTheCapacityAreReportedAndCostTheOthersNothing() {
    want(3_000, ONE_BY_ONE, 40);
    world.pass(90 * SECOND);

    assertThat(lost).isEmpty();
    assertThat(led()).as("32 calls renew 400 names a second").isBetween(400L, 800L);
    assertThat(session.trouble(world.nowNanos()).orElseThrow())
        .startsWith("the server cannot renew more than about");

    names.subList(300, 3_000).forEach(name -> session.leave(name, world.nowNanos()));
    world.pass(10 * SECOND);
    assertThat(led()).isEqualTo(300);
    assertThat(session.trouble(world.nowNanos())).isEmpty();
  }

  @Test
  void lockedNameFailsAloneInItsBatch() {
    want(100, IN_BATCHES, 10);
    world.pass(SECOND);
    server.isLocked = "shards/7"::equals;
    world.pass(3 * SECOND);
    assertThat(backend.trouble()).contains("election shards/7: it is locked");

    world.pass(30 * SECOND);
    assertThat(lost).containsExactly("shards/7");
    assertThat(session.trouble(world.nowNanos()).or(backend::trouble).orElseThrow())
        .contains("it is locked");

    server.isLocked = name -> false;
    world.pass(6 * SECOND);
    assertThat(led()).isEqualTo(100);
    assertThat(session.trouble(world.nowNanos()).or(backend::trouble)).isEmpty();
  }

  @Test
  void recordWithAnEndlessTtlStopsNoOtherName() {
    Duration endless = Duration.ofMillis(Long.MAX_VALUE);
    server.records.write(
        new LeaseRecord("shards/0", new Owner("maintenance", "", ""), 1, endless, ""),
        LeaseRecords.NO_VERSION);
    want(3, IN_BATCHES, 10);
    world.pass(10 * SECOND);

    assertThat(session.grant("shards/0", world.nowNanos())).isNull();
    assertThat(led()).isEqualTo(2);
  }

  @Test
  void lockedNameSlowsDownNoOtherCandidacy() {
    server.isLocked = "shards/0"::equals;
    want(3, ONE_BY_ONE, 10);
    world.pass(30 * SECOND + 1);
    session.want("late");
    turn();
    world.pass(SECOND / 10);

    assertThat(session.grant("late", world.nowNanos())).isNotNull();
    assertThat(session.trouble(world.nowNanos())).contains("election shards/0: it is locked");
  }

  @Test
  void failedReleaseIsRepeatedAndKeepsNoLaterOneWaiting() {
    want(2, IN_BATCHES, 10);
    world.pass(SECOND);
    server.isLocked = "shards/0"::equals;
    for (String name : names) {
      session.leave(name, world.nowNanos());
      turn();
      world.pass(SECOND / 2);
    }
    assertThat(holders()).containsExactly("shards/0");
    assertThat(session.hasReleasedAll()).isFalse();

    server.isLocked = name -> false;
    world.pass(2 * SECOND);
    assertThat(holders()).isEmpty();
    assertThat(session.hasReleasedAll()).isTrue();
  }

  @Test
  void grantThatRanOutIsReleasedWhenItsNameIsLeft() {
    want(1, IN_BATCHES, 10);
    world.pass(SECOND);
    server.isLocked = name -> true;
    world.pass(6 * SECOND);
    session.leave("shards/0", world.nowNanos());
    server.isLocked = name -> false;
    turn();
    world.pass(SECOND);

    assertThat(holders()).isEmpty();
  }

  private List<String> holders() {
    return server.records.read(names).values().stream()
        .map(LeaseRecords.Stored::record)
        .filter(record -> record.holder() != null)
        .map(LeaseRecord::name)
        .toList();
  }

  @Test
  void waitingClientPollsAtTheIntervalOfThePolicy() throws LeaseException {
    new RecordBackend(server, world::nowNanos)
        .acquire(List.of("shards/0"), new Owner("bob", "", "2"), Duration.ofHours(1));
    want(1, IN_BATCHES, 1);
    assertThat(requestsIn(10)).isEqualTo(50);

    session.want("own");
    turn();
    world.pass(2 * SECOND);
    assertThat(requestsIn(10)).as("half the polls, and ten renewals").isEqualTo(25 + 20);
  }

  @Test
  void callThatIsOverdueIsTrouble() {
    want(1, IN_BATCHES, 60_000);
    world.pass(TTL.toNanos() / 2 - 1);
    assertThat(session.trouble(world.nowNanos())).isEmpty();
    assertThat(session.wakeUpAtNanos()).isEqualTo(TTL.toNanos() / 2);

    world.pass(1);
    assertThat(session.trouble(world.nowNanos()))
        .contains("the server has not answered a call for 2500 ms or more");
  }
}
