package io.election.member.runtime;

import io.election.api.Configuration;
import io.election.api.ElectionStatus;
import io.election.api.Member;
import io.election.engine.Founding;
import io.election.engine.Quorum;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Warns while a lost data directory could cause a second leader (rules B4, B5). */
final class FoundingWatch {

  /** Members that are started together join within this time, which needs no warning. */
  private static final Duration TIME_TO_JOIN = Duration.ofSeconds(10);

  private final NodeConfiguration configuration;

  /** The node's uptime when it first missed a member; null while it misses none. */
  private volatile @Nullable Duration missingSince;

  FoundingWatch(NodeConfiguration configuration) {
    this.configuration = configuration;
  }

  /** Whether the files have a majority that is no majority of the voters on record. */
  static boolean couldFoundAnother(List<Member> files, Configuration onRecord) {
    List<Integer> voters =
        onRecord.members().stream().filter(Member::votes).map(Member::id).toList();
    long others = files.stream().filter(member -> !voters.contains(member.id())).count();
    return onRecord.birth() != 0
        && Quorum.majorityOf(files.size()) - others < Quorum.majorityOf(voters.size());
  }

  /** Returns the members that this node tells people to start, which excludes itself. */
  static List<Member> missedBy(int nodeId, Configuration list) {
    return list.neverJoined().stream().filter(member -> member.id() != nodeId).toList();
  }

  void look(ElectionStatus status) {
    if (status.configuration().neverJoined().isEmpty()) {
      missingSince = null;
    } else if (missingSince == null) {
      missingSince = status.uptime();
    }
  }

  List<String> warnings(ElectionStatus status) {
    return Stream.concat(
            ofMissingMembers(status).stream(), ofFiles(status.configuration()).stream())
        .toList();
  }

  private List<String> ofMissingMembers(ElectionStatus status) {
    Duration since = missingSince;
    if (since == null || status.uptime().minus(since).compareTo(TIME_TO_JOIN) < 0) {
      return List.of();
    }
    return missedBy(status.nodeId(), status.configuration()).stream()
        .map(
            member ->
                String.format(
                    Locale.ROOT,
                    "node %d has never joined, so one lost data directory could cause two leaders; start it or remove it while all other members run",
                    member.id()))
        .toList();
  }

  private List<String> ofFiles(Configuration onRecord) {
    if (!configuration.founding().chosen().equals(Optional.of(Founding.AFTER_LISTENING))
        || configuration.joins()) {
      return List.of();
    }

    if (!couldFoundAnother(configuration.members(), onRecord)) {
      return List.of();
    }
    return List.of(
        String.format(
            Locale.ROOT,
            "the files of node %d list the members %s, but the cluster has %s: with empty data directories those could found a second cluster; set election.bootstrap=false",
            configuration.nodeId(),
            Configuration.first(configuration.members()).idsInWords(),
            onRecord.idsInWords()));
  }
}
