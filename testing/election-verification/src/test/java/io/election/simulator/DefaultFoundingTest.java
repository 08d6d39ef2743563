package io.election.simulator;

import static io.election.simulator.Operator.listOf;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.InstanceOfAssertFactories.STRING;

import io.election.api.Impediment;
import io.election.api.named.NamedRequest;
import io.election.api.named.NamedResponse;
import io.election.engine.Founding;
import io.election.simulator.invariant.Violation;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

/** Each story breaks a guarantee with {@code election.bootstrap=true}, and none by default. */
class DefaultFoundingTest {
  private static final int SEEDS = Integer.getInteger("founding.seeds", 5);
  private static final int TIMEOUTS = 20;
  private static final String SECOND_LEADER = ".*(both lead|still leads|at one instant).*";
  private static final String FALLING_TOKENS = ".*tokens fall";

  enum Site {
    BOOTSTRAP_TRUE,
    ONE_MACHINE,
    SEVERAL_MACHINES
  }

  static Stream<Arguments> stories() {
    return Stream.of(
        story("growth from one to three", 3, SECOND_LEADER, run -> run.loseFounders(1, 1)),
        story("growth from three to seven", 7, SECOND_LEADER, run -> run.loseFounders(3, 2)),
        story("differing first lists", 3, SECOND_LEADER, Run::startWithDifferingLists),
        story("a missed founding", 3, FALLING_TOKENS, Run::missTheFoundingAndLoseADisk),
        story("a late member's lost disk", 3, FALLING_TOKENS, Run::joinLateAndLoseThatDisk));
  }

