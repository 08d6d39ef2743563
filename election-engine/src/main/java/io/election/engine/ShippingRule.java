package io.election.engine;

import io.election.api.transport.Recipient;
import io.election.api.transport.TableRequest;
import io.election.api.transport.TableResponse;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Before a leader drops its lease, its heir learns what it knows of named elections: then nobody
 * loses a name, and new ones are granted at once (rule N17). It learns most of it while the leader
 * leads on, and the rest when its work has stopped. One part is under way at a time. A cluster that
 * does not use named elections sends none.
 */
final class ShippingRule {

  private final NodeState node;
  private @Nullable Integer heir;
  private long intervalNanos;
  private boolean workHasStopped;
  private boolean isAbreast;
  private boolean isOver;

  /** What the heir has not answered yet. */
  private @Nullable TableRequest underWay;

  private int parts;
  private long nextTryAtNanos;
  private long untilNanos;

  ShippingRule(NodeState node) {
    this.node = node;
  }

  /**
   * Begins the table anew.
   *
   * @param target null if there is no heir
   */
  void begin(@Nullable Integer target, long betweenTriesNanos, boolean afterTheWork) {
    // N4: where the longest lease is 0 nobody leads a name.
    heir = node.membership().configuration().leaseCapMillis() == 0 ? null : target;
    intervalNanos = betweenTriesNanos;
    workHasStopped = afterTheWork;
    isAbreast = false;
    underWay = null;
    parts = 0;
    isOver = heir == null;
    askForMore();
  }

  /**
   * Nobody on this node acts as the leader any more. The target gets the whole table if it became
   * the target during the drain, or if names came into use then.
   */
  void workStopped(int target, long betweenTriesNanos) {
    if (heir == null || heir != target) {
      begin(target, betweenTriesNanos, true);
    } else {
      workHasStopped = true;
      askForMore();
    }
  }

  private void askForMore() {
    if (!isOver && underWay == null) {
      node.outbox.add(new Effect.TableWanted(parts == 0, workHasStopped));
    }
  }

  void written(Input.TableWritten written) {
    if (isOver || underWay != null) {
      return;
    }
    isAbreast = written.text().isEmpty() && !written.last();
    if (!isAbreast) {
      underWay =
          new TableRequest(
              node.asking(),
              node.record.term(),
              node.nextRound(),
              ++parts,
              written.last(),
              written.text(),
              Recipient.UNKNOWN);
      // Who says nothing for so long may be of a version that takes no tables.
      untilNanos = node.now() + node.timings.timeoutMinNanos();
      send(underWay);
    }
  }

  private void send(TableRequest part) {
    nextTryAtNanos = node.now() + intervalNanos;
    node.send(Objects.requireNonNull(heir), part);
  }

  void answered(TableRequest request, TableResponse response) {
    if (underWay != null && underWay.round() == request.round()) {
      underWay = null;
      isOver = request.last() || response.parts() != request.part();
      askForMore();
    }
  }

  /** What was not answered is sent again. */
  void act() {
    if (underWay != null && node.now() >= nextTryAtNanos) {
      if (node.now() < untilNanos) {
        send(underWay);
      } else {
        underWay = null;
        isOver = true;
      }
    }
  }

  long nextNanos() {
    return underWay == null ? Long.MAX_VALUE : nextTryAtNanos;
  }

  /** Whether the heir knows all that there is while the leader goes on, or never will. */
  boolean isAbreast() {
    return isAbreast || isOver;
  }

  /** Whether the lease may go: the heir knows everything, or will not. */
  boolean isDone() {
    return workHasStopped && isOver;
  }
}
