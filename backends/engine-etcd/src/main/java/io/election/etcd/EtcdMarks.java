package io.election.etcd;

import io.election.api.internal.KeyedNames;
import io.election.api.lease.Grant;
import io.election.api.lease.LeaseException;
import io.election.etcd.EtcdBatches.Seen;
import io.etcd.jetcd.api.KeyValue;
import io.etcd.jetcd.api.TxnRequest;
import io.etcd.jetcd.api.TxnResponse;
import io.grpc.Status;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Knows when an unmarked replica last led a name with jobs (rule J14). A leader's key leaves no
 * trace but in etcd's history, so a new leader looks there for a predecessor that it did not see.
 */
final class EtcdMarks {
  private static final int READS_IN_ROUND = 16;

  private final Etcd etcd;
  private final LongSupplier clock;

  /** Only names that were asked for have a trail. */
  private final Map<String, Trail> trails = new ConcurrentHashMap<>();

  /** The held names whose history was not searched yet. */
  private final Map<String, TakeOver> takeOvers = new ConcurrentHashMap<>();

  /** The latest revision with a known leader, and whether an unmarked one leads, or until when. */
  private record Trail(long ledRevision, boolean isUnmarked, @Nullable Long unmarkedUntilNanos) {
    static final Trail NONE = new Trail(0, false, null);
  }

  /** The leaders between the two revisions are unknown. */
  private record TakeOver(Grant grant, long ledRevision, long revision, long nanos) {}

  EtcdMarks(Etcd etcd, LongSupplier clock) {
    this.etcd = etcd;
    this.clock = clock;
  }

  void saw(String name, Seen seen) {
    KeyValue leader = seen.leader();
    Long now = clock.getAsLong();
    trails.computeIfPresent(
        name,
        (same, before) ->
            new Trail(
                leader == null ? before.ledRevision() : seen.revision(),
                leader != null && !EtcdKeys.isMarked(leader),
                before.isUnmarked() ? now : before.unmarkedUntilNanos()));
  }

  void taken(Grant grant, long revision) {
    if (KeyedNames.isKey(grant.name())) {
      // It has no jobs, and the entry of a grant that expires would stay.
      return;
    }
    long ledRevision = trails.getOrDefault(grant.name(), Trail.NONE).ledRevision();
    takeOvers.put(grant.name(), new TakeOver(grant, ledRevision, revision, clock.getAsLong()));
  }

  void released(Grant grant) {
    takeOvers.computeIfPresent(
        grant.name(), (name, last) -> last.grant().equals(grant) ? null : last);
  }

  /** See {@link io.election.api.internal.LeaderMarks#sinceUnmarkedLeader}. */
  Optional<Duration> sinceUnmarkedLeader(String name) throws LeaseException {
    trails.putIfAbsent(name, Trail.NONE);
    TakeOver takeOver = takeOvers.get(name);
    if (takeOver != null) {
      boolean wasUnmarked = followsUnmarkedLeader(name, takeOver);
      trails.computeIfPresent(
          name,
          (same, before) ->
              new Trail(
                  takeOver.revision(),
                  before.isUnmarked(),
                  wasUnmarked ? Long.valueOf(takeOver.nanos()) : before.unmarkedUntilNanos()));
      takeOvers.remove(name, takeOver);
    }
    Trail trail = trails.getOrDefault(name, Trail.NONE);
    return trail.isUnmarked()
        ? Optional.of(Duration.ZERO)
        : Optional.ofNullable(trail.unmarkedUntilNanos())
            .map(until -> Duration.ofNanos(clock.getAsLong() - until));
  }

  /**
   * Reads the leader's key in each of the 64 revisions before the take-over, and then in steps that
   * grow by an eighth, until it finds the key or the end of the history.
   */
  private boolean followsUnmarkedLeader(String name, TakeOver takeOver) throws LeaseException {
    long unknown = takeOver.revision() - takeOver.ledRevision();
    long back = 1;
    while (back < unknown) {
      List<TxnRequest> reads = new ArrayList<>();
      for (; back < unknown && reads.size() < READS_IN_ROUND; back += back < 64 ? 1 : back / 8) {
        reads.add(EtcdKeys.of(name).leaderIn(takeOver.revision() - back));
      }
      for (Etcd.Reply reply : etcd.ask(reads)) {
        if (EtcdFailure.has(reply.failure(), Status.Code.OUT_OF_RANGE)) {
          return false;
        }
        KeyValue leader = EtcdBatches.key(reply.get(TxnResponse.class).getResponses(0));
        if (leader != null) {
          return !EtcdKeys.isMarked(leader);
        }
      }
    }
    return false;
  }
}
