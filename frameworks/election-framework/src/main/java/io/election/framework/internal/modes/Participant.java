package io.election.framework.internal.modes;

import io.election.api.Election;
import io.election.api.ElectionMonitor;
import io.election.api.Elections;
import io.election.api.Engine;
import io.election.api.MembersControl;
import io.election.client.ClientInternals;
import io.election.client.ElectionClient;
import io.election.client.LeasedElections;
import io.election.framework.admin.LeaderAdmin;
import io.election.member.ElectionNode;
import io.election.member.runtime.EngineMonitor;
import io.election.member.runtime.MemberElections;
import io.election.member.runtime.MemberRuntime;
import io.election.tasks.internal.JobDriver;
import java.util.Optional;
import java.util.function.IntSupplier;
import java.util.function.Supplier;

/**
 * The node or client of one start, in the same shape for every mode.
 *
 * @param watch shows the default election, in which only a member campaigns yet; it is called once
 *     at most
 * @param close drains, releases and frees all resources
 * @param jobs is empty without a job store
 * @param members is empty unless this replica is a member
 */
public record Participant(
    Supplier<Entered> watch,
    Supplier<Elections> elections,
    LeaderAdmin leaders,
    Runnable close,
    Optional<JobDriver> jobs,
    Optional<MembersControl> members) {

  /** The default election and its monitor. */
  public record Entered(Election election, ElectionMonitor monitor) {}

  Participant withJobs(Optional<JobDriver> driver, Runnable stop) {
    return new Participant(watch, elections, leaders, stop, driver, members);
  }

  static Participant of(ElectionNode node, String name) {
    return new Participant(
        () -> new Entered(node.election(), node.monitor()),
        node::elections,
        new LeaderAdmin(
            name,
            () -> Engine.RAFT,
            node::elections,
            new LeaderAdmin.OwnNode(node.control(), node.monitor())),
        node::close,
        Optional.empty(),
        Optional.of(node.members()));
  }

  /** Leaves the node running after the drain: the next leader may need its vote. */
  static Participant of(MemberRuntime node, MemberElections named, String name) {
    return new Participant(
        () -> new Entered(node.election(), node.monitor()),
        named::get,
        new LeaderAdmin(
            name,
            () -> Engine.RAFT,
            named::get,
            new LeaderAdmin.OwnNode(node.control(), node.monitor())),
        named::drain,
        Optional.empty(),
        Optional.of(node.control()));
  }

  static Participant of(ElectionClient client, String name) {
    return new Participant(
        () -> {
          Election election = ClientInternals.leaseControl(client).show(name);
          return new Entered(
              election, new EngineMonitor(() -> Engine.RAFT, client::trouble, name, 0, election));
        },
        () -> client,
        new LeaderAdmin(name, () -> Engine.RAFT, () -> client, null),
        client::close,
        Optional.empty(),
        Optional.empty());
  }

  static Participant of(LeasedElections client, String engine, String name, IntSupplier id) {
    Supplier<Engine> described = () -> new Engine(engine, client.description());
    return new Participant(
        () -> {
          Election election = ClientInternals.leaseControl(client).show(name);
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
        new LeaderAdmin(name, described, () -> client, null),
        client::close,
        ClientInternals.jobDriver(client),
        Optional.empty());
  }
}
