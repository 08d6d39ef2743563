package io.election.simulator;

import static io.election.simulator.invariant.Violation.require;

import io.election.api.named.NamedRequest;
import io.election.engine.ForcedCluster;
import io.election.engine.Timings;
import io.election.simulator.ClientRoutes.Kind;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.UnaryOperator;

/**
 * Two clusters have the same id and never meet. DNS leads some clients of the first to the second,
 * which serves none of them. It grants no name either to a client that it gets at its start,
 * through one of three URLs. Then the first loses its majority and is forced anew, and its clients
 * follow without a restart (rule K23).
 */
public final class OtherClusterTrial implements Trial {

  private static final int SIZE = 3;
  private static final Duration TTL = Duration.ofSeconds(5);
  private static final String CONTESTED = "contested";

  @Override
  public Outcome run(SplittableRandom random, Onlookers onlookers) {
    Setting setting =
        Setting.uniform(2 * SIZE, Timings.DEFAULT, Duration.ofMillis(1), Duration.ofMillis(2));
    SimulatedCluster cluster = new SimulatedCluster(setting, random.split(), onlookers);
    Course course = new Course(cluster, random, onlookers.trace());
    course.foundBoth();
    List.of(Kind.values()).forEach(course::addClient);
    course.requireAllLead("K8: %s does not get a name that nobody else wants");
    course.misleadAtStart();
    course.requireAllLead("K23: %s does not join the cluster that most of its URLs lead to");
    course.mislead();
    course.requireAllLead("K23: %s does not return to its cluster");
    course.force();
    course.requireAllLead("K23: %s does not follow its forced cluster");
    return Outcome.of(cluster);
  }

  private static final class Course {

    private final SimulatedCluster cluster;
    private final SplittableRandom random;
    private final Operator operator;
    private final ClientNetwork network;
    private final ClientWitness witness;
    private final List<SimulatedNode> ours;
    private final List<SimulatedClient> clients = new ArrayList<>();
    private final List<ClientRoutes> routes = new ArrayList<>();

    private Course(SimulatedCluster cluster, SplittableRandom random, Trace trace) {
      this.cluster = cluster;
      this.random = random;
      this.operator = new Operator(cluster);
      this.network = new ClientNetwork(cluster, random.split(), 1_000_000);
      this.witness = new ClientWitness(cluster, trace);
      this.ours = cluster.nodes().subList(0, SIZE);
      witness.ignoreCap();
      cluster.judge().lookAway();
    }

    private void foundBoth() {
      for (SimulatedNode node : cluster.nodes()) {
        node.list(ours.contains(node) ? Set.of(1, 2, 3) : Set.of(4, 5, 6));
      }
      cluster.start();
      operator.await(
          () -> cluster.nodes().stream().allMatch(node -> ClientRoutes.identityOf(node) != null),
          "B1: a cluster is not founded");
    }

    private void addClient(Kind kind) {
      enter(newClient(kind));
    }

    private SimulatedClient newClient(Kind kind) {
      int id = clients.size() + 1;
      SimulatedClient client =
          new SimulatedClient(id, TTL.toMillis(), cluster, network, witness, random.split());
      ClientRoutes own = new ClientRoutes(kind, id, ours, cluster, network, random.split());
      own.backlog =
          (node, request, handling) -> {
            require(ours.contains(node), "K23: another cluster takes %s of %s", request, client);
            handling.run();
          };
      client.useLine(() -> new FinderLine(own, cluster.agenda(), client.clock, TTL));
      witness.watch(client);
      clients.add(client);
      routes.add(own);
      return client;
    }

    private static void enter(SimulatedClient client) {
      client.want("own-" + client.id);
      client.want(CONTESTED);
    }

    /**
     * If a node is down too, one URL leads to each cluster, and the client has to wait. It still
     * has to when the last right URL falls silent.
     */
    private void misleadAtStart() {
      SimulatedNode strayed = ours.get(random.nextInt(SIZE));
      SimulatedNode any = cluster.node(SIZE + 1 + random.nextInt(SIZE));
      SimulatedNode stranger =
          random.nextBoolean() ? any : operator.awaitLeader(Operator.listOf(any).birth());
      SimulatedNode down = ours.get(strayed.id() % SIZE);
      if (random.nextBoolean()) {
        down.crash();
      }
      SimulatedClient client = newClient(random.nextBoolean() ? Kind.MEMBERS : Kind.TRANSLATED);
      ClientRoutes own = routes.getLast();
      ClientRoutes.Backlog strict = own.backlog;
      own.dns = node -> node.equals(strayed) ? stranger : node;
      own.backlog =
          (node, request, handling) -> {
            if (request instanceof NamedRequest.Attach) {
              handling.run();
            } else {
              strict.add(node, request, handling);
            }
          };
      enter(client);
      cluster.run(2 * TTL.toNanos());
      SimulatedNode last = ours.get(down.id() % SIZE);
      last.crash();
      cluster.run(random.nextLong(2 * TTL.toNanos()));
      last.start();
      own.dns = UnaryOperator.identity();
      down.startIfDown();
      cluster.run(TTL.toNanos());
      own.backlog = strict;
    }

    /** A crash ends the kept connections, and makes the clients search. */
    private void mislead() {
      for (ClientRoutes each : routes) {
        double share = random.nextBoolean() ? 1 : random.nextDouble();
        each.dns = node -> random.nextDouble() < share ? cluster.node(node.id() + SIZE) : node;
      }
      SimulatedNode leader = operator.awaitLeader(Operator.listOf(ours.get(0)).birth());
      leader.crash();
      cluster.run(random.nextLong(TTL.toNanos()));
      leader.start();
      // A client of version 1.1 gave in after a minute.
      cluster.run(random.nextLong(Duration.ofSeconds(90).toNanos()));
      routes.forEach(each -> each.dns = UnaryOperator.identity());
    }

    private void force() {
      SimulatedNode survivor =
          routes.stream().filter(each -> each.kind == Kind.MEMBER).findFirst().orElseThrow().home;
      ours.forEach(SimulatedNode::crash);
      cluster
          .disk(survivor.id())
          .remember(
              ForcedCluster.of(survivor.disk().content(), survivor.id(), random.nextLong() | 1));
      cluster.judge().forgot(survivor);
      survivor.start();
    }

    private void requireAllLead(String violation) {
      cluster.run(6 * TTL.toNanos());
      for (SimulatedClient client : clients) {
        require(client.isLeader("own-" + client.id), violation, client);
      }
    }
  }
}