  private static Arguments story(String name, int nodes, String harm, Consumer<Run> course) {
    return Arguments.of(Named.of(name, course), nodes, harm);
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("stories")
  void onlyBootstrapTrueDoesHarm(Consumer<Run> story, int nodes, String harm) {
    assertThat(violations(Site.BOOTSTRAP_TRUE, nodes, SEEDS, story))
        .hasSizeGreaterThan(SEEDS / 2)
        .allMatch(violation -> violation.matches(harm));
    assertThat(violations(Site.ONE_MACHINE, nodes, SEEDS, story)).isEmpty();
    assertThat(violations(Site.SEVERAL_MACHINES, nodes, SEEDS, story)).isEmpty();
  }

  @Test
  void randomFaultsElectASecondLeaderWithBootstrapTrue() {
    assertThat(violations(Site.BOOTSTRAP_TRUE, 5, 4 * SEEDS, Run::endureFaults))
        .anyMatch(violation -> violation.matches(SECOND_LEADER));
  }

  @ParameterizedTest
  @EnumSource(names = {"ONE_MACHINE", "SEVERAL_MACHINES"})
  void randomFaultsDoNoHarmByDefault(Site site) {
    assertThat(violations(site, 5, 4 * SEEDS, Run::endureFaults)).isEmpty();
  }

  @Test
  void lateMembersThatLoseTheirDisksDoNoHarmOnOneMachine() {
    for (int seed = 1; seed <= 12 * SEEDS; seed++) {
      SplittableRandom random = new SplittableRandom(seed);
      assertThatCode(() -> new LateMemberTrial().run(random, Onlookers.judging()))
          .as("seed %d", seed)
          .doesNotThrowAnyException();
    }
  }

  /** The earlier orders leave the file of node 3, 2 or 1 if only {@code data/node-*} is deleted. */
  @ParameterizedTest
  @CsvSource({"0, true", "1, true", "2, true", "0, false"})
  void anyTwoOfThreeElectOnOneMachineInEveryOrder(int earlier, boolean keepsFirstDirectories) {
    for (int order = 0; order < 6; order++) {
      Run run = new Run(Site.ONE_MACHINE, 3, 6L * earlier + order);
      run.electInEachPair(earlier);
      run.beginAnew(keepsFirstDirectories);
      run.electInEachPair(order);
    }
  }

  @Test
  void aLateMemberThatLostItsDiskSaysWhomItWaitsFor() {
    Run run = new Run(Site.ONE_MACHINE, 3, 1);
    run.runOnly(1, 2);
    run.runOnly(2, 3);
    run.operator.empty(run.cluster.node(3));

    run.runOnly(1, 3);

    assertThat(run.cluster.viewOf(run.cluster.node(3)).impediment())
        .isNotNull()
        .extracting(Impediment::inWords, STRING)
        .contains("another data directory", "node 1 at node-1:7101, node 2 at node-2:7102");
  }

  @Test
  void aLateMemberThatLostItsDiskBeforeItsFirstVoteCompletesAMajority() {
    Run run = new Run(Site.ONE_MACHINE, 5, 1);
    run.runOnly(1, 2, 3);
    run.runOnly(1, 4);
    assertThat(listOf(run.cluster.node(4)).birth()).isNotZero();
    run.operator.empty(run.cluster.node(4));

    run.runOnly(1, 2, 4);

    assertThat(run.cluster.leader()).isPresent();
  }

  @Test
  void aLateMemberCanBeRemovedAndAddedWithAnEmptyDirectory() {
    Run run = new Run(Site.ONE_MACHINE, 3, 1);
    run.runOnly(1, 2);
    run.runOnly(1, 2, 3);
    long birth = listOf(run.cluster.node(1)).birth();
    run.operator.remove(birth, 3);
    run.operator.empty(run.cluster.node(3));

    run.operator.add(birth, 3);
    run.operator.awaitAllMembers(birth);
    run.runOnly(1, 3);

    assertThat(run.cluster.leader()).isPresent();
  }

  @Test
  void blankNodesOnSeveralMachinesWaitForInitAndThenAnyTwoElect() {
    Run run = new Run(Site.SEVERAL_MACHINES, 3, 1);
    run.runOnly(1, 2, 3);
    assertThat(run.cluster.leaderships()).isZero();

    run.found(3);
    for (int[] pair : new int[][] {{1, 2}, {1, 3}, {2, 3}}) {
      run.runOnly(pair);
      assertThat(run.cluster.leader()).isPresent();
    }
  }

  /** B7: the holders of a lost cluster may lead for one longest ttl. */
  @ParameterizedTest
  @CsvSource({"SEVERAL_MACHINES, true", "ONE_MACHINE, false"})
  void onlyAfterInitANameWaitsForTheLongestTtl(Site site, boolean waits) {
    Run run = new Run(site, 3, 1);
    run.found(3);
    // A successor waits too, although the first leader has granted nothing.
    run.cluster.nodes().forEach(SimulatedNode::crash);
    run.cluster.start();
    long startNanos = run.cluster.agenda().now();

    long waitedNanos = run.awaitName() - startNanos;

    assertThat(waitedNanos >= run.cluster.node(1).longestTtl.toNanos() * 0.95).isEqualTo(waits);
  }

  private static List<String> violations(Site site, int nodes, int seeds, Consumer<Run> story) {
    List<String> found = new ArrayList<>();
    for (int seed = 1; seed <= seeds; seed++) {
      try {
        story.accept(new Run(site, nodes, seed));
      } catch (Violation violation) {
        found.add("seed " + seed + ": " + violation.getMessage());
      }
    }
    return found;
  }

  private static Set<Integer> upTo(int id) {
    return IntStream.rangeClosed(1, id).boxed().collect(Collectors.toSet());
  }

  static final class Run {
    private final Site site;
    private final SplittableRandom random;
    private final SimulatedCluster cluster;
    private final Operator operator;

    Run(Site site, int nodes, long seed) {
      this.site = site;
      random = new SplittableRandom(seed);
      Setting setting =
          Setting.drawn(random).ofSize(nodes).preferring(Collections.nCopies(nodes, 1));
      cluster = new SimulatedCluster(setting, random.split(), Onlookers.judging());
      operator = new Operator(cluster);
      switch (site) {
        case BOOTSTRAP_TRUE -> foundClusters(Founding.AFTER_LISTENING);
        case ONE_MACHINE -> operator.useOneMachine();
        case SEVERAL_MACHINES -> foundClusters(Founding.byDefault(false, false));
      }
    }

    private void foundClusters(Founding when) {
      cluster.nodes().forEach(node -> node.foundClusters(when));
    }

    /** Runs {@code members init} where the nodes ask for it, and returns the birth. */
    private long found(int founders) {
      cluster.nodes().subList(0, founders).forEach(SimulatedNode::startIfDown);
      if (site == Site.SEVERAL_MACHINES) {
        operator.await(
            () -> {
              cluster.node(1).initCluster();
              return listOf(cluster.node(1)).birth() != 0;
            },
            "B3: members init founds no cluster");
      }
      return operator.awaitFounding();
    }

    /** The founders keep the files of the first day. */
    private long foundAndGrow(int founders) {
      cluster.nodes().forEach(node -> node.list(node.id() <= founders ? upTo(founders) : Set.of()));
      long birth = found(founders);
      IntStream.rangeClosed(founders + 1, cluster.nodes().size())
          .forEach(id -> operator.add(birth, id));
      operator.awaitAllMembers(birth);
      return birth;
    }

    void loseFounders(int founders, int lost) {
      long birth = foundAndGrow(founders);
      List<SimulatedNode> blank = cluster.nodes().subList(0, lost);
      blank.forEach(operator::empty);
      Runnable heal = operator.cutOff(blank);
      operator.awaitLeader(birth);
      blank.forEach(SimulatedNode::start);
      operator.waitTimeouts(TIMEOUTS);
      heal.run();
      operator.awaitAllMembers(birth);
    }

    /** Node 1 lists only itself, and the others list all three. */
    void startWithDifferingLists() {
      cluster.node(1).list(Set.of(1));
      operator.cutOff(List.of(cluster.node(1)));
      found(1);
      cluster.node(2).start();
      cluster.node(3).start();
      operator.waitTimeouts(TIMEOUTS);
      if (site == Site.SEVERAL_MACHINES) {
        cluster.node(2).initCluster();
        operator.waitTimeouts(TIMEOUTS);
      }
    }

    void missTheFoundingAndLoseADisk() {
      foundWithoutTheThird();
      electAndLoseADisk(1, 2, 3);
    }

    void joinLateAndLoseThatDisk() {
      foundWithoutTheThird();
      electAndLoseADisk(2, 3, 1);
    }

    private void foundWithoutTheThird() {
      if (site == Site.SEVERAL_MACHINES) {
        // The command needs every member, so node 3 can miss only its result.
        operator.init();
      }
      runOnly(1, 2);
    }

    /** Two nodes elect, and then one of them runs on an empty disk beside the absent node. */
    private void electAndLoseADisk(int intact, int lost, int absent) {
      for (int elections = 0; elections < 3; elections++) {
        runOnly(intact, lost);
      }
      long token = cluster.viewOf(cluster.leader().orElseThrow()).term();
      operator.empty(cluster.node(lost));
      cluster.judge().lookAway();
      runOnly(lost, absent);
      cluster
          .leader()
          .ifPresent(
              leader -> Violation.require(cluster.viewOf(leader).term() > token, "tokens fall"));
      cluster.judge().lookAgain();
      cluster.node(intact).start();
      operator.awaitAllMembers(listOf(cluster.node(intact)).birth());
    }

    /** Starts the nodes in one of the six orders, two at a time. */
    private void electInEachPair(int order) {
      int first = order / 2 + 1;
      int second = (first + order % 2) % 3 + 1;
      int third = 6 - first - second;
      for (int[] pair : new int[][] {{first, second}, {third, first}, {second, third}}) {
        runOnly(pair[0]);
        cluster.node(pair[1]).start();
        operator.await(() -> cluster.leader().isPresent(), Arrays.toString(pair) + " elect nobody");
        operator.waitTimeouts(2);
      }
    }

    private void beginAnew(boolean keepsFirstDirectories) {
      for (SimulatedNode node : cluster.nodes()) {
        operator.empty(node);
        node.firstDirectory = keepsFirstDirectories ? node.firstDirectory : null;
      }
      cluster.judge().lookAgain();
    }

    void endureFaults() {
      foundAndGrow(1 + random.nextInt(3));
      MemoryFaults memory = new MemoryFaults(cluster, random.split());
      Chaos chaos =
          new Chaos(cluster, random.split())
              .with(memory::loseOne)
              .with(() -> loseDisksBehindAPartition(memory));
      memory.begin();
      ChaosTrial.endure(cluster, chaos, random.split(), ChaosTrial.TIMEOUTS_TO_CONVERGE);
    }

    private void loseDisksBehindAPartition(MemoryFaults memory) {
      List<SimulatedNode> side =
          cluster.nodes().stream().filter(node -> random.nextInt(3) == 0).toList();
      cluster
          .agenda()
          .after(random.nextLong(4 * cluster.setting().timeoutMaxNanos()), operator.cutOff(side));
      side.forEach(memory::lose);
    }

    /** Asks the leader for a name until it is granted, and returns the time of that. */
    private long awaitName() {
      AtomicBoolean isGranted = new AtomicBoolean();
      for (long call = 1; !isGranted.get(); call++) {
        Violation.require(call < 600, "the name is never granted");
        NamedRequest request =
            new NamedRequest.Candidacy("billing", "a", "x", call, 5_000, "", null);
        cluster
            .leader()
            .ifPresent(
                leader ->
                    leader.ask(
                        request,
                        answer ->
                            isGranted.set(
                                answer instanceof NamedResponse.Candidature own
                                    && own.held() != null)));
        cluster.run(100_000_000);
      }
      return cluster.agenda().now();
    }

    /** Restarts these nodes, so that they need a new election, and leaves the others down. */
    private void runOnly(int... ids) {
      cluster.nodes().forEach(SimulatedNode::crash);
      // No message of a stopped node is under way after this.
      operator.waitTimeouts(TIMEOUTS);
      IntStream.of(ids).forEach(id -> cluster.node(id).start());
      operator.waitTimeouts(TIMEOUTS);
    }
  }
}
