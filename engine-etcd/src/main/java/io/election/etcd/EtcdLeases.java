package io.election.etcd;

import io.election.api.Leader;
import io.election.api.lease.Grant;
import io.election.api.lease.LeaseBackend;
import io.election.api.lease.LeaseException;
import io.election.api.lease.Owner;
import io.election.api.lease.Renewal;
import io.election.api.lease.TokenFloor;
import io.etcd.jetcd.api.KeyValue;
import io.etcd.jetcd.api.LeaseKeepAliveResponse;
import io.etcd.jetcd.api.RangeResponse;
import io.etcd.jetcd.api.RequestOp;
import io.etcd.jetcd.api.TxnRequest;
import io.etcd.jetcd.api.TxnResponse;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Leases of etcd. Who leads a name has a key there, which is gone when its lease ends. The token is
 * the revision in which the key was made, plus the floor for tokens at that time.
 *
 * <p>Names that are won together get a lease of their own, and join the others of the process when
 * they are renewed. So if nobody hears that they were won, nobody renews them, and they come free.
 */
public final class EtcdLeases implements LeaseBackend {

  /** etcd takes 128 steps at once, unless it is told otherwise. */
  private static final int MOST_NAMES_AT_ONCE = 50;

  private static final int MOST_TRIES = 3;

  private final Etcd etcd;
  private final Duration ttl;

  /** By which lease each name is held. */
  private final Map<Grant, Long> leases = new ConcurrentHashMap<>();

  /** A floor that etcd may not have yet. */
  private volatile long unstoredFloor = TokenFloor.NONE;

  /**
   * What stands in the keys of an election.
   *
   * @param leader null if nobody leads
   * @param wanted who is to lead; null if it does not matter
   */
  private record Seen(String name, @Nullable KeyValue leader, @Nullable KeyValue wanted) {

    boolean isLedBy(Owner owner) {
      return leader != null && EtcdKeys.isOf(owner, leader);
    }

    boolean isWantedBy(Owner owner) {
      return wanted == null || wanted.getValue().toStringUtf8().equals(owner.name());
    }
  }

  /**
   * @param ttl the shortest that is asked for; an etcd that does not answer is given up in time
   */
  public EtcdLeases(EtcdCluster cluster, Duration ttl) {
    this(new EtcdConnection(cluster, ttl.dividedBy(8)), ttl);
  }

  EtcdLeases(Etcd etcd, Duration ttl) {
    this.etcd = etcd;
    this.ttl = ttl;
  }

