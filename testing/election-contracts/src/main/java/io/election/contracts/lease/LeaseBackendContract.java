package io.election.contracts.lease;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.election.api.Leader;
import io.election.api.LockNames;
import io.election.api.admin.Overview;
import io.election.api.lease.Grant;
import io.election.api.lease.LeaseBackend;
import io.election.api.lease.LeaseException;
import io.election.api.lease.Owner;
import io.election.api.lease.Renewal;
import io.election.client.ClientInternals;
import io.election.client.LeasedElections;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SplittableRandom;
import java.util.function.LongUnaryOperator;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** What every server promises by which leaders are elected. */
public abstract class LeaseBackendContract extends TokenFloorContract {

  private static final List<String> BILLING = List.of("billing");

  private final Owner ada = new Owner("ada", "n1:8080", "1");
  private final Owner bob = new Owner("bob", "", "2");
  private World world;
  private LeaseServer server;
  private LeaseBackend first;
  private LeaseBackend second;

  /** A server without any record. */
  @Override
  protected abstract LeaseServer startServer() throws Exception;

  /** Seeds of the trial; more where the server is quick. */
  protected abstract int seeds();

  /** How long everything fails in the trial, in ttls of the most patient client. */
  protected int ttls() {
    return 20;
  }

  /**
   * Waits until a time, in nanoseconds since the test began, and returns the time then. The default
   * does not wait. Override it if the clock of the server ends leases.
   */
  protected LongUnaryOperator passing() {
    return World.VIRTUAL;
  }

  /** The shortest that the server can have. */
  protected Duration ttl() {
    return Duration.ofSeconds(1);
  }

  /**
   * Whether the backend implements {@link LeaseBackend#holders}, which partitions need. If not, the
   * tests of lists and partitions are reported as skipped.
   */
  protected boolean listsHolders() {
    return true;
  }

  @BeforeEach
  void connect() throws Exception {
    server = startServer();
    world = new World(passing(), () -> {});
    first = connected(1);
    second = connected(2);
  }

  private LeaseBackend connected(long seed) {
    LeaseNetwork network = new LeaseNetwork(world, new SplittableRandom(seed), ttl().toNanos() / 8);
    return server.connect(world::nowNanos, network);
  }

  /** An error here would hide that {@link #startServer} has skipped the test. */
  @AfterEach
  void stop() {
    Stream.of(first, second).filter(Objects::nonNull).forEach(LeaseBackend::close);
    if (server != null) {
      server.close();
    }
  }

  private Grant ledByAda() throws LeaseException {
    List<Grant> grants = first.acquire(BILLING, ada, ttl());
    assertThat(grants).hasSize(1);
    return grants.get(0);
  }

  @Test
  void nameThatIsHeldIsNotGranted() throws LeaseException {
    Grant grant = ledByAda();

    assertThat(grant.owner()).isEqualTo(ada);
    assertThat(grant.ttl()).isEqualTo(ttl());
    assertThat(second.acquire(List.of("billing", "other"), bob, ttl()))
        .extracting(Grant::name)
        .containsExactly("other");
  }

  @Test
  void renewedNameStaysWithItsHolder() throws LeaseException {
    Grant grant = ledByAda();
    for (int renewal = 0; renewal < 8; renewal++) {
      world.pass(ttl().toNanos() / 2);
      assertThat(first.renew(List.of(grant))).isEqualTo(Map.of(grant, Renewal.RENEWED));
      assertThat(second.acquire(BILLING, bob, ttl())).isEmpty();
    }
  }

  @Test
  void nameThatNobodyRenewsIsGrantedAfterItsTtlAndLostForTheFirst() throws LeaseException {
    Grant grant = ledByAda();
    assertThat(second.acquire(BILLING, bob, ttl())).isEmpty();

    world.pass(2 * ttl().toNanos());

    List<Grant> next = second.acquire(BILLING, bob, ttl());
    assertThat(next).singleElement().extracting(Grant::token).matches(t -> t > grant.token());
    assertThat(first.renew(List.of(grant))).isEqualTo(Map.of(grant, Renewal.LOST));
    first.release(List.of(grant));
    assertThat(second.renew(next)).isEqualTo(Map.of(next.get(0), Renewal.RENEWED));
  }

  @Test
  void releasedNameIsGrantedAtOnceWithAHigherToken() throws LeaseException {
    Grant grant = ledByAda();

    first.release(List.of(grant));

    assertThat(second.acquire(BILLING, bob, ttl()))
        .singleElement()
        .extracting(Grant::token)
        .matches(token -> token > grant.token());
  }

  @Test
  void ownerWhoNeverHeardOfItsGrantGetsAnotherOne() throws LeaseException {
    Grant unheard = ledByAda();

    assertThat(ledByAda().token()).isGreaterThan(unheard.token());
    assertThat(first.renew(List.of(unheard))).isEqualTo(Map.of(unheard, Renewal.LOST));
  }

  @Test
  void holderIsObserved() throws LeaseException {
    assertThat(second.observe("billing")).isEmpty();
    Grant grant = ledByAda();

    Leader leader = second.observe("billing").orElseThrow();

    assertThat(leader.id()).isEqualTo("ada");
    assertThat(leader.address()).isEqualTo("n1:8080");
    assertThat(leader.term()).isEqualTo(grant.token());
    first.release(List.of(grant));
    assertThat(second.observe("billing")).isEmpty();
  }

