package io.election.client.internal.elections;

import static org.assertj.core.api.Assertions.assertThat;

import io.election.api.lease.Grant;
import io.election.api.lease.LeaseException;
import io.election.api.lease.Owner;
import io.election.api.named.Client;
import io.election.client.internal.elections.DemandedNames.Demanded;
import io.election.client.lease.LeaseRecord;
import io.election.client.lease.LeaseRecords;
import io.election.client.lease.LeaseSession;
import io.election.client.lease.RecordBackend;
import io.election.engine.loop.Container;
import io.election.tasks.internal.calls.NameCampaign.SeenHolder;
import io.election.tasks.internal.work.ApplicationThreads;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/** A campaign on demand for a name that another replica wants too, in virtual time. */
class DemandedNamesTest {

  private static final String NAME = "billing";
  private static final Duration TTL = Duration.ofSeconds(5);
  private static final Owner BOB = new Owner("bob", "", "2");

  private final Map<String, LeaseRecords.Stored> rows = new HashMap<>();
  private final Table table = new Table();
  private final Queue<Runnable> requests = new ArrayDeque<>();
  private final Client client = new Client("ada", "");
  private long nowNanos;

  private final RecordBackend bob = new RecordBackend(new Table(), () -> nowNanos);
  private final BackendKeeper keeper =
      new BackendKeeper(
          new LeaseSession(new Owner("ada", "", "1"), TTL, 0.05),
          client,
          TTL,
          () -> nowNanos,
          new RecordBackend(table, () -> nowNanos),
          requests::add);

  @AutoClose
  private final ApplicationThreads threads =
      new ApplicationThreads("client", "ada", () -> nowNanos, TTL, Container.NONE);

  private final class Table implements LeaseRecords {
    private int reads;
    private boolean isDown;
    private Runnable beforeWrite = () -> {};

    @Override
    public Map<String, Stored> read(Collection<String> names) throws LeaseException {
      reads++;
      if (isDown) {
        throw new LeaseException("no answer", null);
      }
      Map<String, Stored> found = new HashMap<>(rows);
      found.keySet().retainAll(names);
      return found;
    }

    @Override
    public boolean write(LeaseRecord record, String version) {
      Runnable other = beforeWrite;
      beforeWrite = () -> {};
      other.run();
      Stored present = rows.get(record.name());
      boolean isLatest = version.equals(present == null ? NO_VERSION : present.version());
      if (isLatest) {
        rows.put(record.name(), new Stored(record, version + "+"));
      }
      return isLatest;
    }

    @Override
    public String description() {
      return "memory";
    }

    @Override
    public void close() {}
  }

  private Demanded open(String name) {
    return keeper.demanded.open(
        name, () -> new LeasedElection(name, client, keeper, threads), Container.NONE);
  }

  /** Asks as a call does, whose lock is awake when the answer comes. */
  private Demanded ask() {
    Demanded name = open(NAME);
    name.ask(true);
    keeper.turn();
    name.wake();
    settle();
    return name;
  }

  private void giveUp(Demanded name) {
    name.ask(false);
    name.close();
    settle();
  }

  /** Answers all requests, while no time passes. Returns when the keeper has more to do. */
  private long settle() {
    long dueNanos;
    do {
      while (!requests.isEmpty()) {
        requests.remove().run();
      }
      dueNanos = keeper.turn();
    } while (!requests.isEmpty() || dueNanos <= nowNanos);
    return dueNanos;
  }

  private void pass(Duration time) {
    long endNanos = nowNanos + time.toNanos();
    while (nowNanos < endNanos) {
      nowNanos = Math.min(endNanos, settle());
    }
  }

  private List<Grant> bobTakes() {
    try {
      return bob.acquire(List.of(NAME), BOB, TTL);
    } catch (LeaseException impossible) {
      throw new AssertionError(impossible);
    }
  }

  private static void assertShowsBob(Demanded name) {
    assertThat(name.holder().map(SeenHolder::leader))
        .hasValueSatisfying(holder -> assertThat(holder.id()).isEqualTo("bob"));
  }

  @Test
  void refusedRequestShowsTheHolderWithoutASecondRead() {
    bobTakes();

    assertShowsBob(ask());
    assertThat(table.reads).isOne();
  }

  @Test
  void lostRaceShowsTheWinnerAtOnce() {
    table.beforeWrite = this::bobTakes;

    assertShowsBob(ask());
  }

  @Test
  void holderThatDiesAfterARefusalHasExpiredForTheNextCall() throws LeaseException {
    List<Grant> grants = bobTakes();
    giveUp(ask());
    table.isDown = true;
    for (int renewal = 0; renewal < 20; renewal++) {
      pass(TTL.dividedBy(2));
      bob.renew(grants);
    }
    table.isDown = false;
    pass(TTL.multipliedBy(2));
    int reads = table.reads;

    pass(TTL.multipliedBy(10));

    assertThat(table.reads).as("the watch has ended").isEqualTo(reads);
    assertThat(ask().election.isLeader()).isTrue();
  }

  @Test
  void watchEndsWithTheRelease() throws LeaseException {
    List<Grant> grants = bobTakes();
    giveUp(ask());
    bob.release(grants);

    pass(TTL.multipliedBy(10));

    assertThat(table.reads).isEqualTo(2);
  }

  @Test
  void nameThatWasGrantedIsNotWatched() {
    giveUp(ask());
    int reads = table.reads;

    pass(TTL.multipliedBy(10));

    assertThat(table.reads).isEqualTo(reads);
  }

  @Test
  void requestThatLosesToItsOwnReleaseIsRepeatedAtOnce() {
    Demanded name = ask();
    name.ask(false);
    keeper.turn();
    table.beforeWrite = requests.remove();

    name.ask(true);
    settle();

    assertThat(name.election.isLeader()).isTrue();
  }

  @Test
  void requestThatLosesToItsOwnReleaseShowsNoRival() {
    Demanded name = ask();
    name.ask(false);
    keeper.turn();
    table.beforeWrite = requests.remove();
    name.ask(true);
    keeper.turn();
    name.wake();

    requests.remove().run();
    keeper.turn();

    assertThat(name.holder().filter(seen -> !name.isOwn(seen.leader()))).isEmpty();
  }

  @Test
  void namesThatEndBehindASlowServerDelayNoOtherLookUp() {
    bobTakes();
    for (int order = 0; order < 100; order++) {
      try (Demanded ended = open("order-" + order)) {
        ended.lookUp();
      }
    }
    // The turns forget the names, and then end their elections.
    long dueNanos;
    do {
      dueNanos = keeper.turn();
    } while (dueNanos <= nowNanos);
    Demanded busy = open(NAME);
    busy.lookUp();

    settle();

    assertShowsBob(busy);
    assertThat(table.reads).isOne();
  }
}