  @Override
  public List<Grant> acquire(Collection<String> names, Owner owner, Duration ttl)
      throws LeaseException {
    storeFloor();
    List<String> free = new ArrayList<>();
    List<RequestOp> forgotten = new ArrayList<>();
    for (Seen seen : look(names, new HashSet<>())) {
      if (seen.leader() != null && seen.isLedBy(owner)) {
        forgotten.add(EtcdKeys.of(seen.name()).free(seen.leader().getCreateRevision()));
        free.add(seen.name());
      } else if (seen.leader() == null && seen.isWantedBy(owner)) {
        free.add(seen.name());
      }
    }
    if (free.isEmpty()) {
      return List.of();
    }
    change(forgotten);
    EtcdFloor floor = storedFloor();
    long lease = newLease(ttl);
    List<Long> revisions =
        change(free.stream().map(name -> EtcdKeys.of(name).take(owner, floor, lease)).toList());
    List<Grant> grants = new ArrayList<>();
    for (int index = 0; index < free.size(); index++) {
      if (revisions.get(index) > 0) {
        grants.add(new Grant(free.get(index), owner, ttl, floor.value() + revisions.get(index)));
      }
    }
    leases.keySet().removeIf(before -> free.contains(before.name()));
    grants.forEach(grant -> leases.put(grant, lease));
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
          || change(List.of(stored.raise(unstoredFloor))).get(0) > 0) {
        unstoredFloor = TokenFloor.NONE;
      }
    }
  }

  private EtcdFloor storedFloor() throws LeaseException {
    return EtcdFloor.of(
        value(etcd.transact(TxnRequest.newBuilder().addSuccess(EtcdFloor.look()).build()), 0));
  }

  /** etcd counts in whole seconds. */
  private long newLease(Duration ttl) throws LeaseException {
    return etcd.grant(ttl.plusSeconds(1).minusNanos(1).toSeconds()).getID();
  }

  /**
   * @param terms of etcd's leaders that have confirmed it are added
   */
  private List<Seen> look(Collection<String> names, Set<Long> terms) throws LeaseException {
    List<Seen> found = new ArrayList<>();
    for (List<String> some : batches(List.copyOf(names))) {
      TxnRequest.Builder looks = TxnRequest.newBuilder();
      some.forEach(name -> looks.addAllSuccess(EtcdKeys.of(name).look()));
      TxnResponse answer = etcd.transact(looks.build());
      terms.add(answer.getHeader().getRaftTerm());
      for (int index = 0; index < some.size(); index++) {
        found.add(
            new Seen(some.get(index), value(answer, 2 * index), value(answer, 2 * index + 1)));
      }
    }
    return found;
  }

  private static @Nullable KeyValue value(TxnResponse answer, int index) {
    RangeResponse range = answer.getResponses(index).getResponseRange();
    return range.getKvsCount() == 0 ? null : range.getKvs(0);
  }

  /**
   * Takes these steps.
   *
   * @return for each, the revision in which it was done, or 0 if its condition was not met
   */
  private List<Long> change(List<RequestOp> steps) throws LeaseException {
    List<Long> revisions = new ArrayList<>();
    for (List<RequestOp> some : batches(steps)) {
      TxnResponse answer = etcd.transact(TxnRequest.newBuilder().addAllSuccess(some).build());
      answer
          .getResponsesList()
          .forEach(
              step ->
                  revisions.add(
                      step.getResponseTxn().getSucceeded() ? answer.getHeader().getRevision() : 0));
    }
    return revisions;
  }

  private static <T> List<List<T>> batches(List<T> all) {
    List<List<T>> batches = new ArrayList<>();
    for (int from = 0; from < all.size(); from += MOST_NAMES_AT_ONCE) {
      batches.add(all.subList(from, Math.min(all.size(), from + MOST_NAMES_AT_ONCE)));
    }
    return batches;
  }

  /**
   * A leader of etcd that was replaced and has not heard of it keeps leases alive that only it
   * believes in. But a read is confirmed by a majority: if it comes later and finds etcd in the
   * same term, the true leader has kept them alive.
   */
  @Override
  public Map<Grant, Renewal> renew(Collection<Grant> grants) throws LeaseException {
    for (int tries = 0; tries < MOST_TRIES; tries++) {
      Set<Long> terms = new HashSet<>();
      Set<Long> alive = keepAlive(grants, terms);
      List<Seen> found = look(grants.stream().map(Grant::name).toList(), terms);
      if (terms.size() == 1) {
        Map<Grant, Renewal> renewals = new LinkedHashMap<>();
        int index = 0;
        for (Grant grant : grants) {
          judge(grant, found.get(index++), alive, renewals);
        }
        gather(renewals.keySet(), found);
        return renewals;
      }
    }
    throw new LeaseException("etcd changes its leader all the time", null);
  }

  /**
   * @return the leases of these grants that go on
   */
  private Set<Long> keepAlive(Collection<Grant> grants, Set<Long> terms) throws LeaseException {
    Set<Long> alive = new HashSet<>();
    for (Long lease : leasesOf(grants)) {
      LeaseKeepAliveResponse answer = etcd.keepAlive(lease);
      if (answer.getTTL() > 0) {
        alive.add(lease);
        terms.add(answer.getHeader().getRaftTerm());
      }
    }
    return alive;
  }

  private Set<Long> leasesOf(Collection<Grant> grants) {
    return grants.stream()
        .map(leases::get)
        .filter(Objects::nonNull)
        .collect(Collectors.toCollection(TreeSet::new));
  }

  private void judge(Grant grant, Seen seen, Set<Long> alive, Map<Grant, Renewal> renewals) {
    KeyValue leader = seen.leader();
    if (leader == null || EtcdKeys.token(leader) != grant.token()) {
      leases.remove(grant);
      renewals.put(grant, Renewal.LOST);
      return;
    }
    // It may have moved, and the answer was lost.
    leases.put(grant, leader.getLease());
    if (alive.contains(leader.getLease())) {
      renewals.put(
          grant, seen.isWantedBy(grant.owner()) ? Renewal.RENEWED : Renewal.WANTED_ELSEWHERE);
    }
  }

  /** Has one lease hold all of them, so that the next renewal asks for that one alone. */
  private void gather(Collection<Grant> grants, List<Seen> found) throws LeaseException {
    Set<Long> several = leasesOf(grants);
    if (several.size() > 1) {
      long common = several.iterator().next();
      change(
          revisions(grants, found).entrySet().stream()
              .filter(held -> leases.getOrDefault(held.getKey(), common) != common)
              .map(
                  held ->
                      EtcdKeys.of(held.getKey().name())
                          .move(held.getKey(), held.getValue(), common))
              .toList());
    }
  }

  @Override
  public void release(Collection<Grant> grants) throws LeaseException {
    leases.keySet().removeAll(grants);
    List<Seen> found = look(grants.stream().map(Grant::name).toList(), new HashSet<>());
    change(
        revisions(grants, found).entrySet().stream()
            .map(held -> EtcdKeys.of(held.getKey().name()).free(held.getValue()))
            .toList());
  }

  /** The revision in which its key was made, for each of these grants that still has one. */
  private static Map<Grant, Long> revisions(Collection<Grant> grants, List<Seen> found) {
    Map<String, KeyValue> keys = new HashMap<>();
    for (Seen seen : found) {
      if (seen.leader() != null) {
        keys.put(seen.name(), seen.leader());
      }
    }
    Map<Grant, Long> revisions = new LinkedHashMap<>();
    for (Grant grant : grants) {
      KeyValue key = keys.get(grant.name());
      if (key != null && EtcdKeys.token(key) == grant.token()) {
        revisions.put(grant, key.getCreateRevision());
      }
    }
    return revisions;
  }

  @Override
  public Optional<Leader> observe(String name) throws LeaseException {
    return Optional.ofNullable(look(List.of(name), new HashSet<>()).get(0).leader())
        .map(EtcdKeys::leader);
  }

  /** Keeps the name for a ttl. */
  @Override
  public void prefer(String name, String candidate) throws LeaseException {
    RequestOp want = EtcdKeys.of(name).want(candidate, newLease(ttl));
    etcd.transact(TxnRequest.newBuilder().addSuccess(want).build());
  }

  @Override
  public void onChange(Runnable hint) {
    etcd.onChange(hint);
  }

  @Override
  public String description() {
    return "etcd; if it is restored from a backup, tokens can come twice";
  }

  @Override
  public void close() {
    etcd.close();
  }
}
