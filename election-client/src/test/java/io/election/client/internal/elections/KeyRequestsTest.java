package io.election.client.internal.elections;

import static org.assertj.core.api.Assertions.assertThat;

import io.election.api.Fence;
import io.election.api.Leader;
import io.election.api.LockNames;
import io.election.api.NotLeaderException.Reason;
import io.election.api.internal.FenceStore;
import io.election.api.internal.KeyedNames;
import io.election.api.lease.Grant;
import io.election.api.lease.LeaseException;
import io.election.api.lease.Owner;
import io.election.api.named.Client;
import io.election.api.named.NamedRequest;
import io.election.api.named.NamedResponse;
import io.election.api.named.Operation;
import io.election.client.internal.elections.DemandedNames.Demanded;
import io.election.client.lease.LeaseRecord;
import io.election.client.lease.LeaseSession;
import io.election.client.lease.RecordBackend;
import io.election.client.lease.internal.KeyRecords;
import io.election.client.named.ClientSession;
import io.election.engine.loop.Container;
import io.election.fixtures.LogLines;
import io.election.tasks.internal.calls.CallDenial;
import io.election.tasks.internal.calls.DirectCall;
import io.election.tasks.internal.calls.GuardedCall;
import io.election.tasks.internal.work.ApplicationThreads;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Queue;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The requests and warnings of a client with keys, in virtual time. */
@Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class KeyRequestsTest {
  private static final Duration TTL = Duration.ofSeconds(5);
  private static final String KEY = LockNames.of("account", 1);
  private static final String FLOOR = "election-key-floor";

  private final Queue<Runnable> underWay = new ArrayDeque<>();
  private final List<String> requests = new ArrayList<>();
  private final Client client = new Client("ada", "");
  private long nowNanos;
  private KeyTable table = new KeyTable();
  private LeaseKeeper keeper = on(table);

  @AutoClose private final LogLines log = LogLines.open();

  @AutoClose
  private final ApplicationThreads threads =
      new ApplicationThreads("client", "ada", () -> nowNanos, TTL, Container.NONE);

  @KeyRecords.Quick
  private static final class QuickTable extends KeyTable {}

  @KeyRecords.Private
  private static final class PrivateTable extends KeyTable {}

  private LeaseKeeper on(KeyTable records) {
    table = records;
    records.listener = requests::add;
    return new BackendKeeper(
        new LeaseSession(new Owner("ada", "", "1"), TTL, 0.05, records.callPolicy()),
        client,
        TTL,
        () -> nowNanos,
        new RecordBackend(records, () -> nowNanos),
        underWay::add);
  }

  private CompletableFuture<GuardedCall> ask(String name) {
    return ask(name, null);
  }

  private CompletableFuture<GuardedCall> ask(String name, @Nullable Duration wait) {
    Demanded lock =
        keeper.demanded.open(
            name, () -> new LeasedElection(name, client, keeper, threads), Container.NONE);
    CompletableFuture<GuardedCall> answer =
        DirectCall.request(lock.lock, lock.election, "the call", wait, null).answer();
    pass(Duration.ZERO);
    return answer.whenComplete((call, failure) -> lock.close());
  }

  /** Returns the token. */
  private long call(String name) {
    GuardedCall call = Objects.requireNonNull(ask(name).getNow(null), "no answer at once");
    call.end();
    pass(Duration.ZERO);
    return call.token();
  }

  /** Answers each request at once. */
  private void pass(Duration time) {
    long untilNanos = nowNanos + time.toNanos();
    while (nowNanos <= untilNanos) {
      long dueNanos = keeper.turn();
      if (!underWay.isEmpty()) {
        underWay.remove().run();
      } else if (dueNanos <= untilNanos) {
        nowNanos = Math.max(nowNanos, dueNanos);
      } else {
        nowNanos = untilNanos;
        return;
      }
    }
  }

  private List<String> requests(String start) {
    return requests.stream().filter(request -> request.startsWith(start)).toList();
  }

  @Test
  void otherNamesCauseNoRequestForKeys() {
    call("billing");
    pass(TTL.multipliedBy(10));

    assertThat(requests)
        .containsExactly(
            "read [billing, election-token-floor]",
            "write billing",
            "read [billing]",
            "write billing");
  }

  @Test
  void sweepsOnlyItsOwnLocksAndEndsWhenIdle() {
    String foreign = LockNames.of("accounts", 1);
    table.write(new LeaseRecord(foreign, null, 7, TTL, ""), "");

    call(KEY);
    pass(TTL.multipliedBy(100));

    assertThat(table.rows).containsOnlyKeys(foreign, FLOOR);
    assertThat(requests("list")).hasSize(3).containsOnly("list election-key/account=");
    assertThat(call(KEY)).isEqualTo(2);
    assertThat(log.told()).isEmpty();
  }

  @Test
  void keysDoNotChangeTheTokensOfOtherNames() {
    assertThat(call("billing")).isEqualTo(1);
    table.write(new LeaseRecord(FLOOR, null, 1L << 40, Duration.ZERO, ""), "");

    // More names than a client remembers.
    for (int key = 0; key < 4_200; key++) {
      assertThat(call(LockNames.of("account", key))).isGreaterThan(1L << 40);
    }
    pass(TTL.multipliedBy(2));

    assertThat(call("billing")).isEqualTo(2);
    assertThat(call("reports")).isEqualTo(1);
    assertThat(table.rows).containsOnlyKeys("billing", "reports", FLOOR);
    assertThat(requests("delete")).hasSize(21).containsOnly("delete 200");
  }

  @Test
  void tokensOfKeysExceedTheSharedFloorToo() {
    table.write(new LeaseRecord("election-token-floor", null, 100, Duration.ZERO, ""), "");

    assertThat(call(KEY)).isEqualTo(101);
  }

  @Test
  void aCallIsNotRefusedByItsOwnGrantWhenASweepDelaysTheSecondWrite() {
    keeper =
        on(
            new KeyTable() {
              private int writes;

              @Override
              public boolean write(LeaseRecord record, String version) {
                int number = record.name().equals(KEY) ? ++writes : 0;
                if (number == 1) {
                  super.write(new LeaseRecord(FLOOR, null, 7, Duration.ZERO, ""), "");
                }
                // The sweep that has raised the floor now locks the row for a moment.
                return number != 2 && super.write(record, version);
              }
            });

    CompletableFuture<GuardedCall> answer = ask(KEY, Duration.ZERO);
    pass(Duration.ofSeconds(1));

    assertThat(Objects.requireNonNull(answer.getNow(null)).token()).isEqualTo(8);
  }

  @Test
  void aRefusedDeleteWarnsOnceAndIsTriedAgainWithoutAList() {
    table.deletes = false;
    for (int round = 0; round < 100; round++) {
      call(LockNames.of("account", round));
      call(LockNames.of("order", round));
      pass(TTL);
      assertThat(keeper.trouble()).isEmpty();
    }

    assertThat(log.told())
        .singleElement()
        .asString()
        .contains("WARNING", "are not deleted", "does not implement LeaseRecords.delete");
    assertThat(requests("list")).hasSize(4);
    pass(TTL.multipliedBy(100));
    requests.clear();
    pass(TTL.multipliedBy(100));
    assertThat(requests).as("while it is idle").isEmpty();

    table.deletes = true;
    call(KEY);
    call(LockNames.of("order", 1));
    pass(TTL.multipliedBy(2));
    assertThat(table.rows).containsOnlyKeys(FLOOR);
  }

  @Test
  void aBacklogIsReadInPartsAndCostsNoHolderItsFence() throws SQLException {
    leaveRecords(2 * KeyedNames.MOST_LISTED + 1);
    String last = LockNames.of("account", "z");
    Fences fences = new Fences();
    fences.rows.put(KEY, 1L);
    requests.clear();
    CompletableFuture<GuardedCall> answer = ask(last);
    assertThat(requests("delete")).hasSize(KeyedNames.MOST_LISTED / 200);

    Objects.requireNonNull(answer.getNow(null)).raise(fences, null);
    pass(TTL.dividedBy(2));
    assertThat(table.rows).containsOnlyKeys(last, FLOOR);
    pass(TTL);
    assertThat(fences.rows).containsOnlyKeys(last);
  }

  private void leaveRecords(int keys) {
    for (int key = 0; key < keys; key++) {
      table.write(new LeaseRecord(LockNames.of("account", key), null, 1, TTL, ""), "");
    }
  }

  private Fences fencedCall() throws SQLException {
    Fences fences = new Fences();
    GuardedCall call = Objects.requireNonNull(ask(KEY).getNow(null));
    call.raise(fences, null);
    call.end();
    return fences;
  }

  @Test
  void anIdleReplicaReadsNothingWhileTheDeletionOfABacklogIsRefused() throws SQLException {
    leaveRecords(25_000);
    table.deletes = false;
    Fences fences = fencedCall();
    pass(TTL.multipliedBy(2));
    requests.clear();
    fences.lists = 0;

    pass(TTL.multipliedBy(4));

    assertThat(requests("list")).isEmpty();
    assertThat(fences.lists).isZero();

    table.deletes = true;
    call(KEY);
    pass(TTL.multipliedBy(40));
    assertThat(table.rows).containsOnlyKeys(FLOOR);
    assertThat(fences.rows).isEmpty();
  }

  @Test
  void fenceRowsAreDeletedAlthoughAFewRecordsMustStay() throws SQLException {
    table.deletes = false;
    Fences fences = fencedCall();

    pass(TTL.multipliedBy(4));

    assertThat(fences.rows).isEmpty();
  }

  @Test
  void aBacklogIsDeletedAlthoughLongListsTimeOut() throws SQLException {
    keeper =
        on(
            new KeyTable() {
              @Override
              public Map<String, Stored> list(String prefix, int enough) {
                return slowly(super.list(prefix, enough));
              }
            });
    leaveRecords(25_000);
    Fences fences = fencedCall();
    table.rows.keySet().stream().filter(KeyedNames::isKey).forEach(key -> fences.rows.put(key, 1L));
    fences.isSlow = true;

    pass(TTL.multipliedBy(30));

    assertThat(table.rows).containsOnlyKeys(FLOOR);
    assertThat(fences.rows).isEmpty();
  }

  /** Takes a millisecond for each row, and gives up after two seconds. */
  private <T> Map<String, T> slowly(Map<String, T> rows) {
    nowNanos += Duration.ofMillis(Math.min(rows.size(), 2_000)).toNanos();
    if (rows.size() > 2_000) {
      throw new IllegalStateException("the list was cancelled");
    }
    return rows;
  }

  private final class Fences implements FenceStore {
    final Map<String, Long> rows = new HashMap<>();
    int lists;
    boolean isSlow;

    @Override
    public Optional<String> refusal() {
      return Optional.empty();
    }

    @Override
    public Fence raise(String name, long token, BooleanSupplier mayWait) {
      rows.put(name, token);
      return connection -> {};
    }

    @Override
    public void exclude(String name, long token) {}

    @Override
    public Map<String, Long> tokensOfKeys(String prefix, int most) {
      lists++;
      Map<String, Long> found = new HashMap<>();
      rows.keySet().stream().limit(most).forEach(key -> found.put(key, rows.get(key)));
      return isSlow ? slowly(found) : found;
    }

    @Override
    public void delete(Map<String, Long> seen) {
      seen.forEach(rows::remove);
    }

    @Override
    public void close() {}
  }

  @Test
  void listsThatKeepFailingWarnOnceAndEnd() {
    table.listener =
        request -> {
          requests.add(request);
          if (request.startsWith("list")) {
            throw new IllegalStateException("no list");
          }
        };

    call(KEY);
    pass(TTL.multipliedBy(1_000));

    assertThat(log.told()).singleElement().asString().contains("WARNING", "no list");
    assertThat(requests("list")).hasSize(6);
    assertThat(keeper.trouble()).isEmpty();
  }

  @Test
  void anApplicationThatElectsAloneNeverSweeps() {
    keeper = on(new PrivateTable());

    call(KEY);
    pass(TTL.multipliedBy(10));

    assertThat(requests("list")).isEmpty();
  }

  @Test
  void waitingLocksArePolledFasterAndOnlyOnOurTable() throws LeaseException {
    assertThat(pollsInOneSecond(new QuickTable(), "billing")).isEqualTo(25);
    assertThat(pollsInOneSecond(new KeyTable(), KEY)).isEqualTo(5);
  }

  @Test
  void aKeyIsPolledOftenAtFirstAndThenLikeAnyLock() throws LeaseException {
    assertThat(pollsInOneSecond(new QuickTable(), KEY)).isEqualTo(44);
    requests.clear();
    pass(Duration.ofSeconds(1));

    assertThat(requests("read [" + KEY + ", ")).hasSize(25);
  }

  @ParameterizedTest
  @CsvSource({"1, 4", "30, 4", "100, 13", "1000, 40"})
  void aKeyThatWasHeldBrieflyIsTakenSoon(long heldMillis, long delayMillis) throws LeaseException {
    KeyTable records = new QuickTable();
    keeper = on(records);
    RecordBackend bob = new RecordBackend(records, () -> nowNanos);
    List<Grant> held = bob.acquire(List.of(KEY), new Owner("bob", "", "2"), TTL);
    CompletableFuture<GuardedCall> answer = ask(KEY);
    pass(Duration.ofMillis(heldMillis));
    assertThat(answer).isNotDone();

    bob.release(held);
    pass(Duration.ofMillis(delayMillis));

    assertThat(answer.getNow(null)).isNotNull().matches(GuardedCall::leads);
  }

  @Test
  void anElectionIsNotPolledFaster() throws LeaseException {
    KeyTable records = new QuickTable();
    keeper = on(records);
    new RecordBackend(records, () -> nowNanos)
        .acquire(List.of("billing"), new Owner("bob", "", "2"), TTL);
    keeper.demanded.enter("billing", () -> new LeasedElection("billing", client, keeper, threads));
    pass(Duration.ZERO);
    requests.clear();
    pass(Duration.ofSeconds(1));

    assertThat(requests("read [billing, ")).hasSize(5);
  }

  @Test
  void aLockWithoutAKeyHasShortTurnsOnlyOnOurTable() {
    assertThat(on(new QuickTable()).handsOverQuickly("billing")).isTrue();
    assertThat(on(new KeyTable()).handsOverQuickly("billing")).isFalse();
  }

  private int pollsInOneSecond(KeyTable records, String name) throws LeaseException {
    keeper = on(records);
    new RecordBackend(records, () -> nowNanos)
        .acquire(List.of(name), new Owner("bob", "", "2"), TTL);
    assertThat(ask(name)).isNotDone();
    requests.clear();
    pass(Duration.ofSeconds(1));
    return requests("read [" + name + ", ").size();
  }

  private LeaseKeeper on(SessionKeeper.Line line) {
    return new SessionKeeper(
        new ClientSession(UUID.randomUUID(), client, TTL.toMillis()),
        client,
        TTL.toNanos(),
        TTL,
        () -> nowNanos,
        line,
        underWay::add);
  }

  @Test
  void clusterAtItsLimitRefusesAtOnceUnlessTheCallStatesAWait() {
    keeper = on(new FullLine());

    CompletableFuture<GuardedCall> usual = ask(KEY);
    CompletableFuture<GuardedCall> patient = ask(LockNames.of("account", 2), TTL);
    pass(TTL.dividedBy(5));

    assertThat(usual).isCompleted();
    CallDenial denial = CallDenial.of(usual.join()).orElseThrow();
    assertThat(denial.reason()).isEqualTo(Reason.OUTAGE);
    assertThat(denial.toString()).contains("the limit of a cluster");
    assertThat(patient).isNotDone();
    pass(TTL);
    assertThat(patient).isCompleted();
  }

  @Test
  void ownGrantWhoseAnswerStallsIsNoRival() {
    Demanded lock =
        keeper.demanded.open(
            KEY, () -> new LeasedElection(KEY, client, keeper, threads), Container.NONE);
    CompletableFuture<GuardedCall> call =
        DirectCall.request(lock.lock, lock.election, "the call", null, null).answer();
    keeper.turn();
    // The request is never answered, while look-ups show its grant.
    underWay.clear();
    table.write(new LeaseRecord(KEY, new Owner("ada", "", "1"), 1, TTL.multipliedBy(9), ""), "");
    pass(TTL.dividedBy(10));
    assertThat(lock.holder()).isPresent();
    // Then the whole process stalls.
    nowNanos += TTL.multipliedBy(3).toNanos();
    keeper.turn();

    assertThat(call).isCompleted();
    assertThat(CallDenial.of(call.join()).orElseThrow().reason()).isEqualTo(Reason.OUTAGE);
  }

  @Test
  void aLoginThatIsLimitedToNamesIsToldOnceWhatToAllow() {
    keeper = on(new ForbiddingLine());

    List<CompletableFuture<GuardedCall>> calls = List.of(ask(KEY), ask(LockNames.of("account", 2)));
    pass(TTL.multipliedBy(4));

    String remedy = "only billing; add election-key/account=* to its names";
    assertThat(calls)
        .allSatisfy(
            call -> assertThat(CallDenial.of(call.getNow(null)).toString()).contains(remedy));
    assertThat(log.told())
        .filteredOn(line -> line.startsWith("WARNING"))
        .singleElement()
        .asString()
        .contains(remedy);
  }

  private final class FullLine extends ForbiddingLine {
    @Override
    public NamedResponse ask(NamedRequest request) {
      try {
        return super.ask(request);
      } catch (ForbiddenNameException wish) {
        return new NamedResponse.Refused(
            NamedResponse.Reason.LIMIT, "the limit of a cluster", 0, 0);
      }
    }
  }

  private class ForbiddingLine implements SessionKeeper.Line {
    @Override
    public NamedResponse ask(NamedRequest request) throws ForbiddenNameException {
      List<? extends Operation> operations =
          request instanceof NamedRequest.Attach attach
              ? attach.claims()
              : ((NamedRequest.KeepAlive) request).operations();
      for (Operation operation : operations) {
        if (operation instanceof Operation.Want want) {
          throw new ForbiddenNameException(want.wish().name(), "only billing");
        }
      }
      // An idle keep-alive is answered late.
      nowNanos += TTL.toNanos() / 50;
      return request instanceof NamedRequest.Attach
          ? new NamedResponse.Attached(1, TTL.toMillis(), 0)
          : new NamedResponse.KeptAlive(1, 1, List.of());
    }

    @Override
    public Optional<Leader> leaderOf(String name) {
      return Optional.empty();
    }
  }
}
