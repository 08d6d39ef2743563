package io.election.etcd;

import io.election.api.Leader;
import io.election.api.internal.LeaderMarks;
import io.election.api.lease.Grant;
import io.election.api.lease.JobStore;
import io.election.api.lease.LeaseBackend;
import io.election.api.lease.LeaseException;
import io.election.api.lease.Owner;
import io.election.api.lease.Renewal;
import io.election.api.lease.TokenFloor;
import io.election.client.lease.internal.KeyRecords;
import io.election.client.lease.internal.OrderedReleases;
import io.election.client.lease.internal.Outages;
import io.election.client.lease.internal.Reservations;
import io.election.etcd.EtcdBatches.Seen;
import io.etcd.jetcd.api.KeyValue;
import io.etcd.jetcd.api.MemberListRequest;
import io.etcd.jetcd.api.MemberListResponse;
import io.etcd.jetcd.api.RequestOp;
import io.etcd.jetcd.api.ResponseOp;
import io.etcd.jetcd.api.TxnRequest;
import io.etcd.jetcd.api.TxnResponse;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;
import javax.net.ssl.SSLContext;
import org.jspecify.annotations.Nullable;

/**
 * Leases of etcd. The leader of a name has a key there, which is gone when its lease ends. The
 * token is the revision in which the key was made, plus the floor for tokens at that time. {@link
 * EtcdElections} opens a client on this backend.
 *
 * <p>Names that are won together get leases of their own, and join the others of the process when
 * they are renewed. So if nobody hears that they were won, nobody renews them, and they come free.
 */
@KeyRecords.Quick
public final class EtcdLeases implements LeaseBackend, LeaderMarks {

  private static final int MOST_TRIES = 3;

  private final Etcd etcd;
  private final Duration ttl;
  private final EtcdBatches batches;
  private final EtcdPacking packing;
  private final EtcdHoldings holdings;
  private final EtcdRestores restores;
  private final OrderedReleases releases = new OrderedReleases();
  private final Outages outages;
  private final Reservations reservations;
  private final EtcdMarks marks;
  private final EtcdJobs jobs;
  private final CompactionCheck compaction;

  /** The wanted names that another process held, each with the number of outages until then. */
  private final Map<String, Long> heldByOthers = new ConcurrentHashMap<>();

  /** Only the names that were being transferred when they were last observed. */
  private final Map<String, String> preferred = new ConcurrentHashMap<>();

  private volatile Map<String, Optional<Leader>> lastSeen = Map.of();

  private volatile boolean hasPassedVersionCheck;

  /** A floor that etcd may not have yet. */
  private volatile long unstoredFloor = TokenFloor.NONE;

  /**
   * Connects at the first call.
   *
   * @param ttl the shortest that is asked for; an etcd that does not answer is given up in time
   */
  public EtcdLeases(EtcdCluster cluster, Duration ttl) {
    this(cluster.checked(false), cluster::tls, System::nanoTime, ttl);
  }

  EtcdLeases(
      EtcdCluster cluster, Supplier<@Nullable SSLContext> tls, LongSupplier clock, Duration ttl) {
    this(
        new EtcdConnection(cluster, tls, ttl.dividedBy(EtcdConnection.PATIENCES_IN_TTL)),
        clock,
        ttl);
  }

  EtcdLeases(Etcd etcd, Duration ttl) {
    this(etcd, System::nanoTime, ttl);
  }

  EtcdLeases(Etcd etcd, LongSupplier clock, Duration ttl) {
    this.etcd = etcd;
    this.ttl = ttl;
    // A client asks for each name that it wants at least once in a ttl.
    this.batches = new EtcdBatches(etcd, clock, ttl.multipliedBy(2));
    this.reservations = new Reservations(clock);
    this.packing = new EtcdPacking(etcd);
    this.holdings = new EtcdHoldings(etcd, batches, packing, reservations, clock);
    this.marks = new EtcdMarks(etcd, clock);
    this.compaction = new CompactionCheck(etcd);
    this.jobs =
        new EtcdJobs(
            new EtcdBatches(etcd, clock, ttl.multipliedBy(2)),
            compaction,
            new EtcdHistories(new EtcdBatches(etcd, clock, ttl.multipliedBy(2))));
    this.restores = new EtcdRestores(clock, ttl);
    this.outages = new Outages(clock);
    outages.useTtl(ttl);
  }

