package io.election.etcd;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import io.election.api.lease.Grant;
import io.election.api.lease.LeaseException;
import io.election.api.lease.Renewal;
import io.election.api.log.QueuedLogger;
import io.election.api.named.ElectionName;
import io.election.client.lease.internal.Reservations;
import io.election.etcd.EtcdBatches.Seen;
import io.etcd.jetcd.api.KeyValue;
import io.etcd.jetcd.api.LeaseKeepAliveRequest;
import io.etcd.jetcd.api.LeaseKeepAliveResponse;
import io.etcd.jetcd.api.LeaseTimeToLiveRequest;
import io.etcd.jetcd.api.LeaseTimeToLiveResponse;
import io.etcd.jetcd.api.RequestOp;
import io.grpc.Status;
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
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Renews the keys that a process holds. They {@linkplain EtcdPacking share leases} of etcd, so that
 * few requests keep them all alive.
 *
 * <p>A shared lease also keeps stray keys alive: those of a failed release, of a grant that the
 * client has given up, and of an acquisition whose answer was lost. So each renewal lists the keys
 * on the lease. If one is stray, the others move to another lease, and the old one expires with it.
 */
final class EtcdHoldings {

  private static final Logger LOG = QueuedLogger.create();
  private static final int MOST_TRIES = 3;
  private static final String NOT_RENEWED =
      "etcd has not renewed a lease for the whole ttl; the likely cause is its gRPC proxy, which"
          + " renews nothing if etcd requires a login, so connect to the members of etcd directly";

  private final Etcd etcd;
  private final EtcdBatches batches;
  private final EtcdPacking packing;
  private final Reservations reservations;
  private final LongSupplier clock;
  private final Map<Grant, Placement> placements = new ConcurrentHashMap<>();

  /** Names whose keys are about to be deleted, and are no reason to move all others. */
  private final Set<String> releasing = ConcurrentHashMap.newKeySet();

  /** Until two keys have shared a lease, no lease needs to be listed. */
  private volatile boolean hasShared;

  /** Of the latest renewal; null if it has kept all keys alive that it found. */
  private volatile @Nullable Trouble trouble;

  private record Trouble(String text, long atNanos, Duration memory) {}

  /**
   * The leases on which the life of a key depends.
   *
   * @param revision in which the key was last written
   * @param leases its own, and the targets of unanswered moves: etcd may apply one of those until
   *     the key is written again
   * @param replacement the lease that was granted in place of a denied one since the key was last
   *     renewed, or {@link EtcdKeys#NO_LEASE}
   */
  private record Placement(long revision, Set<Long> leases, long replacement) {

    Placement(long revision, Set<Long> leases) {
      this(revision, leases, EtcdKeys.NO_LEASE);
    }

    Placement at(long newRevision, Set<Long> newLeases) {
      return new Placement(newRevision, newLeases, replacement);
    }

    Placement or(long lease) {
      Set<Long> more = new HashSet<>(leases);
      more.add(lease);
      return at(revision, more);
    }

    Placement withReplacement(long lease) {
      return new Placement(revision, leases, lease);
    }
  }

  /** A grant, and its key as the renewal has read it. */
  private record Held(Grant grant, KeyValue key) {}

  /** The findings of one renewal about leases. */
  private static final class Findings {
    /** The seconds that each living lease lasts, as its keep-alive has answered. */
    final Map<Long, Long> seconds = new HashMap<>();

    final Set<Long> expired = new HashSet<>();
    final Map<Long, LeaseException> failures = new HashMap<>();
    final Set<Long> withStrayKeys = new HashSet<>();

    /** The Raft terms of all answers. */
    final Set<Long> terms = new HashSet<>();

    /** G19: a proxy that has renewed nothing answers with the time that is left. */
    boolean lasts(long lease, Duration ttl) {
      return seconds.getOrDefault(lease, 0L) >= EtcdPacking.seconds(ttl);
    }

    /** Why a lease does not last for the ttl; null if it does, has expired or was not asked for. */
    @Nullable LeaseException failure(long lease, Duration ttl) {
      return seconds.containsKey(lease) && !lasts(lease, ttl)
          ? new LeaseException(NOT_RENEWED, null)
          : failures.get(lease);
    }

