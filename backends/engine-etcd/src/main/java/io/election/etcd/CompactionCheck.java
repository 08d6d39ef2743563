package io.election.etcd;

import com.google.protobuf.ByteString;
import io.election.api.lease.LeaseException;
import io.election.api.log.QueuedLogger;
import io.etcd.jetcd.api.TxnResponse;
import java.lang.System.Logger.Level;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Warns once if etcd keeps its history, which jobs and direct calls would grow beyond its quota. A
 * compaction affects every client of etcd, so it is left to the operator.
 */
final class CompactionCheck {

  /** These revisions take a few megabytes; the default quota is 2 GiB. */
  private static final long REVISIONS_BETWEEN_CHECKS = 10_000;

  /** A longer history is reported even if somebody has compacted it before. */
  private static final long MOST_REVISIONS = 500_000;

  /** A process that only leads, and hands over now and then, adds too little to be warned. */
  static final int HARMLESS_RELEASES = 100;

  private final Etcd etcd;
  private final AtomicLong releases = new AtomicLong();
  private volatile long takenRevision;
  private final AtomicLong dueRevision = new AtomicLong(REVISIONS_BETWEEN_CHECKS);

  CompactionCheck(Etcd etcd) {
    this.etcd = etcd;
  }

  void taken(long revision) {
    takenRevision = revision;
  }

  /** Checks after a release, so that no grant waits for it. */
  void released(String name) {
    if (releases.incrementAndGet() > HARMLESS_RELEASES) {
      written(EtcdKeys.of(name).leader(), takenRevision);
    }
  }

  /** Reads the key in an old revision if a check is due. etcd does not tell its settings. */
  void written(ByteString key, long revision) {
    long due = dueRevision.get();
    if (revision < due || !dueRevision.compareAndSet(due, revision + REVISIONS_BETWEEN_CHECKS)) {
      return;
    }
    long old = Math.max(1, revision - MOST_REVISIONS);
    try {
      etcd.ask(EtcdKeys.readIn(key, old), TxnResponse.class);
    } catch (LeaseException compactedOrSilent) {
      return;
    }
    dueRevision.set(Long.MAX_VALUE);
    QueuedLogger.create()
        .log(
            Level.WARNING,
            "etcd has not compacted its last "
                + (revision - old)
                + " revisions, and each run of a job and each call on demand adds more"
                + " until etcd refuses all writes;"
                + " unless it compacts on a schedule, start it with --auto-compaction-retention=1h");
  }
}
