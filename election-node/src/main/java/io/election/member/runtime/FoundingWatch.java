package io.election.member.runtime;

import io.election.api.Configuration;
import io.election.api.ElectionEvent;
import io.election.api.ElectionMonitor;
import io.election.api.ElectionStatus;
import io.election.api.Member;
import io.election.api.work.ShownLease;
import io.election.engine.Founding;
import io.election.engine.Quorum;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.atomic.AtomicBoolean;

/** Warns while the files of a node could found a second cluster (rule B4). */
final class FoundingWatch implements ElectionMonitor {

  private final ElectionMonitor node;
  private final NodeConfiguration configuration;
  private final AtomicBoolean isLogged = new AtomicBoolean();

  FoundingWatch(ElectionMonitor node, NodeConfiguration configuration) {
    this.node = node;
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

  /** Logs the warning when it begins to apply. */
  void look() {
    List<String> warnings = warnings();
    if (!isLogged.getAndSet(!warnings.isEmpty())) {
      warnings.forEach(warning -> NodeLog.warn("%s", warning));
    }
  }

  @Override
  public List<String> warnings() {
    if (configuration.founding() != Founding.AFTER_LISTENING || configuration.joins()) {
      return List.of();
    }
    Configuration onRecord = node.status().configuration();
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

  @Override
  public ElectionStatus status() {
    return node.status();
  }

  @Override
  public ShownLease shownLease() {
    return node.shownLease();
  }

  @Override
  public boolean isDraining() {
    return node.isDraining();
  }

  @Override
  public List<ElectionEvent> history() {
    return node.history();
  }
}
