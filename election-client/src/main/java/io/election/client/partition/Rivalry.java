package io.election.client.partition;

import io.election.api.Leader;
import io.election.api.named.Numbered;
import java.util.HashSet;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Finds the names that a worker stands for and that another client has got. */
final class Rivalry {

  private final String worker;
  private final Candidacies candidacies;
  private Set<String> doubted = new HashSet<>();
  private Set<String> doubtedBefore = Set.of();

  Rivalry(String worker, Candidacies candidacies) {
    this.worker = worker;
    this.candidacies = candidacies;
  }

  /** The questions that follow are about the next list. */
  void nextList() {
    doubtedBefore = doubted;
    doubted = new HashSet<>();
  }

  /**
   * Whether to stop standing for a name. A holder with the worker's own name may be the worker,
   * whose grant is still under way, so it must be listed twice.
   *
   * @param listed the holder in the list; null if there is none
   */
  boolean isLost(String name, @Nullable Leader listed) {
    if (listed == null || candidacies.token(name) != Numbered.NONE) {
      return false;
    }
    doubted.add(name);
    return !listed.id().equals(worker) || doubtedBefore.contains(name);
  }
}
