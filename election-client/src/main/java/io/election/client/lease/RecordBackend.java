package io.election.client.lease;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.toList;

import io.election.api.Leader;
import io.election.api.lease.CallPolicy;
import io.election.api.lease.Grant;
import io.election.api.lease.LeaseBackend;
import io.election.api.lease.LeaseException;
import io.election.api.lease.Owner;
import io.election.api.lease.Renewal;
import io.election.api.lease.TokenFloor;
import io.election.client.lease.LeaseRecords.Stored;
import io.election.client.lease.LeaseRecords.WriteResults;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.LongSupplier;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Leases on a server that only stores records. Each renewal writes the record anew. Who wants to
 * take over looks at it until it has stood unchanged for the holder's ttl by its own clock (rule
 * G3): then the holder's lease is over, since that counts from before the write. Nobody compares
 * times of day, and the server needs no clock.
 */
public final class RecordBackend implements LeaseBackend {

  /** Stands for the version of a record that was just written. No server gives it. */
  private static final String WRITTEN_HERE = "written here";

  /** The token of the record with this name is the floor for all others (rule F1). */
  private static final String FLOOR = "election-token-floor";

  private final LeaseRecords records;
  private final LongSupplier clock;
  private final RefusedNames refused = new RefusedNames();

  /** A floor that the server may not have yet. */
  private volatile long unstoredFloor = TokenFloor.NONE;

  /** What was seen last of each name. Guarded by itself. */
  private final Map<String, Sighting> sightings = new HashMap<>();

  /**
   * A record as it was seen first in its present version.
   *
   * @param token the highest that was ever seen
   */
  private record Sighting(String version, long token, Duration ttl, long sinceNanos) {

    boolean isOlderThan(Duration time, long nowNanos) {
      return Duration.ofNanos(nowNanos - sinceNanos).compareTo(time) >= 0;
    }
  }

  /**
   * @param clock nanoseconds of a monotonic clock; that of the session that calls this
   */
  public RecordBackend(LeaseRecords records, LongSupplier clock) {
    this.records = records;
    this.clock = clock;
  }

  @Override
  public List<Grant> acquire(Collection<String> names, Owner owner, Duration ttl)
      throws LeaseException {
    storeFloor();
    Map<String, Stored> found = records.read(names);
    // After the answer: the holder may have renewed it while the question was under way.
    long now = clock.getAsLong();
    Map<String, Sighting> free = new LinkedHashMap<>();
    for (String name : names) {
      Stored stored = found.get(name);
      Sighting sighting = see(name, stored, now);
      if (isFree(stored, sighting, owner, now)) {
        free.put(name, sighting);
      } else {
        refused.remove(name);
      }
    }
    if (names.size() > 1) {
      free.keySet().removeIf(name -> refused.rests(name, now));
    }
    if (free.isEmpty()) {
      return List.of();
    }
    // Read only for a grant, so that a replica that waits costs no further request.
    long floor = storedFloor();
    List<Stored> writes = new ArrayList<>();
    free.forEach(
        (name, sighting) -> {
          long token = Math.max(floor, sighting.token()) + 1;
          writes.add(new Stored(new LeaseRecord(name, owner, token, ttl, ""), sighting.version()));
        });
    WriteResults results = records.writeAll(writes);
    noteFailures(names, results.failed(), ttl);
    List<Grant> grants = new ArrayList<>();
    for (Stored write : writes) {
      LeaseRecord record = write.record();
      if (results.written().contains(record.name())) {
        // G4: its own token counts as seen, should somebody delete the record.
        see(record.name(), new Stored(record, WRITTEN_HERE), clock.getAsLong());
        refused.remove(record.name());
        grants.add(new Grant(record.name(), owner, ttl, record.token()));
      }
    }
    return grants;
  }

  /** G6: a call fails only if all of its names did. */
  private void noteFailures(
      Collection<String> names, Map<String, LeaseException> failed, Duration ttl)
      throws LeaseException {
    if (!failed.isEmpty() && failed.keySet().containsAll(names)) {
      throw failed.values().iterator().next();
    }
    long now = clock.getAsLong();
    failed.forEach((name, failure) -> refused.add(name, failure, ttl, now));
  }

  @Override
  public void raiseTokenFloor(long floor) {
    unstoredFloor = Math.max(unstoredFloor, TokenFloor.check(floor));
  }

  private void storeFloor() throws LeaseException {
    long floor = unstoredFloor;
    if (floor != TokenFloor.NONE) {
      change(FLOOR, record -> record.raisedTo(floor));
      unstoredFloor = TokenFloor.NONE;
    }
  }

  private long storedFloor() throws LeaseException {
    Stored stored = records.read(List.of(FLOOR)).get(FLOOR);
    return stored == null ? TokenFloor.NONE : stored.record().token();
  }

  private Sighting see(String name, @Nullable Stored stored, long nowNanos) {
    synchronized (sightings) {
      Sighting before = sightings.get(name);
      String version = stored == null ? LeaseRecords.NO_VERSION : stored.version();
      if (before != null && before.version().equals(version)) {
        return before;
      }
      long token = before == null ? 0 : before.token();
      Duration ttl = before == null ? Duration.ZERO : before.ttl();
      Sighting sighting =
          stored == null
              ? new Sighting(version, token, ttl, nowNanos)
              : new Sighting(
                  version,
                  Math.max(token, stored.record().token()),
                  stored.record().ttl(),
                  nowNanos);
      sightings.put(name, sighting);
      return sighting;
    }
  }

