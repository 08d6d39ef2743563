package io.election.engine;

import io.election.api.Configuration;
import io.election.api.Member;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Whose word is enough: a majority of the voters (Raft §5.2). Any two sets that meet it have a
 * voter in common.
 *
 * @param voters every voting member
 */
public record Quorum(Set<Integer> voters) {

  public Quorum {
    voters = Set.copyOf(voters);
  }

  /** Whether these members are enough; who is no voter counts for nothing. */
  public boolean isMet(Set<Integer> members) {
    int present = 0;
    for (Integer voter : voters) {
      present += members.contains(voter) ? 1 : 0;
    }
    return present >= majorityOf(voters.size());
  }

  /** The quorum of a list of members: voters and witnesses count, learners do not. */
  public static Quorum of(Configuration configuration) {
    return new Quorum(
        configuration.members().stream()
            .filter(Member::votes)
            .map(Member::id)
            .collect(Collectors.toSet()));
  }

  /** How many of so many voters are a majority. */
  public static int majorityOf(int voters) {
    return voters / 2 + 1;
  }
}
