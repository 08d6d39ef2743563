package io.election.member.runtime;

import io.election.api.ElectionStatus;
import io.election.api.ElectionStatus.MemberStatus;
import io.election.api.Impediment;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * Reports that this node keeps campaigning and no leader lasts (rule E3). One thread looks, and any
 * may read the result.
 */
final class FailedCampaigns {
  private static final int FEWEST_CAMPAIGNS = 3;

  private final PeerHealth peers;
  private final Duration patience;
  private PeerHealth.Totals seen;
  private @Nullable Series series;
  private volatile long term;
  private Duration unstableAt = Duration.ZERO;
  private volatile @Nullable Impediment impediment;

  /** The state at the beginning of a series of campaigns. */
  private record Series(Duration uptime, long term, PeerHealth.Totals totals) {}

  /** A leader is stable after the patience, and a series is reported after twice that time. */
  FailedCampaigns(PeerHealth peers, Duration patience) {
    this.peers = peers;
    this.patience = patience;
    this.seen = peers.totals();
  }

  void look(ElectionStatus status) {
    PeerHealth.Totals before = seen;
    seen = peers.totals();
    if (!hasLeader(status) || status.term() != term) {
      term = status.term();
      unstableAt = status.uptime();
    }
    if (status.uptime().minus(unstableAt).compareTo(patience) >= 0) {
      if (impediment != null) {
        NodeLog.info("node %d: %s", status.nodeId(), Impediment.Kind.NO_STABLE_LEADER.whenOver());
      }
      reset();
    } else if (seen.campaigns() > before.campaigns()) {
      if (series == null) {
        series = new Series(status.uptime(), term, before);
      }
      report(series, status);
    }
  }

  /** Forgets the campaigns so far. */
  void reset() {
    seen = peers.totals();
    series = null;
    impediment = null;
  }

  /** Returns null while the node has a leader, even one that is not stable yet. */
  @Nullable Impediment impediment(ElectionStatus status) {
    return hasLeader(status) ? null : impediment;
  }

  private static boolean hasLeader(ElectionStatus status) {
    return status.isLeader() || status.followsLiveLeader();
  }

  private void report(Series since, ElectionStatus status) {
    long campaigns = seen.campaigns() - since.totals().campaigns();
    Duration lasted = status.uptime().minus(since.uptime());
    if (campaigns < FEWEST_CAMPAIGNS || lasted.compareTo(patience.multipliedBy(2)) < 0) {
      return;
    }
    Impediment found =
        new Impediment(
            Impediment.Kind.NO_STABLE_LEADER,
            String.format(
                Locale.ROOT,
                "no leader has lasted after %d campaigns of this node in %d s (terms %d to %d); %s",
                campaigns,
                lasted.toSeconds(),
                since.term(),
                term,
                cause(since.totals(), status)));
    if (impediment == null) {
      NodeLog.warn("node %d: %s", status.nodeId(), found.inWords());
    }
    impediment = found;
  }

  private String cause(PeerHealth.Totals since, ElectionStatus status) {
    List<String> causes = new ArrayList<>();
    for (MemberStatus member : status.members()) {
      peers
          .troubleWith(member.id())
          .ifPresent(trouble -> causes.add("node " + member.id() + ": " + trouble));
    }
    if (seen.timeouts() > since.timeouts()) {
      causes.add(
          String.format(
              Locale.ROOT,
              "%d of %d calls timed out, so check the processors, disks and network, or raise election.timeout.min and .max",
              seen.timeouts() - since.timeouts(),
              seen.calls() - since.calls()));
    }
    return causes.isEmpty()
        ? "the members answer in time, so look in their logs for pauses, a failed store, or a leader that cannot reach this node"
        : String.join("; ", causes);
  }
}
