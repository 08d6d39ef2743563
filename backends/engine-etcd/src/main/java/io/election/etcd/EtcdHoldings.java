package io.election.etcd;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import io.election.api.lease.Grant;
import io.election.api.lease.LeaseException;
import io.election.api.lease.Renewal;
import io.election.api.log.QueuedLogger;
import io.election.client.lease.internal.Reservations;
import io.election.etcd.EtcdBatches.Seen;
import io.etcd.jetcd.api.KeyValue;
import io.etcd.jetcd.api.LeaseGrantRequest;
import io.etcd.jetcd.api.LeaseGrantResponse;
import io.etcd.jetcd.api.LeaseKeepAliveRequest;
import io.etcd.jetcd.api.LeaseKeepAliveResponse;
import io.etcd.jetcd.api.LeaseTimeToLiveRequest;
import io.etcd.jetcd.api.LeaseTimeToLiveResponse;
import io.etcd.jetcd.api.RequestOp;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Renews the keys that a process holds. They share one lease of etcd, so that one request keeps
 * them all alive.
 *
 * <p>A shared lease also keeps stray keys alive: those of a failed release, of a grant that the
 * client has given up, and of an acquisition whose answer was lost. So each renewal lists the keys
 * on the lease. If one is stray, the others move to a new lease, and the old one expires with it.
 */
final class EtcdHoldings {

  private static final Logger LOG = QueuedLogger.create();
  private static final int MOST_TRIES = 3;

  private final Etcd etcd;
  private final EtcdBatches batches;
  private final Reservations reservations;
  private final Map<Grant, Placement> placements = new ConcurrentHashMap<>();

  /** Names whose keys are about to be deleted, and are no reason to move all others. */
  private final Set<String> releasing = ConcurrentHashMap.newKeySet();

  /** Until two keys have shared a lease, no lease needs to be listed. */
  private volatile boolean hasShared;

  /**
   * The leases on which the life of a key depends.
   *
   * @param revision in which the key was last written
   * @param leases its own, and the targets of unanswered moves: etcd may apply one of those until
   *     the key is written again
   */
  private record Placement(long revision, Set<Long> leases) {

    Placement or(long lease) {
      Set<Long> more = new HashSet<>(leases);
      more.add(lease);
      return new Placement(revision, more);
    }
  }

  /** The findings of one renewal about leases. */
  private static final class Findings {
    final Set<Long> alive = new HashSet<>();
    final Set<Long> expired = new HashSet<>();
    final Set<Long> withStrayKeys = new HashSet<>();

    /** The Raft terms of all answers. */
    final Set<Long> terms = new HashSet<>();

    @Nullable LeaseException failure;
  }

  EtcdHoldings(Etcd etcd, EtcdBatches batches, Reservations reservations) {
    this.etcd = etcd;
    this.batches = batches;
    this.reservations = reservations;
  }

  /** Makes a lease. etcd counts in whole seconds, and has a minimum of its own. */
  long newLease(Duration ttl) throws LeaseException {
    long seconds = ttl.plusSeconds(1).minusNanos(1).toSeconds();
    return etcd.ask(
            LeaseGrantRequest.newBuilder().setTTL(seconds).build(), LeaseGrantResponse.class)
        .getID();
  }

  /** Notes that keys of these names are about to be made on one lease. */
  void taking(Set<String> names) {
    if (names.size() > 1) {
      hasShared = true;
    }
    placements.keySet().removeIf(before -> names.contains(before.name()));
  }

  void taken(Grant grant, long revision, long lease) {
    placements.put(grant, new Placement(revision, Set.of(lease)));
  }

  /** See {@link io.election.api.lease.LeaseBackend#release}. */
  void release(Collection<Grant> grants) throws LeaseException {
    List<String> names = grants.stream().map(Grant::name).toList();
    releasing.addAll(names);
    try {
      grants.forEach(placements::remove);
      EtcdBatches.Results<Seen> found = batches.look(names);
      Map<String, RequestOp> steps = new LinkedHashMap<>();
      Duration longest =
          names.stream().map(this::reserved).max(Duration::compareTo).orElse(Duration.ZERO);
      long lease = longest.isZero() ? EtcdKeys.NO_LEASE : newLease(longest);
      for (Grant grant : grants) {
        Seen seen = found.byName().get(grant.name());
        KeyValue key = keyOf(grant, seen);
        if (seen != null && key != null) {
          EtcdKeys keys = EtcdKeys.of(grant.name());
          steps.put(
              grant.name(),
              longest.isZero() || reserved(grant.name()).isZero()
                  ? keys.free(key.getCreateRevision())
                  : keys.freeAndReserve(key.getCreateRevision(), seen.wanted(), lease));
        }
      }
      batches.change(steps).all();
      found.all();
    } finally {
      names.forEach(releasing::remove);
    }
  }

