package io.election.simulator.invariant;

import io.election.api.HandOverResult;
import io.election.api.transport.PeerRequest;
import io.election.api.transport.TimeoutNowRequest;
import io.election.api.transport.TransferToken;
import io.election.api.transport.VoteRequest;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/**
 * Nothing of a hand-over outlives its term or its answer (rule H3, hashicorp/raft#696): who handed
 * over tells nobody to stand afterwards, and who was told stands once, in the next term.
 */
public final class HandOversEndWithTheirTerm implements Invariant {

  private final Map<Integer, Set<TransferToken>> toldByTarget = new HashMap<>();
  private final Map<Integer, Set<Long>> openWishes = new HashMap<>();

  @Override
  public Subject subject() {
    return Subject.CLUSTER;
  }

  @Override
  public void started(int node) {
    openWishes.remove(node);
  }

  @Override
  public void handOverWished(Moment node, long wish) {
    openWishes.computeIfAbsent(node.node(), id -> new HashSet<>()).add(wish);
  }

  @Override
  public void handOverAnswered(Moment node, long wish, HandOverResult result) {
    openWishes.getOrDefault(node.node(), new HashSet<>()).remove(wish);
  }

  @Override
  public void requestLeft(Moment sender, int recipient, PeerRequest request) {
    if (request instanceof TimeoutNowRequest told) {
      requireWished(sender, recipient, told);
      toldByTarget.computeIfAbsent(recipient, id -> new HashSet<>()).add(told.token());
    } else if (request instanceof VoteRequest vote && vote.transfer() != null) {
      requireTold(sender.node(), vote, vote.transfer());
    }
  }

  private void requireWished(Moment sender, int target, TimeoutNowRequest told) {
    if (openWishes.getOrDefault(sender.node(), Set.of()).isEmpty()) {
      throw new Violation(
          "H3: node %d tells node %d to stand, and nobody waits for it any more",
          sender.node(), target);
    }
    if (told.term() != sender.onDisk().term()) {
      throw new Violation(
          "H3: node %d hands term %d over with %s on its disk",
          sender.node(), told.term(), sender.onDisk());
    }
  }

  private void requireTold(int candidate, VoteRequest vote, TransferToken word) {
    // H5: who tells of a death is no node.
    boolean wasTold = word.died() || toldByTarget.getOrDefault(candidate, Set.of()).contains(word);
    if (!wasTold || vote.preVote() || vote.term() != word.term() + 1) {
      throw new Violation(
          "H3: node %d asks by a word that it was not given for this: %s", candidate, vote);
    }
  }
}
