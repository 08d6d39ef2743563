package io.election.client.internal.elections;

import static org.assertj.core.api.Assertions.assertThat;

import io.election.api.Election;
import io.election.api.Leader;
import io.election.api.LeaderChanged;
import io.election.api.Registration;
import io.election.api.internal.StoredTexts;
import io.election.api.lease.LeaseBackend;
import io.election.api.lease.LeaseException;
import io.election.api.lease.Owner;
import io.election.api.named.Client;
import io.election.client.lease.LeaseRecord;
import io.election.client.lease.LeaseRecords;
import io.election.client.lease.LeaseSession;
import io.election.client.lease.RecordBackend;
import io.election.contracts.lease.RecordsInMemory;
import io.election.engine.loop.Container;
import io.election.fixtures.Awaiting;
import io.election.fixtures.LogLines;
import io.election.tasks.internal.work.ApplicationThreads;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * The bounds and the costs of rules K18 to K20 and G18, in virtual time. Like Kubernetes, the
 * server gives no hints, and answers a look-up with one name.
 */
class FollowedNamesTest {
  private static final Duration STEP = Duration.ofMillis(10);
  private static final String NAME = "billing";

  private final RecordsInMemory server = new RecordsInMemory();
  private final List<Replica> replicas = new ArrayList<>();
  private final ApplicationThreads threads =
      new ApplicationThreads("test", "test", () -> 0, Duration.ofMinutes(1), Container.NONE);
  private Duration ttl = Duration.ofSeconds(5);
  private long nowNanos;

  private final class Replica implements LeaseRecords {
    final Client client;
    final RecordBackend backend = new RecordBackend(this, () -> nowNanos);
    final BackendKeeper keeper;
    int reads;
    boolean readsInOneRequest;
    boolean failsReads;
    boolean losesAnswers;
    long wakeUpNanos;

    Replica(String name) {
      this(name, UnaryOperator.identity());
    }

    Replica(String name, UnaryOperator<LeaseBackend> wrap) {
      client = new Client(name, "");
      LeaseSession session = new LeaseSession(new Owner(name, "", "" + replicas.size()), ttl, 0.05);
      keeper =
          new BackendKeeper(
              session, client, ttl, () -> nowNanos, wrap.apply(backend), Runnable::run);
      replicas.add(this);
    }

    LeasedElection enter(String name) {
      return keeper.enter(name, () -> new LeasedElection(name, client, keeper, threads));
    }

    LeasedElection show(String name) {
      return keeper.watch(name, () -> new LeasedElection(name, client, keeper, threads));
    }

    LeasedElection watch(String name) {
      LeasedElection election = show(name);
      election.leader();
      return election;
    }

    Election openWatch(String name) {
      return keeper.watches.open(name, () -> new LeasedElection(name, client, keeper, threads));
    }

    @Override
    public boolean readsInOneRequest() {
      return readsInOneRequest;
    }

    @Override
    public Map<String, Stored> read(Collection<String> names) throws LeaseException {
      reads++;
      if (failsReads) {
        throw new LeaseException("no route", null);
      }
      return server.read(names);
    }

    @Override
    public boolean write(LeaseRecord record, String version) throws LeaseException {
      boolean isWritten = server.write(record, version);
      if (losesAnswers) {
        throw new LeaseException("no answer", null);
      }
      return isWritten;
    }

    @Override
    public String description() {
      return "memory";
    }

    @Override
    public void close() {}
  }

  @AfterEach
  void endThreads() {
    threads.close();
  }

  private void pass(Duration time) {
    for (long end = nowNanos + time.toNanos(); nowNanos < end; nowNanos += STEP.toNanos()) {
      replicas.forEach(replica -> replica.wakeUpNanos = replica.keeper.turn());
    }
  }

  private Duration timeUntil(BooleanSupplier condition) {
    long began = nowNanos;
    while (!condition.getAsBoolean()) {
      assertThat(Duration.ofNanos(nowNanos - began)).isLessThan(Duration.ofMinutes(3));
      pass(STEP);
    }
    return Duration.ofNanos(nowNanos - began);
  }

  private LeasedElection leader(Replica replica) {
    LeasedElection election = replica.enter(NAME);
    timeUntil(election::isLeader);
    return election;
  }

  /** Listeners hear of the end on a real thread, so the virtual clock waits for the release. */
  private void awaitRelease(Replica holder) {
    Awaiting.await(
        "the release",
        () -> {
          holder.keeper.turn();
          return server.read(List.of(NAME)).get(NAME).record().holder() == null;
        });
  }