  private Duration reserved(String name) {
    return reservations.remaining(name).orElse(Duration.ZERO);
  }

  /** J14: a grant erases a reservation, and may end before any job has renewed it. */
  void inheritReservations(Map<String, Seen> free) throws LeaseException {
    List<String> names = new ArrayList<>();
    List<Message> requests = new ArrayList<>();
    free.forEach(
        (name, seen) -> {
          KeyValue wanted = seen.wanted();
          if (wanted != null && Reservations.isIn(wanted.getValue().toStringUtf8())) {
            names.add(name);
            requests.add(LeaseTimeToLiveRequest.newBuilder().setID(wanted.getLease()).build());
          }
        });
    List<Etcd.Reply> replies = etcd.ask(requests);
    for (int index = 0; index < replies.size(); index++) {
      if (replies.get(index).answer() instanceof LeaseTimeToLiveResponse lease) {
        // etcd rounds down, and answers -1 for an expired lease.
        reservations.extend(names.get(index), Duration.ofSeconds(lease.getTTL() + 1));
      }
    }
  }

  private static @Nullable KeyValue keyOf(Grant grant, @Nullable Seen seen) {
    KeyValue key = seen == null ? null : seen.leader();
    return key != null && EtcdKeys.token(key) == grant.token() ? key : null;
  }

  /**
   * See {@link io.election.api.lease.LeaseBackend#renew}.
   *
   * <p>A leader of etcd that was replaced and has not heard of it keeps leases alive that only it
   * believes in. But a read is confirmed by a majority: if it comes later and finds etcd in the
   * same term, the true leader has kept them alive.
   */
  Map<Grant, Renewal> renew(Collection<Grant> grants) throws LeaseException {
    List<String> names = grants.stream().map(Grant::name).toList();
    grants.forEach(grant -> placements.putIfAbsent(grant, new Placement(0, Set.of())));
    for (int tries = 0; tries < MOST_TRIES; tries++) {
      Findings findings = keepAlive(grants);
      Map<String, Seen> found = batches.look(names).some();
      found.values().forEach(seen -> findings.terms.add(seen.term()));
      if (findings.terms.size() <= 1) {
        return conclude(grants, found, findings);
      }
    }
    throw new LeaseException("etcd changes its leader all the time", null);
  }

  private Findings keepAlive(Collection<Grant> grants) throws LeaseException {
    Set<Long> distinct = new TreeSet<>();
    Set<String> expected = new HashSet<>(releasing);
    for (Grant grant : grants) {
      expected.add(grant.name());
      Placement placement = placements.get(grant);
      if (placement != null) {
        distinct.addAll(placement.leases());
      }
    }
    List<Long> leases = List.copyOf(distinct);
    List<Message> requests = new ArrayList<>();
    leases.forEach(lease -> requests.add(keepAliveRequest(lease)));
    if (hasShared) {
      leases.forEach(
          lease ->
              requests.add(LeaseTimeToLiveRequest.newBuilder().setID(lease).setKeys(true).build()));
    }
    List<Etcd.Reply> replies = etcd.ask(requests);
    expected.addAll(releasing);
    Findings findings = new Findings();
    for (int index = 0; index < replies.size(); index++) {
      Long lease = leases.get(index % leases.size());
      Etcd.Reply reply = replies.get(index);
      if (reply.answer() instanceof LeaseKeepAliveResponse kept) {
        if (kept.getTTL() > 0) {
          findings.alive.add(lease);
          findings.terms.add(kept.getHeader().getRaftTerm());
        } else {
          findings.expired.add(lease);
        }
      } else if (index < leases.size()) {
        findings.failure = reply.failure();
      } else if (hasStrayKey(reply, expected)) {
        findings.withStrayKeys.add(lease);
      }
    }
    return findings;
  }

  private static Message keepAliveRequest(long lease) {
    return LeaseKeepAliveRequest.newBuilder().setID(lease).build();
  }

