package io.election.etcd;

import io.election.api.lease.LeaseException;
import io.election.etcd.EtcdBatches.Results;
import io.etcd.jetcd.api.LeaseGrantRequest;
import io.etcd.jetcd.api.LeaseGrantResponse;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Collections;
import java.util.Deque;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * Grants leases of etcd, and decides which keys share one (rule G20). Before a user puts a key on a
 * lease, etcd checks that user's permission for each key that is there already. That work grows
 * with the square of their number, so the leases of a user have a cap.
 */
final class EtcdPacking {

  /**
   * A smaller cap needs more keep-alives. With 3,000 names, a limited user costs etcd 3.5.30 about
   * 1.3 times root's processor time at this cap, and 1.7 times at twice as much.
   */
  static final int KEYS_ON_LEASE = 100;

  private final Etcd etcd;

  EtcdPacking(Etcd etcd) {
    this.etcd = etcd;
  }

  /** Rounds a ttl up, because etcd counts in whole seconds. It also has a minimum of its own. */
  static long seconds(Duration ttl) {
    return ttl.plusSeconds(1).minusNanos(1).toSeconds();
  }

  long newLease(Duration ttl) throws LeaseException {
    return etcd.ask(grant(ttl), LeaseGrantResponse.class).getID();
  }

  /** Grants as few leases as these names need, in one round trip, and returns the lease of each. */
  Results<Long> newLeases(Collection<String> names, Duration ttl) throws LeaseException {
    int cap = cap();
    Map<String, Long> leases = new LinkedHashMap<>();
    LeaseException failure = null;
    Iterator<String> rest = names.iterator();
    for (Etcd.Reply reply : etcd.ask(Collections.nCopies(needed(names.size(), cap), grant(ttl)))) {
      if (reply.answer() instanceof LeaseGrantResponse lease) {
        for (int keys = 0; keys < cap && rest.hasNext(); keys++) {
          leases.put(rest.next(), lease.getID());
        }
      } else {
        failure = reply.failure();
      }
    }
    return new Results<>(leases, failure);
  }

  /**
   * Plans the moves that leave the names on as few leases as they need. The fullest leases stay,
   * and new ones are granted if those lack room.
   *
   * @param present the lease of each name
   * @param unusable the leases that all names must leave
   * @return the target of each name that is to move
   */
  Map<String, Long> gather(Map<String, Long> present, Set<Long> unusable, Duration ttl)
      throws LeaseException {
    int cap = cap();
    Map<Long, Integer> counts = new TreeMap<>();
    present.values().forEach(lease -> counts.merge(lease, 1, Integer::sum));
    List<Map.Entry<Long, Integer>> fullest =
        counts.entrySet().stream()
            .filter(lease -> !unusable.contains(lease.getKey()))
            .sorted(Map.Entry.<Long, Integer>comparingByValue().reversed())
            .limit(needed(present.size(), cap))
            .toList();
    List<Long> staying = fullest.stream().map(Map.Entry::getKey).toList();
    Deque<String> leaving = new ArrayDeque<>();
    present.forEach(
        (name, lease) -> {
          if (!staying.contains(lease)) {
            leaving.add(name);
          }
        });
    Map<String, Long> targets = new LinkedHashMap<>();
    for (Map.Entry<Long, Integer> lease : fullest) {
      for (int keys = lease.getValue(); keys < cap && !leaving.isEmpty(); keys++) {
        targets.put(leaving.remove(), lease.getKey());
      }
    }
    targets.putAll(newLeases(leaving, ttl).some());
    return targets;
  }

  private int cap() {
    return etcd.hasUser() ? KEYS_ON_LEASE : Integer.MAX_VALUE;
  }

  private static int needed(int names, int cap) {
    return names == 0 ? 0 : 1 + (names - 1) / cap;
  }

  private static LeaseGrantRequest grant(Duration ttl) {
    return LeaseGrantRequest.newBuilder().setTTL(seconds(ttl)).build();
  }
}
