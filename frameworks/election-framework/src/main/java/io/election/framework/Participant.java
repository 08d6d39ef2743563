package io.election.framework;

import io.election.api.Election;
import io.election.api.ElectionMonitor;
import io.election.api.Elections;
import io.election.api.Engine;
import io.election.api.HandOverResult;
import io.election.api.lease.LeaseException;
import io.election.client.ElectionClient;
import io.election.client.LeasedElections;
import io.election.member.ElectionNode;
import io.election.member.runtime.EngineMonitor;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * The node or client of one start, in the same shape for every mode.
 *
 * @param election the default election
 * @param transfer hands the default election over; see {@link ElectionRuntime#transfer}
 * @param close drains, releases and frees all resources
 */
record Participant(
    Election election,
    Supplier<Elections> elections,
    ElectionMonitor monitor,
    Consumer<String> transfer,
    Runnable close) {

  static Participant of(ElectionNode node) {
    return new Participant(
        node.election(),
        node::elections,
        node.monitor(),
        target -> transfer(node, target),
        node::close);
  }

  static Participant of(ElectionClient client, String name) {
    Election election = client.election(name);
    return new Participant(
        election,
        () -> client,
        new EngineMonitor(() -> Engine.RAFT, client::trouble, name, 0, election),
        target -> {
          throw new IllegalArgumentException(
              "a client of a cluster cannot choose the next leader; use the command `election elections`");
        },
        client::close);
  }

  static Participant of(LeasedElections client, String engine, String name) {
    Election election = client.observedElection(name);
    return new Participant(
        election,
        () -> client,
        new EngineMonitor(
            () -> new Engine(engine, client.description()), client::trouble, name, 0, election),
        target -> transfer(client, name, target),
        client::close);
  }

  private static void transfer(ElectionNode node, String target) {
    if (!target.matches("[0-9]{1,9}")) {
      throw new IllegalArgumentException("the next leader is the id of a member, like 2");
    }
    HandOverResult result =
        node.control().transfer(Integer.parseInt(target)).toCompletableFuture().join();
    if (result instanceof HandOverResult.NotHandedOver refused) {
      throw new IllegalArgumentException(refused.reason());
    } else if (result instanceof HandOverResult.UnknownMember) {
      throw new IllegalArgumentException("node " + target + " is not a member");
    } else if (!(result instanceof HandOverResult.HandedOver)) {
      throw new IllegalArgumentException("this node does not lead; ask the leader");
    }
  }

  private static void transfer(LeasedElections client, String name, String target) {
    try {
      client.transfer(name, target);
    } catch (LeaseException failure) {
      throw new IllegalStateException(failure.getMessage(), failure);
    }
  }
}
