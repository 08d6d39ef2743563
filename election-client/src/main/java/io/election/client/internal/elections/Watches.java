package io.election.client.internal.elections;

import io.election.api.Election;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;

/** The names that the application watches. Safe for use by any thread. */
final class Watches {

  private record Watch(WatchedElection shown, Supplier<LeasedElection> fresh) {}

  private final LeaseKeeper keeper;

  private final Map<String, Watch> watches = new ConcurrentHashMap<>();

  Watches(LeaseKeeper keeper) {
    this.keeper = keeper;
  }

  /** See {@link io.election.api.Elections#watch}. */
  Election open(String name, Supplier<LeasedElection> fresh) {
    // No lock may forget an election before its watch subscribes.
    try (var _ = keeper.monitor.enter()) {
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