  @Override
  public List<Grant> acquire(Collection<String> names, Owner owner, Duration ttl)
      throws LeaseException {
    storeFloor();
    Map<String, Seen> found = outages.watch(() -> batches.look(names).some());
    requireSafeVersion();
    if (restores.sawRevision(found.values().stream().mapToLong(Seen::revision).max().orElse(0))) {
      continueAbove(restores.highestToken());
    }
    found.forEach(marks::saw);
    lastSeen = leaders(found);
    heldByOthers.keySet().retainAll(Set.copyOf(names));
    Map<String, Seen> free = new LinkedHashMap<>();
    Map<String, RequestOp> forgotten = new LinkedHashMap<>();
    found.forEach(
        (name, seen) -> {
          KeyValue leader = seen.leader();
          KeyValue wanted = seen.wanted();
          if (leader != null && EtcdKeys.isOf(owner, leader)) {
            forgotten.put(name, EtcdKeys.of(name).free(leader.getCreateRevision()));
          } else if (leader != null) {
            restores.saw(EtcdKeys.token(leader));
            heldByOthers.put(name, outages.count());
            releases.taken(name);
            return;
          }
          boolean isReleased =
              leader == null
                  && wanted != null
                  && releases.admits(name, wanted.getValue().toStringUtf8());
          if (wanted == null
              ? !isKeptForItsHolder(name)
              : EtcdKeys.names(wanted, owner, isReleased)) {
            free.put(name, seen);
          }
        });
    batches.change(forgotten);
    return free.isEmpty() || restores.isWaiting()
        ? List.of()
        : take(free, owner, ttl, free.size() == names.size());
  }

  /** G24: a replica that has passed once is never refused, whatever member it turns to. */
  private void requireSafeVersion() throws LeaseException {
    if (hasPassedVersionCheck) {
      return;
    }
    EtcdVersion version =
        Stream.concat(etcd.version().stream(), etcd.askVersions().stream())
            .filter(EtcdVersion::mayRevokeLiveLeases)
            .findFirst()
            .orElse(null);
    if (version != null && voters() > 1) {
      throw LeaseException.permanent(
          "a cluster of etcd "
              + version
              + " can revoke a live lease when the disk of its leader stalls, and then two replicas"
              + " would lead at once; upgrade all its members to 3.4.31, 3.5.13 or later",
          null);
    }
    hasPassedVersionCheck = true;
  }

  private long voters() throws LeaseException {
    return etcd
        .ask(MemberListRequest.getDefaultInstance(), MemberListResponse.class)
        .getMembersList()
        .stream()
        .filter(member -> !member.getIsLearner())
        .count();
  }

  /** G11: its lease may have expired in an outage that this process had, too. */
  private boolean isKeptForItsHolder(String name) {
    Long outagesThen = heldByOthers.get(name);
    return outagesThen != null && outages.isHeadStart(outagesThen, ttl);
  }

  /** G10: the floor also lifts the tokens of replicas that never saw this one. */
  private void continueAbove(long token) throws LeaseException {
    raiseTokenFloor(Math.min(token, TokenFloor.HIGHEST));
    storeFloor();
  }

  /**
   * Makes the keys of names that were seen free.
   *
   * @param areAll whether the call has no other names, and so fails if these do
   */
  private List<Grant> take(Map<String, Seen> free, Owner owner, Duration ttl, boolean areAll)
      throws LeaseException {
    long highest = restores.highestToken();
    EtcdFloor floor = storedFloor();
    holdings.inheritReservations(free);
    Map<String, Long> leases = packing.newLeases(free.keySet(), ttl).some();
    Map<String, RequestOp> steps = new LinkedHashMap<>();
    leases.forEach(
        (name, lease) -> {
          KeyValue wanted = Objects.requireNonNull(free.get(name)).wanted();
          steps.put(name, EtcdKeys.of(name).take(owner, floor, wanted, lease));
        });
    holdings.taking(steps.keySet());
    EtcdBatches.Results<Long> revisions = batches.change(steps);
    List<Grant> grants = new ArrayList<>();
    (areAll ? revisions.some() : revisions.byName())
        .forEach(
            (name, revision) -> {
              if (revision > 0) {
                Grant grant = new Grant(name, owner, ttl, floor.value() + revision);
                holdings.taken(grant, revision, Objects.requireNonNull(leases.get(name)));
                marks.taken(grant, revision);
                compaction.taken(revision);
                heldByOthers.remove(name);
                releases.taken(name);
                restores.saw(grant.token());
                grants.add(grant);
              }
            });
    if (grants.stream().anyMatch(grant -> grant.token() <= highest)) {
      // The floor was lost, or the revision fell unseen.
      restores.noticed();
      continueAbove(highest);
      release(grants);
      return List.of();
    }
    return grants;
  }

  @Override
  public void raiseTokenFloor(long floor) {
    unstoredFloor = Math.max(unstoredFloor, TokenFloor.check(floor));
  }

  private void storeFloor() throws LeaseException {
    for (int tries = 0; unstoredFloor != TokenFloor.NONE; tries++) {
      if (tries == MOST_TRIES) {
        throw new LeaseException("the floor for tokens is changed by others all the time", null);
      }
      EtcdFloor stored = storedFloor();
      if (stored.value() >= unstoredFloor
          || transact(stored.raise(unstoredFloor)).getResponseTxn().getSucceeded()) {
        unstoredFloor = TokenFloor.NONE;
      }
    }
  }

  private EtcdFloor storedFloor() throws LeaseException {
    return EtcdFloor.of(EtcdBatches.key(transact(EtcdFloor.look())));
  }