  private static boolean isFree(
      @Nullable Stored stored, Sighting sighting, Owner owner, long nowNanos) {
    boolean isFree =
        stored != null
            && (owner.equals(stored.record().holder())
                || stored.record().holder() == null && stored.record().isWantedBy(owner));
    // G4: who led by a record that somebody has deleted may not know it yet.
    return isFree || sighting.isOlderThan(sighting.ttl(), nowNanos);
  }

  @Override
  public Map<Grant, Renewal> renew(Collection<Grant> grants) throws LeaseException {
    RecordUpdate update = changeHeld(grants, record -> record);
    Map<Grant, Renewal> renewals = new LinkedHashMap<>();
    for (Grant grant : grants) {
      if (update.failed.containsKey(grant.name())) {
        continue;
      }
      refused.remove(grant.name());
      LeaseRecord record = update.written.get(grant.name());
      if (record == null || !record.isHeldBy(grant)) {
        renewals.put(grant, Renewal.LOST);
      } else {
        renewals.put(
            grant, record.isWantedBy(grant.owner()) ? Renewal.RENEWED : Renewal.WANTED_ELSEWHERE);
      }
    }
    if (!update.failed.isEmpty()) {
      noteFailures(
          grants.stream().map(Grant::name).toList(), update.failed, grants.iterator().next().ttl());
    }
    return renewals;
  }

  @Override
  public void release(Collection<Grant> grants) throws LeaseException {
    changeHeld(grants, LeaseRecord::released).requireSuccess();
  }

  /** Changes each record that one of these grants still holds. */
  private RecordUpdate changeHeld(Collection<Grant> grants, UnaryOperator<LeaseRecord> change) {
    Map<String, List<Grant>> byName =
        grants.stream().collect(groupingBy(Grant::name, LinkedHashMap::new, toList()));
    return RecordUpdate.run(
        records,
        byName.keySet(),
        (name, record) ->
            record != null
                    && byName.getOrDefault(name, List.of()).stream().anyMatch(record::isHeldBy)
                ? change.apply(record)
                : null);
  }

  @Override
  public void prefer(String name, String candidate) throws LeaseException {
    change(name, record -> record.wantedBy(candidate));
  }

  /** Changes one record, and creates it if it is missing. */
  private void change(String name, UnaryOperator<LeaseRecord> change) throws LeaseException {
    RecordUpdate.Edit edit =
        (same, present) -> {
          LeaseRecord next = change.apply(present == null ? LeaseRecord.unused(name) : present);
          return next.equals(present) ? null : next;
        };
    RecordUpdate.run(records, List.of(name), edit).requireSuccess();
  }

  @Override
  public Optional<Leader> observe(String name) throws LeaseException {
    Stored stored = records.read(List.of(name)).get(name);
    return holder(name, stored, clock.getAsLong());
  }

  @Override
  public Map<String, Leader> holders(String prefix) throws LeaseException {
    Map<String, Stored> found = records.list(prefix);
    long now = clock.getAsLong();
    Map<String, Leader> holders = new HashMap<>();
    found.forEach(
        (name, stored) -> holder(name, stored, now).ifPresent(held -> holders.put(name, held)));
    clearAbandoned(found.values(), now);
    return holders;
  }

  /**
   * Releases records that nobody has taken over from a dead holder. Each new client would otherwise
   * count that holder for a ttl. The condition is that of a take-over (rule G3), with a second ttl
   * in which nothing competes with one.
   */
  private void clearAbandoned(Collection<Stored> found, long now) {
    List<Stored> writes = new ArrayList<>();
    for (Stored stored : found) {
      LeaseRecord record = stored.record();
      if (record.holder() != null
          && writes.size() < records.callPolicy().namesPerCall()
          && see(record.name(), stored, now).isOlderThan(record.ttl().multipliedBy(2), now)) {
        writes.add(new Stored(record.released(), stored.version()));
      }
    }
    try {
      if (!writes.isEmpty()) {
        records.writeAll(writes);
      }
    } catch (LeaseException unwritten) {
      // The list is right without it, and the next one tries again.
    }
  }

  /** Q1: a holder whose record has not changed for its ttl counts as absent. */
  private Optional<Leader> holder(String name, @Nullable Stored stored, long now) {
    Sighting sighting = see(name, stored, now);
    if (stored == null || stored.record().holder() == null) {
      return Optional.empty();
    }
    Owner holder = Objects.requireNonNull(stored.record().holder());
    return sighting.isOlderThan(sighting.ttl(), now)
        ? Optional.empty()
        : Optional.of(
            new Leader(holder.name(), holder.address(), stored.record().token(), Instant.now()));
  }

  @Override
  public void onChange(Runnable hint) {
    records.onChange(hint);
  }

  @Override
  public CallPolicy callPolicy() {
    return records.callPolicy();
  }

  @Override
  public Optional<String> trouble() {
    return refused.trouble(clock.getAsLong());
  }

  @Override
  public String description() {
    return records.description();
  }

  @Override
  public void close() {
    records.close();
  }
}
