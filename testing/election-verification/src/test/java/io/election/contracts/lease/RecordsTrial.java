package io.election.contracts.lease;

import static io.election.contracts.lease.Replicas.nanos;
import static io.election.contracts.lease.Replicas.require;

import io.election.api.lease.Grant;
import io.election.api.lease.Owner;
import io.election.client.lease.LeaseRecord;
import io.election.client.lease.LeaseRecords.Stored;
import io.election.client.lease.internal.ClearedHolder;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.concurrent.Callable;

/** Outages, restores and operators' edits of a table that replicas share. */
public final class RecordsTrial {
  private static final String NAME = "shards/0";
  private static final String FLOOR = "election-token-floor";

  private final SplittableRandom random;
  private final Replicas replicas;
  private final SimulatedTable table;
  private boolean hasStandby;

  enum Scenario {
    EDIT,
    RESTORE,
    NEWCOMER_AFTER_RESTORE,
    COMMON_OUTAGE,
    REPEATED_OUTAGES,
    LAGGING_READS,
    PURGE,
    MANY_NAMES,
    STRAY_NAME,
    TRANSFER_BEHIND_A_STANDBY,
    STALLED_STANDBY,
    MARKS,
    RANDOM_FAULTS
  }

  /** Runs one scenario in the world of a mutant. */
  public record Seeds(String scenario) implements Callable<String> {
    @Override
    public String call() {
      return firstViolation(Scenario.valueOf(scenario), 2_000);
    }
  }

  private RecordsTrial(Scenario scenario, long seed) {
    this.random = new SplittableRandom(seed);
    boolean allowsAnyDrift = scenario == Scenario.RANDOM_FAULTS || scenario == Scenario.MANY_NAMES;
    double drift = allowsAnyDrift && random.nextBoolean() ? 0.49 : 0.05;
    boolean hasSessions = scenario == Scenario.MANY_NAMES || random.nextInt(3) > 0;
    this.replicas = new Replicas(hasSessions ? 10 : 2, drift, random);
    this.table = replicas.table;
  }

  /** Returns the first violation, or an empty text. */
  static String firstViolation(Scenario scenario, int seeds) {
    for (int seed = 1; seed <= seeds; seed++) {
      try {
        new RecordsTrial(scenario, seed).run(scenario);
      } catch (AssertionError violation) {
        return "seed " + seed + ": " + violation.getMessage();
      }
    }
    return "";
  }

  private void run(Scenario scenario) {
    switch (scenario) {
      case EDIT -> edit();
      case RESTORE -> restore();
      case NEWCOMER_AFTER_RESTORE -> newcomerAfterRestore();
      case COMMON_OUTAGE -> commonOutage();
      case REPEATED_OUTAGES -> repeatedOutages();
      case LAGGING_READS -> laggingReads();
      case PURGE -> purge();
      case MANY_NAMES -> manyNames();
      case STRAY_NAME -> strayName();
      case TRANSFER_BEHIND_A_STANDBY -> transferBehindAStandby();
      case STALLED_STANDBY -> stalledStandby();
      case MARKS -> MarksTrial.run(random);
      case RANDOM_FAULTS -> randomFaults();
    }
  }

  private <T> T any(List<T> choices) {
    return choices.get(random.nextInt(choices.size()));
  }

  /** Starts a replica, and lets it take the free names and see the others. */
  private LeaseClient join() {
    LeaseClient replica = replicas.start();
    replicas.pass(random.nextDouble(0.7, 1));
    return replica;
  }