  private ResponseOp transact(RequestOp operation) throws LeaseException {
    return etcd.ask(TxnRequest.newBuilder().addSuccess(operation).build(), TxnResponse.class)
        .getResponses(0);
  }

  @Override
  public Map<Grant, Renewal> renew(Collection<Grant> grants) throws LeaseException {
    Map<Grant, Renewal> renewals = holdings.renew(grants);
    renewals.forEach(
        (grant, renewal) -> {
          if (renewal == Renewal.WANTED_ELSEWHERE) {
            releases.askedFor(grant.name());
          }
        });
    return renewals;
  }

  @Override
  public void release(Collection<Grant> grants) throws LeaseException {
    grants.forEach(marks::released);
    holdings.release(grants);
    grants.stream().findFirst().ifPresent(grant -> compaction.released(grant.name()));
  }

  @Override
  public Optional<Duration> sinceUnmarkedLeader(String name) throws LeaseException {
    return marks.sinceUnmarkedLeader(name);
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

  @Override
  public Optional<JobStore> jobStore() {
    return Optional.of(jobs);
  }

  @Override
  public Optional<Leader> observe(String name) throws LeaseException {
    Optional<Seen> seen = Optional.ofNullable(batches.look(List.of(name)).all().get(name));
    seen.map(Seen::wanted)
        .map(wanted -> Reservations.target(wanted.getValue().toStringUtf8()))
        .filter(target -> !target.isEmpty())
        .ifPresentOrElse(target -> preferred.put(name, target), () -> preferred.remove(name));
    return seen.map(Seen::leader).map(EtcdKeys::leader);
  }

  @Override
  public Optional<String> lastPreferred(String name) {
    return Optional.ofNullable(preferred.get(name));
  }

  @Override
  public Map<String, Optional<Leader>> observeSeveral(List<String> names) throws LeaseException {
    return leaders(
        batches.look(names.stream().limit(EtcdBatches.NAMES_IN_TRANSACTION).toList()).some());
  }

  /** No two calls of {@link #acquire} overlap, so the latest one has read these names. */
  @Override
  public Map<String, Optional<Leader>> lastSeen(Collection<String> names) {
    return lastSeen;
  }

  private static Map<String, Optional<Leader>> leaders(Map<String, Seen> found) {
    Map<String, Optional<Leader>> leaders = new LinkedHashMap<>();
    found.forEach(
        (name, seen) ->
            leaders.put(name, Optional.ofNullable(seen.leader()).map(EtcdKeys::leader)));
    return leaders;
  }

  @Override
  public Map<String, Leader> holders(String prefix) throws LeaseException {
    return holdersIn(EtcdKeys.leadersUnder(prefix));
  }

  @Override
  public Map<String, Leader> holders(String prefix, int enough) throws LeaseException {
    return holdersIn(EtcdKeys.leadersUnder(prefix, enough));
  }

  private Map<String, Leader> holdersIn(RequestOp range) throws LeaseException {
    Map<String, Leader> holders = new LinkedHashMap<>();
    for (KeyValue key : transact(range).getResponseRange().getKvsList()) {
      restores.saw(EtcdKeys.token(key));
      holders.put(EtcdKeys.name(key), EtcdKeys.leader(key));
    }
    return holders;
  }

  /**
   * Keeps the name for the candidate while the holder drains, and for up to a ttl after that. A
   * transfer to the holder counts only if it replaces another transfer.
   */
  @Override
  public void prefer(String name, String candidate) throws LeaseException {
    Seen seen = Objects.requireNonNull(batches.look(List.of(name)).all().get(name));
    if (!leadsAlready(seen, candidate)) {
      transact(EtcdKeys.of(name).want(candidate, packing.newLease(ttl)));
    }
  }

  @Override
  public boolean prefer(String name, String candidate, long token) throws LeaseException {
    Seen seen = Objects.requireNonNull(batches.look(List.of(name)).all().get(name));
    KeyValue leader = seen.leader();
    if (leader == null || EtcdKeys.token(leader) != token) {
      return false;
    }
    return leadsAlready(seen, candidate)
        || transact(
                EtcdKeys.of(name)
                    .wantFrom(leader.getCreateRevision(), candidate, packing.newLease(ttl)))
            .getResponseTxn()
            .getSucceeded();
  }

  private static boolean leadsAlready(Seen seen, String candidate) {
    KeyValue leader = seen.leader();
    return seen.wanted() == null
        && leader != null
        && EtcdKeys.leader(leader).id().equals(candidate);
  }

  @Override
  public void onChange(Runnable hint) {
    etcd.onChange(hint);
  }

  @Override
  public Optional<String> trouble() {
    return batches.trouble().or(holdings::trouble);
  }

  /** Names the version once a member has told it. */
  @Override
  public String description() {
    return etcd.version().map(known -> "etcd " + known).orElse("etcd")
        + "; if it is restored from a backup, tokens can come twice";
  }

  @Override
  public void close() {
    etcd.close();
  }
}
