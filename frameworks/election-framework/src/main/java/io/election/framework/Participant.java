package io.election.framework;

import io.election.api.Election;
import io.election.api.ElectionControl;
import io.election.api.ElectionMonitor;
import io.election.api.Elections;
import io.election.api.Engine;
import io.election.api.HandOverResult;
import io.election.api.MembersControl;
import io.election.api.lease.LeaseException;
import io.election.client.ElectionClient;
import io.election.client.LeasedElections;
import io.election.member.ElectionNode;
import io.election.member.runtime.EngineMonitor;
import io.election.member.runtime.MemberElections;
import io.election.member.runtime.MemberRuntime;
import io.election.tasks.internal.JobDriver;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.IntSupplier;
import java.util.function.Supplier;

/**
 * The node or client of one start, in the same shape for every mode.
 *
 * @param watch shows the default election, in which only a member campaigns yet; it is called once
 *     at most
 * @param transfer hands the default election over; see {@link ElectionRuntime#transfer}
 * @param close drains, releases and frees all resources
 * @param jobs is empty without a job store
 * @param members is empty unless this replica is a member
 */
record Participant(
    Supplier<Entered> watch,
    Supplier<Elections> elections,
    Consumer<String> transfer,
    Runnable close,
    Optional<JobDriver> jobs,
    Optional<MembersControl> members) {

  /** The default election and its monitor. */
  record Entered(Election election, ElectionMonitor monitor) {}

  static Participant of(ElectionNode node) {
    return new Participant(
        () -> new Entered(node.election(), node.monitor()),
        node::elections,
        target -> transfer(node.control(), target),
        node::close,
        Optional.empty(),
        Optional.of(node.members()));
  }

  /** Leaves the node running after the drain: the next leader may need its vote. */
  static Participant of(MemberRuntime node, MemberElections named) {
    return new Participant(
        () -> new Entered(node.election(), node.monitor()),
        named::get,
        target -> transfer(node.control(), target),
        named::drain,
        Optional.empty(),
        Optional.of(node.control()));
  }

  static Participant of(ElectionClient client, String name) {
    return new Participant(
        () -> {
          Election election = client.watch(name);
          return new Entered(
              election, new EngineMonitor(() -> Engine.RAFT, client::trouble, name, 0, election));
        },
        () -> client,
        target -> {
          throw new IllegalArgumentException(
              "a client of a cluster cannot choose the next leader; use the command `election elections`");
        },
        client::close,
        Optional.empty(),
        Optional.empty());
  }

  static Participant of(LeasedElections client, String engine, String name, IntSupplier id) {
    Supplier<Engine> described = () -> new Engine(engine, client.description());
    return new Participant(
        () -> {
          Election election = client.watch(name);
          return new Entered(
              election,
              new EngineMonitor(
                  described,
                  client::trouble,
                  client::hasPermanentFault,
                  name,
                  id.getAsInt(),
                  election));
        },
        () -> client,
        target -> transfer(client, name, target),
        client::close,
        client.jobDriver(),
        Optional.empty());
  }

  private static void transfer(ElectionControl control, String target) {
    if (!target.matches("[0-9]{1,9}")) {
      throw new IllegalArgumentException("the next leader is the id of a member, like 2");
    }
    HandOverResult result = control.transfer(Integer.parseInt(target)).toCompletableFuture().join();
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
