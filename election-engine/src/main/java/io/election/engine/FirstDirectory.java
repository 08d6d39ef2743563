package io.election.engine;

import io.election.api.Configuration;
import io.election.api.store.PersistentState;
import io.election.api.transport.Sender;
import org.jspecify.annotations.Nullable;

/**
 * The data directory from which a member that missed the founding has first voted (rule B8). Some
 * list may accept any directory for that member, so it remembers this outside of its directory.
 *
 * @param birth of the cluster, so that it hinders no cluster that is founded later
 * @param directory the number by which the directory is known
 */
public record FirstDirectory(long birth, long directory) {

  /**
   * Returns what a node has to remember before anybody hears of the vote in this record, or null if
   * it has nothing new to remember.
   *
   * @param known what it remembers already
   */
  public static @Nullable FirstDirectory toRemember(
      PersistentState saved, int nodeId, @Nullable FirstDirectory known) {
    Configuration list = saved.configuration();
    boolean isKnown = known != null && known.birth == list.birth();
    return !isKnown && saved.vote() != null && acceptsAnyDirectory(list, nodeId)
        ? new FirstDirectory(list.birth(), saved.directory())
        : null;
  }

  /** Whether this process runs on a later directory, which the list cannot tell from the first. */
  boolean isReplacedUnseen(Configuration list, Sender self) {
    return birth == list.birth()
        && directory != self.incarnation().directory()
        && acceptsAnyDirectory(list, self.nodeId());
  }

  private static boolean acceptsAnyDirectory(Configuration list, int nodeId) {
    return list.neverJoined().stream().anyMatch(member -> member.id() == nodeId);
  }
}
