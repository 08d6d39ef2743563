package io.election.contracts.lease;

import io.election.api.Leader;
import io.election.api.lease.CallPolicy;
import io.election.api.lease.Grant;
import io.election.api.lease.LeaseBackend;
import io.election.api.lease.LeaseException;
import io.election.api.lease.Owner;
import io.election.api.lease.Renewal;
import io.election.client.lease.LeaseRecord;
import io.election.client.lease.LeaseRecords;
import io.election.client.lease.LeaseRecords.Stored;
import io.election.client.lease.internal.ClearedHolder;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * The rules by which versions 0.1.0 and 0.2.0 take, renew and release records. Such replicas share
 * records with current ones, so this class must not follow changes of the product.
 */
final class EarlierRules implements LeaseBackend {
  static final String FLOOR = "election-token-floor";

  private final LeaseRecords records;
  private final LongSupplier clock;
  private final boolean readsFloor;
  private final Map<String, Seen> seen = new HashMap<>();

  private record Seen(String version, long token, Duration ttl, long sinceNanos) {}

  /** Version 0.2.0 reads the floor for tokens, and 0.1.0 does not. */
  EarlierRules(LeaseRecords records, LongSupplier clock, boolean readsFloor) {
    this.records = records;
    this.clock = clock;
    this.readsFloor = readsFloor;
  }

  @Override
  public List<Grant> acquire(Collection<String> names, Owner owner, Duration ttl)
      throws LeaseException {
    Map<String, Stored> found = records.read(names);
    long now = clock.getAsLong();
    Map<String, Seen> free = new LinkedHashMap<>();
    for (String name : names) {
      Stored stored = found.get(name);
      Seen last = see(name, stored, now);
      if ((stored != null && isOffered(stored.record(), owner))
          || now - last.sinceNanos() >= last.ttl().toNanos()) {
        free.put(name, last);
      }
    }
    Stored floor = readsFloor && !free.isEmpty() ? records.read(List.of(FLOOR)).get(FLOOR) : null;
    List<Stored> writes = new ArrayList<>();
    free.forEach(
        (name, last) -> {
          long token = Math.max(last.token(), floor == null ? 0 : floor.record().token()) + 1;
          writes.add(new Stored(new LeaseRecord(name, owner, token, ttl, ""), last.version()));
        });
    List<Grant> grants = new ArrayList<>();
    for (LeaseRecord record : write(writes)) {
      see(record.name(), new Stored(record, "written here"), clock.getAsLong());
      grants.add(new Grant(record.name(), owner, ttl, record.token()));
    }
    return grants;
  }

  /** These versions take a cleared holder for a release. */
  private static boolean isOffered(LeaseRecord record, Owner owner) {
    Owner holder = record.holder();
    return (holder == null || ClearedHolder.is(holder))
        ? isWanted(record, owner)
        : holder.equals(owner);
  }

  private static boolean isWanted(LeaseRecord record, Owner owner) {
    return record.wanted().isEmpty() || record.wanted().equals(owner.name());
  }

  private Seen see(String name, @Nullable Stored stored, long now) {
    Seen last = seen.getOrDefault(name, new Seen(LeaseRecords.NO_VERSION, 0, Duration.ZERO, now));
    String version = stored == null ? LeaseRecords.NO_VERSION : stored.version();
    if (!last.version().equals(version)) {
      last =
          stored == null
              ? new Seen(version, last.token(), last.ttl(), now)
              : new Seen(
                  version,
                  Math.max(last.token(), stored.record().token()),
                  stored.record().ttl(),
                  now);
      seen.put(name, last);
    }
    return last;
  }

  private List<LeaseRecord> write(List<Stored> writes) throws LeaseException {
    Set<String> written = writes.isEmpty() ? Set.of() : records.writeAll(writes).written();
    return writes.stream()
        .map(Stored::record)
        .filter(record -> written.contains(record.name()))
        .toList();
  }

  private Map<Grant, Stored> stillHeld(Collection<Grant> grants) throws LeaseException {
    Map<String, Stored> found = records.read(grants.stream().map(Grant::name).toList());
    Map<Grant, Stored> held = new LinkedHashMap<>();
    for (Grant grant : grants) {
      Stored stored = found.get(grant.name());
      if (stored != null
          && stored.record().token() == grant.token()
          && grant.owner().equals(stored.record().holder())) {
        held.put(grant, stored);
      }
    }
    return held;
  }

  @Override
  public Map<Grant, Renewal> renew(Collection<Grant> grants) throws LeaseException {
    Map<Grant, Stored> held = stillHeld(grants);
    List<LeaseRecord> written = write(List.copyOf(held.values()));
    Map<Grant, Renewal> renewals = new LinkedHashMap<>();
    for (Grant grant : grants) {
      Stored stored = held.get(grant);
      if (stored == null) {
        renewals.put(grant, Renewal.LOST);
      } else if (written.contains(stored.record())) {
        renewals.put(
            grant,
            isWanted(stored.record(), grant.owner()) ? Renewal.RENEWED : Renewal.WANTED_ELSEWHERE);
      }
    }
    return renewals;
  }

  @Override
  public void release(Collection<Grant> grants) throws LeaseException {
    for (Stored stored : stillHeld(grants).values()) {
      change(stored, null, stored.record().wanted());
    }
  }

  @Override
  public void prefer(String name, String candidate) throws LeaseException {
    Stored stored = records.read(List.of(name)).get(name);
    if (stored != null) {
      change(stored, stored.record().holder(), candidate);
    }
  }

  private void change(Stored stored, @Nullable Owner holder, String wanted) throws LeaseException {
    LeaseRecord old = stored.record();
    if (!records.write(
        new LeaseRecord(old.name(), holder, old.token(), old.ttl(), wanted), stored.version())) {
      throw new LeaseException("the record has changed", null);
    }
  }

  @Override
  public Optional<Leader> observe(String name) {
    throw new UnsupportedOperationException("no trial observes by the earlier rules");
  }

  @Override
  public CallPolicy callPolicy() {
    return records.callPolicy();
  }

  @Override
  public String description() {
    return records.description();
  }

  @Override
  public void close() {}
}