  /** G9. */
  private void edit() {
    LeaseClient holder = join();
    join();
    int kind = random.nextInt(4);
    // With all columns of the holder cleared, only a known version tells an edit from a release.
    boolean keepsVersion = kind == 1 || random.nextBoolean();
    if (kind == 1) {
      holder.network.cutOff(nanos(1));
      replicas.pass(0.25);
    }
    for (Stored row : random.nextBoolean() ? table.rows().values() : List.of(table.row(NAME))) {
      LeaseRecord old = row.record();
      Owner owner =
          switch (kind) {
            case 0 -> ClearedHolder.of(old.holder().instance());
            case 1 -> null;
            case 2 -> new Owner("replica-1", "", old.holder().instance());
            default -> old.holder();
          };
      LeaseRecord edited =
          new LeaseRecord(
              old.name(), owner, old.token(), kind == 3 ? Duration.ZERO : old.ttl(), "");
      if (keepsVersion) {
        table.set(old.name(), new Stored(edited, row.version()));
      } else {
        table.put(edited);
      }
    }
    if (kind == 0) {
      replicas.start();
    } else if (kind == 3 && random.nextBoolean()) {
      replicas.pass(0.3);
      replicas.start();
    }
    holder.network.cutOff(nanos(random.nextDouble(2)));
    replicas.pass(5);
    replicas.requireLeaders();
  }

  private void moveAllNames() {
    for (LeaseClient replica : replicas.running) {
      replicas.names.forEach(replica::leave);
      replicas.pass(0.3);
      replicas.names.forEach(replica::want);
    }
    replicas.pass(random.nextDouble(0.7, 1));
  }

  /** Returns a backup in which the names are missing, held or released. */
  private Map<String, Stored> backupOfTwoReplicas() {
    LeaseClient first = join();
    Map<String, Stored> held = table.rows();
    replicas.names.forEach(first::leave);
    replicas.pass(0.1);
    Map<String, Stored> backup = any(List.of(Map.of(), held, table.rows()));
    replicas.names.forEach(first::want);
    join();
    moveAllNames();
    return backup;
  }

  /** G10. */
  private void restore() {
    table.restore(backupOfTwoReplicas());
    any(replicas.running).network.cutOff(nanos(random.nextDouble(2)));
    replicas.pass(5);
    replicas.requireLeaders();
  }

  /** G10: a replica that never saw the lost tokens is the first to take the names. */
  private void newcomerAfterRestore() {
    Map<String, Stored> backup = backupOfTwoReplicas();
    long highest = replicas.latest.get(NAME).token();
    replicas.running.forEach(replica -> replica.network.cutOff(nanos(4)));
    replicas.pass(1);
    table.restore(backup);
    replicas.latest.clear();
    replicas.start();
    replicas.pass(8);
    replicas.requireLeaders();
    require(replicas.latest.get(NAME).token() > highest, "the token stays low");
  }

  /** G11. The holder's pool may need a little longer to connect. */
  private void commonOutage() {
    LeaseClient holder = join();
    LeaseClient other = join();
    for (int outage = 0; outage < 5; outage++) {
      double length = random.nextDouble(0.8, 5);
      other.network.cutOff(nanos(length));
      holder.network.cutOff(nanos(length + random.nextDouble(0.3)));
      replicas.pass(length + 3);
      require(
          replicas.names.stream().allMatch(name -> holder.grant(name) != null), "a name has moved");
    }
  }

  /** G11: the head starts of a dead holder come to an end. */
  private void repeatedOutages() {
    LeaseClient holder = join();
    LeaseClient other = join();
    replicas.kill(holder);
    for (int outage = 0; outage < 20 && other.grant(NAME) == null; outage++) {
      other.network.cutOff(nanos(0.6));
      replicas.pass(1.4);
    }
    replicas.requireLeaders();
  }

  /** G13. */
  private void laggingReads() {
    LeaseClient holder = join();
    join();
    Grant grant = holder.grant(NAME);
    table.lagNanos = () -> nanos(1.6);
    replicas.pass(30);
    require(grant.equals(holder.grant(NAME)), "the holder has lost its name");
  }

  /** F3: the documented steps, while replicas come and go. */
  private void purge() {
    for (int round = 0; round < 4; round++) {
      leadAndLeave();
      long floor =
          table.rows().values().stream().mapToLong(row -> row.record().token()).max().orElseThrow();
      table.put(new LeaseRecord(FLOOR, null, floor, Duration.ZERO, ""));
      if (random.nextBoolean()) {
        leadAndLeave();
      }
      replicas.pass(1);
      table
          .rows()
          .forEach(
              (name, row) -> {
                if (row.record().holder() == null
                    && row.record().token() <= floor
                    && !name.equals(FLOOR)) {
                  table.set(name, null);
                }
              });
    }
  }