  /** etcd refuses the list if the user may no longer read one of the keys. */
  private static boolean hasStrayKey(Etcd.Reply list, Set<String> expected) {
    if (list.answer() instanceof LeaseTimeToLiveResponse listed) {
      for (ByteString key : listed.getKeysList()) {
        if (key.startsWith(EtcdKeys.LEADERS)
            && !expected.contains(key.substring(EtcdKeys.LEADERS.size()).toStringUtf8())) {
          return true;
        }
      }
    }
    return list.isRefused();
  }

  private Map<Grant, Renewal> conclude(
      Collection<Grant> grants, Map<String, Seen> found, Findings findings) throws LeaseException {
    Map<Grant, Renewal> renewals = new LinkedHashMap<>();
    Map<Duration, Map<Grant, KeyValue>> renewedByTtl = new HashMap<>();
    Set<Long> preferences = new TreeSet<>();
    for (Grant grant : grants) {
      Seen seen = found.get(grant.name());
      if (seen == null) {
        continue;
      }
      KeyValue key = keyOf(grant, seen);
      if (key == null) {
        placements.remove(grant);
        renewals.put(grant, Renewal.LOST);
      } else if (isKeptAlive(grant, key, findings)) {
        renewedByTtl.computeIfAbsent(grant.ttl(), ttl -> new LinkedHashMap<>()).put(grant, key);
        KeyValue wanted = seen.wanted();
        if (wanted == null || EtcdKeys.names(wanted, grant.owner())) {
          renewals.put(grant, Renewal.RENEWED);
        } else {
          renewals.put(grant, Renewal.WANTED_ELSEWHERE);
          preferences.add(wanted.getLease());
        }
      }
    }
    if (renewals.isEmpty() && findings.failure != null) {
      throw findings.failure;
    }
    try {
      // A preference lasts one ttl, and the holder may drain for longer.
      preferences.remove(EtcdKeys.NO_LEASE);
      etcd.ask(preferences.stream().map(EtcdHoldings::keepAliveRequest).toList());
      for (Map.Entry<Duration, Map<Grant, KeyValue>> renewed : renewedByTtl.entrySet()) {
        gather(renewed.getValue(), renewed.getKey(), findings);
      }
    } catch (LeaseException failure) {
      LOG.log(Level.DEBUG, "names are renewed, and the next renewal tidies up etcd", failure);
    }
    return renewals;
  }

  /** Notes where the key is, and tells whether it lasts for a ttl wherever it may go. */
  private boolean isKeptAlive(Grant grant, KeyValue key, Findings findings) {
    Placement placement =
        placements.computeIfPresent(
            grant,
            (same, before) -> {
              Set<Long> leases = new HashSet<>();
              if (before.revision() == key.getModRevision()) {
                leases.addAll(before.leases());
                leases.removeAll(findings.expired);
              }
              leases.add(key.getLease());
              return new Placement(key.getModRevision(), leases);
            });
    return placement != null && findings.alive.containsAll(placement.leases());
  }

  /** Moves renewed keys to the lease that has most of them and no stray key, or to a new one. */
  private void gather(Map<Grant, KeyValue> keys, Duration ttl, Findings findings)
      throws LeaseException {
    Map<Long, Long> counts =
        keys.values().stream()
            .map(KeyValue::getLease)
            .filter(lease -> !findings.withStrayKeys.contains(lease))
            .collect(Collectors.groupingBy(lease -> lease, TreeMap::new, Collectors.counting()));
    long common =
        counts.isEmpty()
            ? newLease(ttl)
            : counts.entrySet().stream().max(Map.Entry.comparingByValue()).orElseThrow().getKey();
    Map<String, RequestOp> moves = new LinkedHashMap<>();
    Map<String, Grant> moving = new HashMap<>();
    keys.forEach(
        (grant, key) -> {
          if (key.getLease() != common) {
            hasShared = true;
            placements.computeIfPresent(grant, (same, before) -> before.or(common));
            moves.put(grant.name(), EtcdKeys.of(grant.name()).move(key, common));
            moving.put(grant.name(), grant);
          }
        });
    batches
        .change(moves)
        .byName()
        .forEach(
            (name, revision) -> {
              if (revision > 0) {
                placements.replace(
                    Objects.requireNonNull(moving.get(name)),
                    new Placement(revision, Set.of(common)));
              }
            });
  }
}
