package io.election.client.lease;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.toList;
import static java.util.stream.Collectors.toSet;

import io.election.api.Leader;
import io.election.api.internal.KeyedNames;
import io.election.api.internal.LeaderMarks;
import io.election.api.lease.CallPolicy;
import io.election.api.lease.Grant;
import io.election.api.lease.JobStore;
import io.election.api.lease.LeaseBackend;
import io.election.api.lease.LeaseException;
import io.election.api.lease.Owner;
import io.election.api.lease.Renewal;
import io.election.api.lease.TokenFloor;
import io.election.client.lease.LeaseRecords.Stored;
import io.election.client.lease.LeaseRecords.WriteResults;
import io.election.client.lease.LeaseRecords.WrittenAndRead;
import io.election.client.lease.Sighting.Moment;
import io.election.client.lease.internal.KeyRecords;
import io.election.client.lease.internal.OrderedReleases;
import io.election.client.lease.internal.Outages;
import io.election.client.lease.internal.Reservations;
import io.election.client.partition.HolderList;
import java.lang.annotation.Annotation;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.LongSupplier;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Leases on a server that only stores records. Each renewal writes the record anew, or the record
 * of its session (rule G15). Who wants to take over looks at it until it has stood unchanged for
 * the holder's ttl by its own clock (rule G3): then the holder's lease is over, since that counts
 * from before the write. Nobody compares times of day, and the server needs no clock.
 */
public final class RecordBackend implements LeaseBackend, LeaderMarks {

  /** The token of the record with this name is the floor for all others (rule F1). */
  private static final String FLOOR = "election-token-floor";

  /** The same for the names of keys alone, at or above each token that was swept (rule Y5). */
  private static final String KEY_FLOOR = "election-key-floor";

  /** The server answers these writes while the read is still being sent, so both must be short. */
  private static final int MOST_WRITES_WITH_READ = 100;

  /** A floor is guessed only for this part of a ttl, since each replica sweeps once in a ttl. */
  private static final int GUESSES_IN_TTL = 5;

  private final LeaseRecords records;
  private final LongSupplier clock;
  private final RefusedNames refused = new RefusedNames();

  /** A floor that the server may not have yet. */
  private volatile long unstoredFloor = TokenFloor.NONE;

  /** The owner of the latest request for a grant. */
  private volatile @Nullable Owner asker;

  /** The floor of keys after the latest grant. It only serves to guess a token (rule Y9). */
  private volatile @Nullable SeenFloor lastFloor;

  private final Sightings sightings = new Sightings();
  private final OrderedReleases releases = new OrderedReleases();
  private final Outages outages;
  private final SessionRenewals sessions;
  private final Reservations reservations;

  /** The records as a process sees and writes them that is not their holder. */
  private final SessionView view;

  private record SeenFloor(long token, long nanos) {}

  /**
   * The outcome of one write of grants.
   *
   * @param after the records of the names and the floors; null unless the write has read them
   */
  private record Taken(List<Grant> grants, @Nullable Map<String, Stored> after) {
    static final Taken NOTHING = new Taken(List.of(), null);
  }

  /**
   * @param clock nanoseconds of a monotonic clock; that of the session that calls this
   */
  public RecordBackend(LeaseRecords records, LongSupplier clock) {
    this.records = records;
    this.clock = clock;
    this.outages = new Outages(clock);
    this.sessions = new SessionRenewals(records, clock);
    this.reservations = new Reservations(clock);
    this.view = new SessionView(records, instance -> false);
  }

  @Override
  public List<Grant> acquire(Collection<String> names, Owner owner, Duration ttl)
      throws LeaseException {
    List<Grant> grants = new ArrayList<>();
    Set<String> open = new LinkedHashSet<>(names);
    asker = owner;
    sightings.useTtl(ttl);
    outages.useTtl(ttl);
    try {
      storeFloor();
      Taken taken = takeNewKeys(names, owner, ttl);
      confirm(taken, open, grants);
      while (!open.isEmpty()) {
        taken = take(open, owner, ttl, taken.after());
        open.retainAll(taken.grants().stream().map(Grant::name).collect(toSet()));
        confirm(taken, open, grants);
      }
    } catch (LeaseException failure) {
      lastFloor = null;
      // G6: the other grants stay. The next call finds the keys' records, and writes them again.
      if (grants.isEmpty()) {
        throw failure;
      }
    }
    return grants;
  }