  private void leadAndLeave() {
    LeaseClient replica = join();
    replicas.requireLeaders();
    replicas.names.forEach(replica::leave);
    replicas.pass(0.1);
    replicas.kill(replica);
  }

  /** G15 to G17: few writes, the stored ttl, and a take-over in the usual time. */
  private void manyNames() {
    LeaseClient holder = join();
    join();
    Grant grant = holder.grant(NAME);
    long before = table.rowVersions;
    replicas.pass(5);
    Stored attached = table.row(NAME);
    replicas.pass(25);
    require(!attached.equals(table.row(NAME)), "a session outlasts the ttl of its records");
    require(grant.equals(holder.grant(NAME)), "the holder has lost its name");
    // Five renewals and about one row in each ttl, on a clock of up to twice the speed.
    require(table.rowVersions - before < 30 * 12, "the writes grow with the names");
    require(
        table.row(NAME).record().ttl().equals(Replicas.TTL.multipliedBy(25)),
        "an attached record states another ttl");
    replicas.kill(holder);
    replicas.pass(1.5);
    replicas.requireLeaders();
  }

  /** G17: the holder gives a name up and cannot release it. */
  private void strayName() {
    LeaseClient holder = join();
    join();
    table.isRefused = record -> record.name().equals(NAME) && record.holder() == null;
    holder.leave(NAME);
    replicas.pass(3);
    replicas.requireLeaders();
  }

  /** G16: the holder's reads lag, so it does not see a request for a transfer. */
  private void transferBehindAStandby() {
    LeaseClient holder = join();
    LeaseClient other = join();
    replicas.pass(3);
    replicas.tables.get(holder).lagNanos = () -> nanos(3);
    other.prefer(NAME, "replica-1");
    replicas.pass(8);
    require(other.grant(NAME) != null, "the name was not handed over");
  }

  /** G16: the other replica sees no renewal, so only the condition of its write stops it. */
  private void stalledStandby() {
    LeaseClient holder = join();
    LeaseClient other = join();
    Grant grant = holder.grant(NAME);
    long stalledAt = replicas.world.nowNanos();
    replicas.tables.get(other).lagNanos = () -> replicas.world.nowNanos() - stalledAt;
    replicas.pass(30);
    require(grant.equals(holder.grant(NAME)), "the holder has lost its name");
  }

  /** Processes and networks fail, and some reads lag. */
  private void randomFaults() {
    join();
    join();
    join();
    hasStandby = random.nextInt(3) == 0;
    if (hasStandby) {
      table.lagNanos = () -> random.nextBoolean() ? 0 : nanos(3);
    }
    double ttls = 0;
    while (ttls < 40) {
      ttls += random.nextDouble(random.nextInt(20) == 0 ? 30 : 1.5);
      replicas.world.after(nanos(ttls), this::strike);
    }
    replicas.pass(ttls);
    table.lagNanos = () -> 0;
    replicas.running.forEach(replica -> replica.network.disturb(0, 1));
    replicas.start();
    replicas.pass(8);
    replicas.requireLeaders();
  }

  /** The guide allows this at any time, provided that reads go to the primary. */
  private void deleteSessions() {
    for (String name : table.rows().keySet()) {
      if (!hasStandby && name.startsWith("election-session-")) {
        table.set(name, null);
      }
    }
  }

  private void strike() {
    LeaseClient replica = any(replicas.running);
    String name = any(replicas.names);
    switch (random.nextInt(9)) {
      case 0 -> {
        replicas.kill(replica);
        replicas.start();
      }
      case 1 -> replica.network.freeze(nanos(random.nextDouble(2)));
      case 2, 3 -> replica.network.cutOff(nanos(random.nextDouble(2)));
      case 4 -> replica.network.disturb(random.nextDouble(0.2), nanos(1.5));
      case 5 -> replica.network.disturb(0, 1);
      case 6 -> {
        replica.leave(name);
        replica.want(name);
      }
      case 7 -> deleteSessions();
      default -> replica.prefer(name, "replica-" + random.nextInt(3));
    }
  }
}