  @Test
  void holdersUnderAPrefixAreListedWhileTheyRenew() throws LeaseException {
    if (!listsHolders()) {
      assertThatExceptionOfType(LeaseException.class).isThrownBy(() -> second.holders("o_é%/"));
    }
    assumeListsHolders();
    // The last four would match as a pattern of SQL, without regard to case, or as a range of keys.
    List<String> names = List.of("o_é%/1", "o_é%/workers/2/0", "oxéx/1", "O_É%/1", "o_é%", "o_é%0");
    List<Grant> grants = first.acquire(names, ada, ttl());
    first.release(first.acquire(List.of("o_é%/0"), ada, ttl()));

    Map<String, Leader> holders = second.holders("o_é%/");

    assertThat(holders).containsOnlyKeys("o_é%/1", "o_é%/workers/2/0");
    Leader holder = requireNonNull(holders.get("o_é%/1"));
    assertThat(holder.id()).isEqualTo("ada");
    assertThat(holder.address()).isEqualTo("n1:8080");
    assertThat(grants).contains(new Grant("o_é%/1", ada, ttl(), holder.term()));
    world.pass(2 * ttl().toNanos());
    assertThat(second.holders("o_é%/")).isEmpty();
  }

  @Test
  void workersSharePartitions() throws Exception {
    assumeListsHolders();
    SharedPartitions.run(
        name ->
            LeasedElections.on(clock -> server.connect(clock, LeaseNetwork.direct()))
                .name(name)
                .ttl(ttl())
                .open());
  }

  private void assumeListsHolders() {
    assumeTrue(listsHolders(), "listsHolders() is false, so the backend supports no partitions");
  }

  @Test
  void nameIsHandedOverToWhoIsWanted() throws LeaseException {
    Grant grant = ledByAda();

    second.prefer("billing", "bob");

    assertThat(first.renew(List.of(grant))).isEqualTo(Map.of(grant, Renewal.WANTED_ELSEWHERE));
    first.release(List.of(grant));
    assertThat(first.acquire(BILLING, ada, ttl())).isEmpty();
    List<Grant> next = second.acquire(BILLING, bob, ttl());
    assertThat(next).hasSize(1);
    assertThat(second.renew(next)).isEqualTo(Map.of(next.get(0), Renewal.RENEWED));
  }

  @Test
  void transferOfAnEndedGrantLeavesItsSuccessorAlone() throws LeaseException {
    Grant ended = ledByAda();
    first.release(List.of(ended));
    assertThat(first.prefer("billing", "eve", ended.token())).isFalse();
    Grant next = second.acquire(BILLING, bob, ttl()).get(0);

    assertThat(first.prefer("billing", "eve", ended.token())).isFalse();
    assertThat(second.renew(List.of(next))).isEqualTo(Map.of(next, Renewal.RENEWED));

    assertThat(first.prefer("billing", "eve", next.token())).isTrue();
    assertThat(second.renew(List.of(next))).isEqualTo(Map.of(next, Renewal.WANTED_ELSEWHERE));
  }

  @Test
  void operatorOfAnotherClientSeesTheHeldKeysOfALock() throws LeaseException {
    String held = LockNames.of("account", 1);
    first.acquire(List.of(held, LockNames.of("accounts", 2)), ada, Duration.ofMinutes(1));
    first.release(first.acquire(List.of(LockNames.of("account", 3)), ada, ttl()));

    try (LeasedElections other =
        LeasedElections.on(clock -> server.connect(clock, LeaseNetwork.direct())).open()) {
      Overview.HeldKeys keys = ClientInternals.leaseControl(other).heldKeys("account");

      assertThat(keys.gap() == null).as(keys.gap()).isEqualTo(listsHolders());
      assertThat(keys.oldest())
          .map(key -> key.name() + " " + key.holder().id())
          .isEqualTo(listsHolders() ? List.of(held + " ada") : List.of());
    }
  }

  @Test
  void whoIsWantedAndNotThereKeepsNobodyWaitingForEver() throws LeaseException {
    Grant grant = ledByAda();
    first.prefer("billing", "nobody");
    first.release(List.of(grant));
    assertThat(second.acquire(BILLING, bob, ttl())).isEmpty();

    world.pass(2 * ttl().toNanos());

    assertThat(second.acquire(BILLING, bob, ttl())).hasSize(1);
  }

  @Test
  void serverThatStartsAgainForgetsNothing() throws LeaseException {
    Grant grant = ledByAda();

    server.restart();

    assertThat(second.acquire(BILLING, bob, ttl())).isEmpty();
    assertThat(first.renew(List.of(grant))).isEqualTo(Map.of(grant, Renewal.RENEWED));
  }

  @Test
  void callsInRandomOrderKeepEveryPromise() throws Exception {
    try (LeaseBackend observer = server.connect(System::nanoTime, LeaseNetwork.direct())) {
      RandomCalls.Engine engine =
          new RandomCalls.Engine() {
            @Override
            public RandomCalls.Client open(String name) {
              LeasedElections client =
                  LeasedElections.on(clock -> server.connect(clock, LeaseNetwork.direct()))
                      .name(name)
                      .ttl(ttl())
                      .open();
              return new RandomCalls.Client(client, client::close);
            }

            @Override
            public boolean isHeld(String name) throws LeaseException {
              return observer.observe(name).isPresent();
            }
          };
      new RandomCalls(engine, Long.getLong("calls.seed", 1)).run();
    }
  }

  @Test
  void neverTwoLeadWhateverFails() throws Exception {
    int leaderships = 0;
    for (long seed = 1; seed <= seeds(); seed++) {
      try (LeaseServer own = startServer()) {
        leaderships += new LeaseTrial(own, ttl(), passing(), seed).run(ttls());
      } catch (LeaseTrial.Violation violation) {
        throw new AssertionError("seed " + seed + ": " + violation.getMessage(), violation);
      }
    }
    assertThat(leaderships).isGreaterThan(ttls() / 5 * seeds());
  }
}
