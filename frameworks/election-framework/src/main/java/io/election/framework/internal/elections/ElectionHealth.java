package io.election.framework.internal.elections;

import io.election.api.ElectionMonitor;
import io.election.api.ElectionStatus;
import io.election.api.Impediment;
import io.election.api.Leader;
import io.election.member.runtime.MemberRuntime;
import java.time.Duration;
import java.util.Collections;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The result of a health check. A follower is up, or a rolling update would never end. So is a
 * replica whose server or peers are away: that concerns all replicas at once, and none would serve
 * any request.
 *
 * @param isUp false for a fault of this replica, and for a member that can expect to be admitted
 *     soon
 * @param details strings, numbers and booleans, in the order for people
 */
public record ElectionHealth(boolean isUp, Map<String, Object> details) {

  private static final Set<Impediment.Kind> OWN_FAULTS =
      EnumSet.of(
          Impediment.Kind.STORE,
          Impediment.Kind.STALL,
          Impediment.Kind.TOLD_TO_STOP,
          Impediment.Kind.SUPERSEDED);

  private static final Duration SHORTEST_SEARCH = Duration.ofSeconds(10);

  /** Outlasts a stale address in the caches of DNS and the JVM, which usually keep it 30 s each. */
  private static final Duration LONGEST_WAIT_FOR_LEADER = Duration.ofSeconds(90);

  /** Looks at an election. It answers from memory. */
  public static ElectionHealth of(ElectionMonitor monitor) {
    ElectionStatus status = monitor.status();
    Map<String, Object> details = new LinkedHashMap<>();
    details.put("engine", monitor.engine().name());
    details.put("role", status.role().name().toLowerCase(Locale.ROOT));
    details.put("isLeader", status.isLeader());
    details.put("term", status.term());
    Leader leader = status.leader();
    if (leader != null) {
      details.put("leader", leader.id());
    }
    if (monitor instanceof RuntimeMonitor ours) {
      addWork(ours.used(), details);
    }
    return searchesForCluster(status) || awaitsAdmission(status)
        ? of(MemberRuntime.impediment(status), EnumSet.allOf(Impediment.Kind.class), details)
        : of(status.impediment(), OWN_FAULTS, details);
  }

  private static void addWork(UsedElections used, Map<String, Object> details) {
    if (!used.hasDefault()) {
      details.put("role", "unused");
      details.put("leads", String.join(", ", used.ledNames()));
    }
    List<String> stopped = used.stoppedWork();
    if (!stopped.isEmpty()) {
      details.put("stoppedWork", String.join("; ", stopped));
    }
  }

  /**
   * A member with a new data directory may have lost its vote (rule C11), and learns that from its
   * peers. It gives up if they stay away: at a first deployment, they may start only when it is
   * ready.
   */
  private static boolean searchesForCluster(ElectionStatus status) {
    long heard = status.members().stream().filter(ElectionStatus.MemberStatus::reachable).count();
    return status.configuration().birth() == 0
        && !status.members().isEmpty()
        && heard <= status.members().size() / 2
        && (status.impediment() == null || status.uptime().compareTo(SHORTEST_SEARCH) < 0);
  }

  /**
   * Admission needs a leader that reaches this member. The wait for one is limited, because a
   * platform may publish this member's address, or start the missing voter, only once it is ready.
   */
  private static boolean awaitsAdmission(ElectionStatus status) {
    Impediment impediment = status.impediment();
    boolean lacksVote =
        impediment != null
            && switch (impediment.kind()) {
              case OTHER_DIRECTORY, LEARNING -> true;
              // A removed member has a list, and no vote to wait for.
              case NO_MEMBER -> status.members().isEmpty();
              default -> false;
            };
    return lacksVote
        && (status.followsLiveLeader() || status.uptime().compareTo(LONGEST_WAIT_FOR_LEADER) < 0);
  }

  /** Adds the overdue jobs. They turn no replica down, since a restart of all would not help. */
  public ElectionHealth withOverdueJobs(List<String> methods) {
    Map<String, Object> all = new LinkedHashMap<>(details);
    if (!methods.isEmpty()) {
      all.put("overdueJobs", String.join(", ", methods));
    }
    return new ElectionHealth(isUp, Collections.unmodifiableMap(all));
  }

  /** The stricter rule of Quarkus: a member is also down while its peers are away. */
  public static ElectionHealth strict(@Nullable Impediment impediment) {
    return of(
        impediment,
        EnumSet.complementOf(EnumSet.of(Impediment.Kind.ENGINE)),
        new LinkedHashMap<>());
  }

  private static ElectionHealth of(
      @Nullable Impediment impediment, Set<Impediment.Kind> faults, Map<String, Object> details) {
    if (impediment != null) {
      details.put("kind", impediment.kind().name());
      // A driver's message may name hosts and users, and everybody may read a health check.
      details.put(
          "detail",
          impediment.kind() == Impediment.Kind.ENGINE
              ? "the server of the election engine fails; the log says why"
              : impediment.detail());
    }
    return new ElectionHealth(
        impediment == null || !faults.contains(impediment.kind()),
        Collections.unmodifiableMap(details));
  }
}