  /** Adds the grants that count, and takes their names out of the open ones. */
  private void confirm(Taken taken, Set<String> open, List<Grant> grants) throws LeaseException {
    List<Grant> keys = new ArrayList<>();
    for (Grant grant : taken.grants()) {
      (KeyedNames.isKey(grant.name()) ? keys : grants).add(grant);
    }
    // Y1: another grant and its sweep fit between the read of the floors and the write.
    long floor = keys.isEmpty() ? TokenFloor.NONE : floorOfKeys(taken.after());
    keys.stream().filter(key -> key.token() > floor).forEach(grants::add);
    grants.forEach(grant -> open.remove(grant.name()));
  }

  private long floorOfKeys(@Nullable Map<String, Stored> afterWrite) throws LeaseException {
    Map<String, Stored> found =
        afterWrite == null ? records.read(List.of(FLOOR, KEY_FLOOR)) : afterWrite;
    long floor = Math.max(token(found.get(FLOOR)), token(found.get(KEY_FLOOR)));
    lastFloor = new SeenFloor(floor, clock.getAsLong());
    return floor;
  }

  /**
   * Y9: a key that was not seen held probably has no record. That guess is like a read whose answer
   * has come late: the write compares the version, and Y1 the floors.
   */
  private Taken takeNewKeys(Collection<String> names, Owner owner, Duration ttl)
      throws LeaseException {
    SeenFloor floor = lastFloor;
    long now = clock.getAsLong();
    if (floor == null || now - floor.nanos() >= ttl.toNanos() / GUESSES_IN_TTL) {
      return Taken.NOTHING;
    }
    List<Stored> inserts =
        names.stream()
            .filter(name -> sightings.ofKey(name).isEmpty() && !refused.rests(name, now))
            .map(name -> new LeaseRecord(name, owner, floor.token() + 1, ttl, ""))
            .map(record -> new Stored(record, LeaseRecords.NO_VERSION))
            .toList();
    return writeThenRead(inserts, names).orElse(Taken.NOTHING);
  }

  /** Returns nothing if these grants need the usual requests. */
  private Optional<Taken> writeThenRead(List<Stored> writes, Collection<String> names)
      throws LeaseException {
    long inserts = writes.stream().filter(RecordBackend::isInsert).count();
    if (writes.isEmpty()
        || writes.size() > MOST_WRITES_WITH_READ
        || (inserts > 0 && inserts < writes.size())
        || !records.readsWithWrites()
        || !names.stream().allMatch(KeyedNames::isKey)
        || writes.stream().anyMatch(write -> SessionView.sessionOf(write.version()).isPresent())) {
      return Optional.empty();
    }
    Optional<WrittenAndRead> answer =
        outages.watch(() -> records.writeThenRead(writes, withFloors(names)));
    return answer.map(both -> new Taken(granted(writes, both.written()), both.found()));
  }

  private static boolean isInsert(Stored write) {
    return write.version().equals(LeaseRecords.NO_VERSION);
  }

  private static Set<String> withFloors(Collection<String> names) {
    Set<String> all = new LinkedHashSet<>(names);
    all.add(FLOOR);
    if (names.stream().anyMatch(KeyedNames::isKey)) {
      all.add(KEY_FLOOR);
    }
    return all;
  }

  /**
   * Writes the grants of the names that are free.
   *
   * @param known the records of the names and the floors; null if they have to be read
   */
  private Taken take(
      Collection<String> names, Owner owner, Duration ttl, @Nullable Map<String, Stored> known)
      throws LeaseException {
    Set<String> asked =
        records.readsInOneRequest() ? withFloors(names) : new LinkedHashSet<>(names);
    Map<String, Stored> found = new HashMap<>();
    Map<String, Sighting> seen =
        look(
            names,
            () -> {
              found.putAll(known == null ? view.read(asked) : view.resolve(known));
              return found;
            });
    long now = clock.getAsLong();
    Map<String, Sighting> free = new LinkedHashMap<>();
    List<Stored> repairs = new ArrayList<>();
    seen.forEach(
        (name, sighting) -> {
          if (sighting.isHeld()) {
            releases.taken(name);
          }
          if (isFree(sighting, owner, now)) {
            free.put(name, sighting);
          } else {
            refused.remove(name);
            raiseLowToken(sighting).ifPresent(repairs::add);
          }
        });
    tryToWrite(repairs);
    if (names.size() > 1) {
      free.keySet().removeIf(name -> refused.rests(name, now));
    }
    if (free.isEmpty()) {
      return Taken.NOTHING;
    }
    long floor = storedFloor(found);
    long keyFloor =
        free.keySet().stream().anyMatch(KeyedNames::isKey)
            ? storedFloor(found, KEY_FLOOR)
            : TokenFloor.NONE;
    List<Stored> writes = new ArrayList<>();
    free.forEach(
        (name, sighting) -> {
          if (sighting.record() == null && sighting.token() > floor) {
            sightings.warnOfLoss(name, sighting.token(), now);
          }
          // J14: the grant erases the reservation, and may end before any job has renewed it.
          RecordMarks.reservation(sighting).ifPresent(time -> reservations.extend(name, time));
          long gone = KeyedNames.isKey(name) ? keyFloor : sightings.forgottenToken();
          long highest = Math.max(sighting.token(), gone);
          long token = Math.max(floor, highest) + 1;
          writes.add(new Stored(new LeaseRecord(name, owner, token, ttl, ""), sighting.version()));
        });
    Optional<Taken> inOneRequest = writeThenRead(writes, names);
    if (inOneRequest.isPresent()) {
      return inOneRequest.get();
    }
    WriteResults results = new SessionView(records, owner.instance()::equals).writeAll(writes);
    noteFailures(names, results.failed(), ttl);
    return new Taken(granted(writes, results.written()), null);
  }

