package io.election.engine;

import io.election.api.transport.TableRequest;
import io.election.api.transport.TableResponse;
import java.util.ArrayList;
import java.util.List;

/** What a leader that hands over has told this node of named elections (rule N17). */
final class InheritedTable {

  private final NodeState node;
  private final long longest;
  private List<String> parts = new ArrayList<>();
  private long term;

  /** Of the latest part: who is told the first one in a later round is told everything anew. */
  private long round;

  private boolean isComplete;

  InheritedTable(NodeState node, long longest) {
    this.longest = longest;
    this.node = node;
  }

  /** Parts come in order, and each counts once. Whoever leads a later term has heard the last. */
  TableResponse take(TableRequest request) {
    if (request.term() == node.record.term()) {
      if (term < request.term() || request.part() == 1 && round < request.round()) {
        term = request.term();
        clear();
      }
      if (request.part() == parts.size() + 1 && !isComplete) {
        parts.add(request.text());
        round = request.round();
        isComplete = request.last();
        if (parts.stream().mapToLong(String::length).sum() > longest) {
          // N20: the leader has a larger heap. It stops when it sees that no part is kept.
          clear();
          node.outbox.add(new Effect.TableDropped());
        }
      }
    }
    return new TableResponse(node.answering(), node.record.durable().term(), parts.size());
  }

  private void clear() {
    parts = new ArrayList<>();
    round = 0;
    isComplete = false;
  }

  /**
   * A later leader is known: it is this node, or the table is worth nothing. Nor is it if there was
   * a term between, whose leader may have decided anything.
   */
  void leaderMayBeKnown() {
    if (parts.isEmpty() || node.record.term() == term || node.role().leaderId() == null) {
      return;
    }
    if (node.role() instanceof LeaderState && isComplete && node.record.term() == term + 1) {
      node.outbox.add(new Effect.TableInherited(parts));
    }
    clear();
  }
}
