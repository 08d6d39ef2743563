package io.election.client.internal.elections;

import io.election.api.Election;
import io.election.client.participation.Leases;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;

/** The names that the application watches. Safe for use by any thread. */
final class Watches {

  private record Watch(WatchedElection shown, Supplier<LeasedElection> fresh) {}

  private final LeaseKeeper keeper;

  /** The keeper's lock. Under it, no lock forgets an election before its watch subscribes. */
  private final Leases session;

  private final Map<String, Watch> watches = new ConcurrentHashMap<>();

  Watches(LeaseKeeper keeper, Leases session) {
    this.keeper = keeper;
    this.session = session;
  }

  /** See {@link io.election.api.Elections#watch}. */
  Election open(String name, Supplier<LeasedElection> fresh) {
    synchronized (session) {
      return watches
          .computeIfAbsent(
              name, first -> new Watch(new WatchedElection(keeper.find(name, fresh)), fresh))
          .shown();
    }
  }

  boolean has(String name) {
    return watches.containsKey(name);
  }

  /** Keeps a watch going after a group of partitions has left its name. */
  void outlast(String name) {
    Watch watch = watches.get(name);
    if (watch != null) {
      LeasedElection next = keeper.find(name, watch.fresh());
      // The lease may still be this client's, during its drain.
      next.known.campaigns();
      watch.shown().moveTo(next);
    }
  }

  /** Leaves a name. A watch ends alone if a lock or a partition of this client uses the name. */
  void leave(String name) {
    Watch watch = watches.remove(name);
    if (watch == null) {
      keeper.leave(name);
      return;
    }
    LeasedElection election = keeper.find(name, watch.fresh());
    if (!election.servesOtherWork()) {
      keeper.leave(name);
      return;
    }
    watch.shown().end();
    // An idle lock is forgotten in its next turn.
    Optional.ofNullable(election.demanded).ifPresent(DemandedNames.Demanded::wake);
  }
}