  private static String idOf(Election election) {
    return election.leader().map(Leader::id).orElse("nobody");
  }

  private static List<String> told(LeasedElection election) {
    return election.history().stream()
        .skip(1)
        .filter(LeaderChanged.class::isInstance)
        .map(event -> ((LeaderChanged) event).leader().map(Leader::id).orElse("nobody"))
        .toList();
  }

  private static List<String> names(int count) {
    return IntStream.range(0, count).mapToObj(number -> "tenants/" + number).toList();
  }

  @Test
  void candidateKnowsTheLeaderAtItsFirstQuestionAndReadsNothingMore() {
    leader(new Replica("ada"));
    Replica silent = new Replica("bob");
    Replica curious = new Replica("cy");
    silent.enter(NAME);
    LeasedElection asked = curious.enter(NAME);
    pass(STEP.multipliedBy(2));

    assertThat(idOf(asked)).isEqualTo("ada");
    asked.subscribe(event -> {});
    pass(Duration.ofMinutes(1));

    assertThat(curious.reads).isEqualTo(silent.reads).isBetween(60, 61);
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 130, 370, 590, 850, 1090})
  void watcherOfTenNamesKnowsEachLeaderWithinOneAndAHalfSeconds(int phaseMillis) {
    List<LeasedElection> watched = names(10).stream().map(new Replica("bob")::watch).toList();
    pass(Duration.ofSeconds(5).plusMillis(phaseMillis));

    names(10).forEach(new Replica("ada")::enter);

    assertThat(timeUntil(() -> watched.stream().allMatch(each -> idOf(each).equals("ada"))))
        .isLessThanOrEqualTo(Duration.ofMillis(1500));
  }

  @Test
  void thousandNamesShareOneBudgetAndDoNotExpireWhileTheyWait() {
    Replica watcher = new Replica("bob");
    leader(new Replica("ada"));
    LeasedElection first = watcher.watch(NAME);
    names(999).forEach(watcher::watch);

    pass(Duration.ofMinutes(2));

    assertThat(watcher.reads).isBetween(1000, 1200);
    assertThat(told(first)).containsExactly("ada");
  }

  @Test
  void candidateOnAMinimalBackendKnowsAHundredLeadersSoonAfterItAsks() {
    List<LeasedElection> led = names(100).stream().map(new Replica("ada")::enter).toList();
    timeUntil(() -> led.stream().allMatch(LeasedElection::isLeader));
    Replica follower = new Replica("bob", FollowedNamesTest::withoutOptionalMethods);
    List<LeasedElection> asked = names(100).stream().map(follower::enter).toList();
    pass(Duration.ofSeconds(1));

    asked.forEach(LeasedElection::leader);
    pass(Duration.ofSeconds(1));

    assertThat(asked).extracting(FollowedNamesTest::idOf).containsOnly("ada");
    int reads = follower.reads;
    asked.forEach(LeasedElection::leader);
    assertThat(follower.reads).isEqualTo(reads);
  }

  @ParameterizedTest
  @ValueSource(strings = {"cy", "nobody"})
  void candidateOnAMinimalBackendSeesAHundredChangesButNoFailure(String successor) {
    // The follower's own campaign must not take the free names meanwhile.
    ttl = Duration.ofMinutes(1);
    names(100).forEach(name -> store(name, "ada", 1));
    Replica follower = new Replica("bob", FollowedNamesTest::withoutOptionalMethods);
    List<LeasedElection> asked = names(100).stream().map(follower::enter).toList();
    assertThat(leadersAfterThreeSeconds(asked)).containsOnly("ada");

    follower.failsReads = true;
    assertThat(leadersAfterThreeSeconds(asked)).containsOnly("ada");

    follower.failsReads = false;
    names(100).forEach(name -> store(name, successor, 2));
    assertThat(leadersAfterThreeSeconds(asked)).containsOnly(successor);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void hundredNamesOnAMinimalBackendAreKnownWithinASecond(boolean onlyWatches) {
    names(100).forEach(name -> store(name, "ada", 1));
    Replica follower = new Replica("bob", FollowedNamesTest::withoutOptionalMethods);
    List<Election> asked =
        names(100).stream()
            .map(name -> onlyWatches ? follower.openWatch(name) : follower.enter(name))
            .toList();

    asked.forEach(Election::leader);
    pass(Duration.ofSeconds(1));

    assertThat(asked).extracting(FollowedNamesTest::idOf).containsOnly("ada");
  }

  @Test
  void minimalBackendGetsAtMostAHundredReadsInASecond() {
    Replica watcher = new Replica("bob", FollowedNamesTest::withoutOptionalMethods);

    names(1000).forEach(name -> watcher.openWatch(name).leader());
    pass(Duration.ofSeconds(1));

    assertThat(watcher.reads).isEqualTo(100);
  }

  @Test
  void usersBackendThatObservesSeveralKeepsToTheBudget() {
    Replica watcher = new Replica("bob", backend -> withOptionalMethods(backend, "observeSeveral"));
    watcher.readsInOneRequest = true;
    List<Election> watched = names(100).stream().map(watcher::openWatch).toList();

    for (int step = 0; step < 300; step++) {
      pass(STEP.multipliedBy(2));
      watched.forEach(Election::leader);
    }

    assertThat(watcher.reads).isEqualTo(6);
  }

  private void store(String name, String holder, long token) {
    LeaseRecords.Stored before = server.read(List.of(name)).get(name);
    Owner owner = holder.equals("nobody") ? null : new Owner(holder, "", holder);
    server.write(
        new LeaseRecord(name, owner, token, ttl, ""),
        before == null ? LeaseRecords.NO_VERSION : before.version());
  }

  private List<String> leadersAfterThreeSeconds(List<LeasedElection> elections) {
    elections.forEach(LeasedElection::leader);
    pass(Duration.ofSeconds(3));
    return elections.stream().map(FollowedNamesTest::idOf).toList();
  }

  private static LeaseBackend withoutOptionalMethods(LeaseBackend backend) {
    return withOptionalMethods(backend);
  }

  private static LeaseBackend withOptionalMethods(LeaseBackend backend, String... names) {
    return (LeaseBackend)
        Proxy.newProxyInstance(
            LeaseBackend.class.getClassLoader(),
            new Class<?>[] {LeaseBackend.class},
            (proxy, method, arguments) -> {
              try {
                return method.isDefault() && !List.of(names).contains(method.getName())
                    ? InvocationHandler.invokeDefault(proxy, method, arguments)
                    : method.invoke(backend, arguments);
              } catch (InvocationTargetException failure) {
                throw failure.getCause();
              }
            });
  }

  @Test
  void idleKeeperSleepsBetweenLookUps() {
    Replica watcher = new Replica("bob");
    watcher.watch(NAME);
    pass(Duration.ofMillis(300));

    assertThat(Duration.ofNanos(watcher.wakeUpNanos)).isEqualTo(Duration.ofMillis(1100));
  }

  @Test
  void metricsAndJobsCauseNoLookUpsInTheBackground() {
    leader(new Replica("ada"));
    Replica replica = new Replica("bob");
    LeasedElection shown = replica.show(NAME);
    shown.overhear(event -> {});

    assertThat(shown.lastSeenLeader()).isEmpty();
    pass(Duration.ofMinutes(1));

    assertThat(replica.reads).isEqualTo(1);
    assertThat(shown.lastSeenLeader().map(Leader::id)).hasValue("ada");
    assertThat(idOf(shown)).as("the application gets no old answer").isEqualTo("nobody");
  }

  @Test
  void lookUpsEndWithTheLastSubscription() {
    Replica replica = new Replica("bob");
    Registration subscription = replica.show(NAME).subscribe(event -> {});
    pass(Duration.ofSeconds(10));
    assertThat(replica.reads).isEqualTo(10);

    subscription.close();
    pass(Duration.ofSeconds(10));

    assertThat(replica.reads).isEqualTo(10);
  }

  @Test
  void failedLookUpChangesNothingUntilTheLeaderExpires() {
    leader(new Replica("ada"));
    Replica watcher = new Replica("bob");
    LeasedElection watched = watcher.watch(NAME);
    timeUntil(() -> watched.leader().isPresent());

    watcher.failsReads = true;
    pass(Duration.ofSeconds(3));
    assertThat(watched.lastSeenLeader()).as("a gauge shows the outage").isEmpty();
    watcher.failsReads = false;
    timeUntil(() -> watched.lastSeenLeader().isPresent());
    assertThat(told(watched)).containsExactly("ada");

    watcher.failsReads = true;
    assertThat(timeUntil(() -> watched.leader().isEmpty())).isBetween(ttl.minusSeconds(1), ttl);
    assertThat(told(watched)).containsExactly("ada", "nobody");
  }

  @Test
  void clientThatOnlyWatchesWarnsOnceOfAnOutage() {
    Replica watcher = new Replica("gateway");
    watcher.failsReads = true;
    try (LogLines log = LogLines.open()) {
      names(2).forEach(watcher::openWatch);

      pass(Duration.ofSeconds(10));

      assertThat(log.told())
          .filteredOn(line -> line.contains("client gateway"))
          .singleElement()
          .asString()
          .contains("WARN", "cannot look up the leader of tenants/0: no route");
    }
  }

  @Test
  void frozenFollowerNamesNoLeaderWhenItWakes() {
    leader(new Replica("ada"));
    LeasedElection watched = new Replica("bob").watch(NAME);
    timeUntil(() -> watched.leader().isPresent());

    nowNanos += ttl.toNanos();

    assertThat(watched.leader()).isEmpty();
  }

  @Test
  void grantThatNeverArrivesIsNotReported() {
    Replica replica = new Replica("ada");
    replica.losesAnswers = true;
    LeasedElection election = replica.enter(NAME);
    election.leader();

    pass(Duration.ofSeconds(30));

    assertThat(server.read(List.of(NAME)).get(NAME).record().holder().name()).isEqualTo("ada");
    assertThat(told(election)).isEmpty();
  }

  @Test
  void lapsedLeaseIsNotReported() {
    Replica replica = new Replica("ada");
    LeasedElection election = leader(replica);
    election.leader();

    replica.losesAnswers = true;
    pass(Duration.ofSeconds(30));

    assertThat(told(election)).containsExactly("ada", "nobody");
  }

  @Test
  void firstLeaderOfAnotherElectorIsReported() {
    server.write(
        new LeaseRecord(NAME, new Owner("pod-1", "", ""), 0, ttl, ""), LeaseRecords.NO_VERSION);
    LeasedElection watched = new Replica("bob").watch(NAME);

    pass(Duration.ofSeconds(1));

    assertThat(told(watched)).containsExactly("pod-1");
  }

  @Test
  void replicaWithTheSameNameIsReported() {
    leader(new Replica("worker"));
    LeasedElection twin = new Replica("worker").enter(NAME);

    assertThat(timeUntil(() -> twin.leader().isPresent())).isLessThan(Duration.ofMillis(1500));
    assertThat(twin.isLeader()).isFalse();
  }

  @ParameterizedTest
  @ValueSource(ints = {20, 1000, 2000, 2980})
  void followerWithALongTtlGoesFirstWhenTheLeaderGivesWay(int phaseMillis) {
    ttl = Duration.ofSeconds(15);
    Replica ada = new Replica("ada");
    LeasedElection first = leader(ada);
    LeasedElection second = new Replica("bob").enter(NAME);
    pass(Duration.ofMillis(phaseMillis));

    first.yieldLeadership();
    awaitRelease(ada);
    timeUntil(() -> first.isLeader() || second.isLeader());

    assertThat(second.isLeader()).isTrue();
    assertThat(timeUntil(() -> idOf(first).equals("bob"))).isLessThan(Duration.ofMillis(1500));
  }

  @Test
  void loneLeaderThatGivesWayLeadsAgainAfterTwoPolls() {
    Replica ada = new Replica("ada");
    LeasedElection election = leader(ada);

    election.yieldLeadership();
    awaitRelease(ada);

    assertThat(timeUntil(election::isLeader))
        .isBetween(Duration.ofSeconds(2), Duration.ofMillis(2100));
  }

  private void releaseByOperator(Replica holder, LeasedElection held) throws LeaseException {
    new Replica("operator").backend.prefer(NAME, StoredTexts.RELEASED);
    timeUntil(() -> !held.isLeader());
    awaitRelease(holder);
  }

  @Test
  void releasedNameGoesToAnotherReplicaAtItsNextPollAndBack() throws LeaseException {
    Replica ada = new Replica("ada");
    Replica bob = new Replica("bob");
    LeasedElection first = leader(ada);
    LeasedElection second = bob.enter(NAME);

    releaseByOperator(ada, first);
    assertThat(timeUntil(second::isLeader)).isLessThan(Duration.ofMillis(1100));
    pass(ttl);
    releaseByOperator(bob, second);
    assertThat(timeUntil(first::isLeader)).isLessThan(Duration.ofMillis(1100));
  }

  @Test
  void releasedHolderWaitsForATtl() throws LeaseException {
    Replica ada = new Replica("ada");
    LeasedElection election = leader(ada);

    releaseByOperator(ada, election);

    assertThat(timeUntil(election::isLeader)).isGreaterThanOrEqualTo(ttl);
  }
}