    boolean isDenied(long lease) {
      return EtcdFailure.has(failures.get(lease), Status.Code.PERMISSION_DENIED);
    }
  }

  EtcdHoldings(
      Etcd etcd,
      EtcdBatches batches,
      EtcdPacking packing,
      Reservations reservations,
      LongSupplier clock) {
    this.etcd = etcd;
    this.batches = batches;
    this.packing = packing;
    this.reservations = reservations;
    this.clock = clock;
  }

  /** Notes that keys of these names are about to be made, and may share a lease. */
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
      List<String> kept =
          longest.isZero()
              ? List.of()
              : names.stream().filter(name -> !reserved(name).isZero()).toList();
      Map<String, Long> leases = packing.newLeases(kept, longest).all();
      for (Grant grant : grants) {
        Seen seen = found.byName().get(grant.name());
        KeyValue key = keyOf(grant, seen);
        if (seen != null && key != null) {
          EtcdKeys keys = EtcdKeys.of(grant.name());
          Long lease = leases.get(grant.name());
          steps.put(
              grant.name(),
              lease == null
                  ? keys.free(key.getCreateRevision())
                  : keys.freeAndReserve(key.getCreateRevision(), seen.wanted(), lease));
        }
      }
      batches.change(steps).all();
      found.all();
    } finally {
      names.forEach(releasing::remove);
      // A renewal that overlaps the release may have put them back.
      grants.forEach(placements::remove);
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
      boolean passesLog = mayReadOldData();
      Map<String, Seen> found = batches.look(names, passesLog).some();
      found.values().forEach(seen -> findings.terms.add(seen.term()));
      // Another member may have answered.
      if (findings.terms.size() <= 1 && (passesLog || !mayReadOldData())) {
        return conclude(grants, found, findings);
      }
    }
    throw new LeaseException("etcd changes its leader all the time", null);
  }

  /** G25. Some affected versions tell their version only to root. */
  private boolean mayReadOldData() {
    return etcd.version().map(EtcdVersion::mayReadOldData).orElse(true);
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
          findings.seconds.put(lease, kept.getTTL());
          findings.terms.add(kept.getHeader().getRaftTerm());
        } else {
          findings.expired.add(lease);
        }
      } else if (index < leases.size()) {
        findings.failures.put(lease, Objects.requireNonNull(reply.failure()));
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
    List<Held> renewed = new ArrayList<>();
    List<Held> denied = new ArrayList<>();
    Set<Long> preferences = new TreeSet<>();
    LeaseException failure = null;
    Trouble first = null;
    for (Grant grant : grants) {
      Seen seen = found.get(grant.name());
      if (seen == null) {
        continue;
      }
      KeyValue key = keyOf(grant, seen);
      if (key == null) {
        placements.remove(grant);
        renewals.put(grant, Renewal.LOST);
        continue;
      }
      Set<Long> leases = locate(grant, key, findings);
      if (!leases.isEmpty() && leases.stream().allMatch(one -> findings.lasts(one, grant.ttl()))) {
        placements.computeIfPresent(
            grant, (same, before) -> before.withReplacement(EtcdKeys.NO_LEASE));
        renewed.add(new Held(grant, key));
        KeyValue wanted = seen.wanted();
        if (wanted == null || EtcdKeys.names(wanted, grant.owner())) {
          renewals.put(grant, Renewal.RENEWED);
        } else {
          renewals.put(grant, Renewal.WANTED_ELSEWHERE);
          preferences.add(wanted.getLease());
        }
      } else if (leases.stream().anyMatch(findings::isDenied)) {
        denied.add(new Held(grant, key));
      }
      for (long lease : leases) {
        LeaseException cause = failure == null ? findings.failure(lease, grant.ttl()) : null;
        if (cause != null) {
          failure = cause;
          String text = "election " + ElectionName.shown(grant.name()) + ": " + cause.getMessage();
          first = new Trouble(text, clock.getAsLong(), grant.ttl());
        }
      }
    }
    trouble = first;
    try {
      for (Map.Entry<Duration, Map<String, Held>> same : byTtl(denied).entrySet()) {
        replace(same.getValue(), same.getKey());
      }
      // A preference lasts one ttl, and the holder may drain for longer.
      preferences.remove(EtcdKeys.NO_LEASE);
      etcd.ask(preferences.stream().map(EtcdHoldings::keepAliveRequest).toList());
      for (Map.Entry<Duration, Map<String, Held>> same : byTtl(renewed).entrySet()) {
        gather(same.getValue(), same.getKey(), findings);
      }
    } catch (LeaseException untidy) {
      LOG.log(Level.DEBUG, "the next renewal tidies up etcd", untidy);
    }
    if (renewals.isEmpty() && failure != null) {
      throw failure;
    }
    return renewals;
  }

  /** Notes where the key is, and returns all leases where it may be; none if it was released. */
  private Set<Long> locate(Grant grant, KeyValue key, Findings findings) {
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
              return before.at(key.getModRevision(), leases);
            });
    return placement == null ? Set.of() : placement.leases();
  }

  private static Map<Duration, Map<String, Held>> byTtl(List<Held> keys) {
    Map<Duration, Map<String, Held>> groups = new HashMap<>();
    for (Held held : keys) {
      groups
          .computeIfAbsent(held.grant().ttl(), ttl -> new LinkedHashMap<>())
          .put(held.grant().name(), held);
    }
    return groups;
  }

  /** Moves renewed keys to as few leases as they need, and away from stray keys. */
  private void gather(Map<String, Held> keys, Duration ttl, Findings findings)
      throws LeaseException {
    Map<String, Long> present = new LinkedHashMap<>();
    keys.forEach((name, held) -> present.put(name, held.key().getLease()));
    move(keys, packing.gather(present, findings.withStrayKeys, ttl));
  }

  /**
   * G21: etcd denies the keep-alive of a lease if the user may not write one of its keys, so the
   * others move. The old lease is left to expire, because the holder of that key still counts on
   * it.
   *
   * <p>A key gets one replacement until it is renewed again. That lease is younger than the key's
   * last renewal, so a repeated move to it shortens nothing.
   */
  private void replace(Map<String, Held> keys, Duration ttl) throws LeaseException {
    Map<String, Long> targets = new LinkedHashMap<>();
    List<String> without = new ArrayList<>();
    keys.forEach(
        (name, held) -> {
          Placement placement = placements.get(held.grant());
          if (placement != null && placement.replacement() == EtcdKeys.NO_LEASE) {
            without.add(name);
          } else if (placement != null && placement.replacement() != held.key().getLease()) {
            targets.put(name, placement.replacement());
          }
        });
    packing
        .newLeases(without, ttl)
        .some()
        .forEach(
            (name, lease) -> {
              placements.computeIfPresent(
                  Objects.requireNonNull(keys.get(name)).grant(),
                  (same, before) -> before.withReplacement(lease));
              targets.put(name, lease);
            });
    move(keys, targets);
  }

  /** Notes each target before its move is sent, since etcd may apply a move without an answer. */
  private void move(Map<String, Held> keys, Map<String, Long> targets) throws LeaseException {
    Map<String, RequestOp> moves = new LinkedHashMap<>();
    targets.forEach(
        (name, lease) -> {
          Held held = Objects.requireNonNull(keys.get(name));
          hasShared = true;
          placements.computeIfPresent(held.grant(), (same, before) -> before.or(lease));
          moves.put(name, EtcdKeys.of(name).move(held.key(), lease));
        });
    Map<String, Long> revisions = batches.change(moves).byName();
    targets.forEach(
        (name, lease) -> {
          long revision = revisions.getOrDefault(name, 0L);
          if (revision > 0) {
            placements.computeIfPresent(
                Objects.requireNonNull(keys.get(name)).grant(),
                (same, before) -> before.at(revision, Set.of(lease)));
          }
        });
  }

  /** Why the latest renewal has failed for some names, unless that was more than a ttl ago. */
  Optional<String> trouble() {
    return Optional.ofNullable(trouble)
        .filter(last -> clock.getAsLong() - last.atNanos() <= last.memory().toNanos())
        .map(Trouble::text);
  }
}