  /** Notes the grants among the writes, and returns them. */
  private List<Grant> granted(List<Stored> writes, Set<String> written) {
    List<Grant> grants = new ArrayList<>();
    for (Stored write : writes) {
      LeaseRecord record = write.record();
      if (written.contains(record.name())) {
        sightings.granted(record, moment());
        releases.taken(record.name());
        refused.remove(record.name());
        Owner owner = Objects.requireNonNull(record.holder());
        grants.add(new Grant(record.name(), owner, record.ttl(), record.token()));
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

  /** F1: each grant reads the floor, and a replica that only waits sends no request for it. */
  private long storedFloor(Map<String, Stored> found) throws LeaseException {
    return storedFloor(found, FLOOR);
  }

  private long storedFloor(Map<String, Stored> found, String name) throws LeaseException {
    return token((records.readsInOneRequest() ? found : records.read(List.of(name))).get(name));
  }

  private static long token(@Nullable Stored floor) {
    return floor == null ? TokenFloor.NONE : floor.record().token();
  }

  /** Reads, and returns the sightings of these names or, without names, of the whole answer. */
  private Map<String, Sighting> look(
      Collection<String> names, Outages.Read<Map<String, Stored>> read) throws LeaseException {
    long sentOrder = sightings.nextOrder();
    Map<String, Stored> found = outages.watch(read);
    // After the answer: the holder may have renewed it while the question was under way.
    Moment now = moment();
    Map<String, Sighting> seen = new LinkedHashMap<>();
    for (String name : names.isEmpty() ? found.keySet() : names) {
      seen.put(name, sightings.see(name, found.get(name), sentOrder, now));
    }
    sightings.forgetUnused(now.nanos());
    return seen;
  }

  private Moment moment() {
    return new Moment(clock.getAsLong(), sightings.nextOrder(), outages.count());
  }

  private boolean isFree(Sighting sighting, Owner owner, long nowNanos) {
    if (RecordMarks.isReservedAgainst(owner, sighting, nowNanos)) {
      return false;
    }
    LeaseRecord record = sighting.record();
    boolean isOffered =
        record != null
            && (owner.equals(record.holder())
                || (record.holder() == null && isWanted(record, owner)));
    return isOffered
        ? sighting.doubt().isOver(nowNanos)
        : hasExpired(sighting, sighting.ttl(), nowNanos);
  }

  private boolean isWanted(LeaseRecord free, Owner owner) {
    return free.isWantedBy(owner) || releases.admits(free.name(), free.wanted());
  }

  private boolean hasExpired(Sighting sighting, Duration time, long nowNanos) {
    return sighting.isOlderThan(time, nowNanos)
        && sighting.doubt().isOver(nowNanos)
        && !(sighting.isHeld() && outages.isHeadStart(sighting.since().outages(), sighting.ttl()));
  }

  /**
   * G10: a fence refuses a holder with a token from before a restore. This write ends its grant,
   * and it takes the name again with a higher token.
   */
  private static Optional<Stored> raiseLowToken(Sighting sighting) {
    return Optional.ofNullable(sighting.record())
        .filter(record -> sighting.isRenewedBelow())
        .map(record -> new Stored(record.raisedTo(sighting.token()), sighting.version()));
  }

  private void tryToWrite(List<Stored> writes) {
    try {
      if (!writes.isEmpty()) {
        view.writeAll(writes.stream().limit(records.callPolicy().namesPerCall()).toList());
      }
    } catch (LeaseException unwritten) {
      // The result of the call is right without it, and the next call tries again.
    }
  }

  @Override
  public Map<Grant, Renewal> renew(Collection<Grant> grants) throws LeaseException {
    sightings.forgetUnused(clock.getAsLong());
    Map<String, LeaseRecord> held = new LinkedHashMap<>();
    grants.forEach(grant -> held.put(grant.name(), LeaseRecord.of(grant)));
    Set<String> touched = sessions.renew(List.copyOf(held.values()));
    RecordUpdate update =
        changeHeld(
            grants.stream().filter(grant -> !touched.contains(grant.name())).toList(),
            (record, grant) -> record.withTtlOfAtLeast(grant.ttl()));
    Map<Grant, Renewal> renewals = new LinkedHashMap<>();
    for (Grant grant : grants) {
      if (update.failed.containsKey(grant.name())) {
        continue;
      }
      refused.remove(grant.name());
      LeaseRecord record =
          (touched.contains(grant.name()) ? held : update.written).get(grant.name());
      if (record == null || !record.isHeldBy(grant)) {
        renewals.put(grant, Renewal.LOST);
      } else if (record.isWantedBy(grant.owner())) {
        renewals.put(grant, Renewal.RENEWED);
      } else {
        releases.askedFor(grant.name());
        renewals.put(grant, Renewal.WANTED_ELSEWHERE);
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
    UnaryOperator<LeaseRecord> release = record -> RecordMarks.released(record, reservations);
    Set<String> written = sessions.releaseUnread(grants, release);
    written.forEach(sightings::released);
    RecordUpdate update =
        changeHeld(
            grants.stream().filter(grant -> !written.contains(grant.name())).toList(),
            (record, grant) -> release.apply(record));
    update.written.keySet().forEach(sightings::released);
    update.requireSuccess();
  }

  /** Changes each record that one of these grants still holds. */
  private RecordUpdate changeHeld(
      Collection<Grant> grants, BiFunction<LeaseRecord, Grant, LeaseRecord> change) {
    Map<String, List<Grant>> byName =
        grants.stream().collect(groupingBy(Grant::name, LinkedHashMap::new, toList()));
    return sessions.detach(
        byName.keySet(),
        (name, record) ->
            record == null
                ? null
                : byName.getOrDefault(name, List.of()).stream()
                    .filter(record::isHeldBy)
                    .findFirst()
                    .map(grant -> change.apply(record, grant))
                    .orElse(null));
  }

  @Override
  public void prefer(String name, String candidate) throws LeaseException {
    change(name, record -> record.wantedBy(candidate));
  }

  @Override
  public Optional<String> lastPreferred(String name) {
    return sightings.wanted(name).map(Reservations::target).filter(target -> !target.isEmpty());
  }

  @Override
  public boolean prefer(String name, String candidate, long token) throws LeaseException {
    // It also writes an unchanged record, since only a write proves that the grant lasts.
    RecordUpdate update =
        RecordUpdate.run(
            view,
            List.of(name),
            (same, record) ->
                record != null && record.holder() != null && record.token() == token
                    ? record.wantedBy(candidate)
                    : null);
    update.requireSuccess();
    return !update.written.isEmpty();
  }

  /** Changes one record, and creates it if it is missing. */
  private void change(String name, UnaryOperator<LeaseRecord> change) throws LeaseException {
    RecordUpdate.Edit edit =
        (same, present) -> {
          LeaseRecord next = change.apply(present == null ? LeaseRecord.unused(name) : present);
          return next.equals(present) ? null : next;
        };
    RecordUpdate.run(view, List.of(name), edit).requireSuccess();
  }

  @Override
  public Optional<Leader> observe(String name) throws LeaseException {
    return Objects.requireNonNull(observeSeveral(List.of(name)).get(name));
  }

  @Override
  public Map<String, Optional<Leader>> observeSeveral(List<String> names) throws LeaseException {
    int most = records.readsInOneRequest() ? records.callPolicy().namesPerCall() : 1;
    List<String> read = names.stream().limit(most).toList();
    Map<String, Optional<Leader>> holders = new HashMap<>();
    look(read, () -> view.read(read))
        .forEach((name, sighting) -> holders.put(name, sighting.holder(clock.getAsLong())));
    return holders;
  }

  @Override
  public Map<String, Optional<Leader>> lastSeen(Collection<String> names) {
    Map<String, Optional<Leader>> holders = new HashMap<>();
    names.forEach(name -> holders.put(name, sightings.holder(name)));
    return holders;
  }

  @Override
  public Map<String, Leader> holders(String prefix) throws LeaseException {
    Map<String, Sighting> seen = look(List.of(), () -> view.list(prefix));
    long now = clock.getAsLong();
    Map<String, Leader> holders = new HashMap<>();
    List<Stored> repairs = new ArrayList<>();
    seen.forEach(
        (name, sighting) -> {
          sighting.holder(now).ifPresent(held -> holders.put(name, held));
          raiseLowToken(sighting).or(() -> clearAbandoned(sighting, now)).ifPresent(repairs::add);
        });
    tryToWrite(repairs);
    return holders;
  }

  /**
   * Releases records that nobody has taken over from a dead holder. Each new client would otherwise
   * count that holder for a ttl. The condition is that of a take-over (rule G3), with a second ttl
   * in which nothing competes with one.
   */
  private Optional<Stored> clearAbandoned(Sighting sighting, long now) {
    Duration time = sighting.ttl().multipliedBy(2);
    return Optional.ofNullable(sighting.record())
        .filter(record -> record.holder() != null && hasExpired(sighting, time, now))
        .map(record -> RecordMarks.released(record, reservations))
        .map(record -> new Stored(record.raisedTo(sighting.token()), sighting.version()));
  }

  @Override
  public Optional<Duration> sinceUnmarkedLeader(String name) {
    // Only names with jobs are asked for, and a follower may have to clear an abandoned one.
    reservations.extend(name, Duration.ZERO);
    return sightings.sinceUnmarkedLeader(name, clock.getAsLong());
  }

  @Override
  public boolean reserve(String name, Duration time) {
    reservations.extend(name, time);
    return true;
  }

  @Override
  public void forget(String name) {
    reservations.forget(name);
  }

  /** Returns the version in which a name was last seen. It changes with each renewal. */
  public String seenVersion(String name) {
    return sightings.version(name);
  }

  /** Returns the other holder that the latest read of a name has found alive. It sends nothing. */
  public Optional<Leader> seenHolder(String name) {
    // O6: a request can lose a race against this client's own release, or against a sweep (Y1).
    return sightings.shows(name, asker) ? Optional.empty() : sightings.holder(name);
  }

  /** The number of names in memory (rule G14). */
  int rememberedNames() {
    return sightings.size();
  }

  @Override
  public void onChange(Runnable hint) {
    records.onChange(hint);
  }

  @Override
  public Optional<JobStore> jobStore() {
    return records.jobStore();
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

  /** The records of keys, for their sweep. */
  final class Keys implements KeyRecords<Stored> {
    @Override
    public boolean hasMark(Class<? extends Annotation> mark) {
      return records.getClass().isAnnotationPresent(mark);
    }

    @Override
    public List<Stored> list(String prefix, int most) throws LeaseException {
      // A long or refused list is no outage, which would delay the take-over of other names.
      Map<String, Stored> found = view.list(prefix, most);
      sightings.seeKeys(prefix, found, found.size() < most, moment());
      return List.copyOf(found.values());
    }

    /** A holder counts until its release, since a late answer makes a live one look expired. */
    @Override
    public @Nullable Set<String> held(String prefix) throws LeaseException {
      List<Stored> listed = list(prefix, KeyedNames.MOST_LISTED);
      if (listed.size() >= KeyedNames.MOST_LISTED) {
        return null;
      }
      return listed.stream()
          .map(Stored::record)
          .filter(record -> record.holder() != null)
          .map(LeaseRecord::name)
          .collect(toSet());
    }

    @Override
    public HolderList holders(String prefix, int enough) throws LeaseException {
      Map<String, Stored> found = view.listHeld(prefix, enough);
      Moment now = moment();
      Map<String, Leader> holders = new HashMap<>();
      found.forEach(
          (name, stored) ->
              sightings
                  .see(name, stored, now.order(), now)
                  .holder(now.nanos())
                  .ifPresent(holder -> holders.put(name, holder)));
      return new HolderList(holders, found.size() < enough);
    }

    @Override
    public void sweep(List<Stored> listed) throws LeaseException {
      List<Stored> free = new ArrayList<>();
      List<Stored> abandoned = new ArrayList<>();
      long now = clock.getAsLong();
      for (Stored stored : listed) {
        if (stored.record().holder() == null) {
          free.add(stored);
        } else {
          sightings
              .ofKey(stored.record().name())
              .flatMap(sighting -> clearAbandoned(sighting, now))
              .ifPresent(abandoned::add);
        }
      }
      if (!abandoned.isEmpty()) {
        view.writeAll(abandoned);
      }
      if (!free.isEmpty()) {
        long top = free.stream().mapToLong(stored -> stored.record().token()).max().orElseThrow();
        change(KEY_FLOOR, record -> record.raisedTo(top));
        lastFloor = null;
        view.delete(free);
      }
    }
  }
}
