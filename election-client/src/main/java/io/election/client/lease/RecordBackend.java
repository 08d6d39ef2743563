package io.election.client.lease;

import io.election.api.Leader;
import io.election.api.lease.Grant;
import io.election.api.lease.LeaseBackend;
import io.election.api.lease.LeaseException;
import io.election.api.lease.Owner;
import io.election.api.lease.Renewal;
import io.election.api.lease.TokenFloor;
import io.election.client.lease.LeaseRecords.Stored;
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

  private static final int MOST_TRIES = 5;

  /** Stands for the version of a record that was just written. No server gives it. */
  private static final String WRITTEN_HERE = "written here";

  /** The token of the record with this name is the floor for all others (rule F1). */
  private static final String FLOOR = "election-token-floor";

  private final LeaseRecords records;
  private final LongSupplier clock;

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
      return nowNanos - sinceNanos >= time.toNanos();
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
    List<Grant> grants = new ArrayList<>();
    Long floor = null;
    for (String name : names) {
      Stored stored = found.get(name);
      Sighting sighting = see(name, stored, now);
      if (isFree(stored, sighting, owner, now)) {
        // Read only for a grant, so that a replica that waits costs no further request.
        if (floor == null) {
          floor = storedFloor();
        }
        Grant grant = new Grant(name, owner, ttl, Math.max(floor, sighting.token()) + 1);
        LeaseRecord record = new LeaseRecord(name, owner, grant.token(), ttl, "");
        if (records.write(record, sighting.version())) {
          // G4: its own token counts as seen, should somebody delete the record.
          see(name, new Stored(record, WRITTEN_HERE), now);
          grants.add(grant);
        }
      }
    }
    return grants;
  }

  @Override
  public void raiseTokenFloor(long floor) {
    unstoredFloor = Math.max(unstoredFloor, TokenFloor.check(floor));
  }

  private void storeFloor() throws LeaseException {
    long floor = unstoredFloor;
    if (floor != TokenFloor.NONE) {
      change(
          FLOOR, record -> (record == null ? LeaseRecord.unused(FLOOR) : record).raisedTo(floor));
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
    Map<String, Stored> found = records.read(grants.stream().map(Grant::name).toList());
    Map<Grant, Renewal> renewals = new LinkedHashMap<>();
    for (Grant grant : grants) {
      Stored stored = found.get(grant.name());
      if (stored == null || !stored.record().isHeldBy(grant)) {
        renewals.put(grant, Renewal.LOST);
      } else if (records.write(stored.record(), stored.version())) {
        renewals.put(
            grant,
            stored.record().isWantedBy(grant.owner()) ? Renewal.RENEWED : Renewal.WANTED_ELSEWHERE);
      }
    }
    return renewals;
  }

  @Override
  public void release(Collection<Grant> grants) throws LeaseException {
    for (Grant grant : grants) {
      change(
          grant.name(),
          record -> record != null && record.isHeldBy(grant) ? record.released() : record);
    }
  }

  @Override
  public void prefer(String name, String candidate) throws LeaseException {
    change(
        name, record -> (record == null ? LeaseRecord.unused(name) : record).wantedBy(candidate));
  }

  /** Somebody else may write at the same time: the change is then made to what that one wrote. */
  private void change(String name, UnaryOperator<@Nullable LeaseRecord> change)
      throws LeaseException {
    for (int tries = 0; tries < MOST_TRIES; tries++) {
      Stored stored = records.read(List.of(name)).get(name);
      LeaseRecord before = stored == null ? null : stored.record();
      LeaseRecord after = change.apply(before);
      if (after == null
          || after.equals(before)
          || records.write(after, stored == null ? LeaseRecords.NO_VERSION : stored.version())) {
        return;
      }
    }
    throw new LeaseException(
        "the record of " + name + " keeps being changed by other replicas", null);
  }

  @Override
  public Optional<Leader> observe(String name) throws LeaseException {
    Stored stored = records.read(List.of(name)).get(name);
    long now = clock.getAsLong();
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
  public String description() {
    return records.description();
  }

  @Override
  public void close() {
    records.close();
  }
}
