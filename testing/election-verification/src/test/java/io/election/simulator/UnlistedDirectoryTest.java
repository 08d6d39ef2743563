package io.election.simulator;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.election.engine.Founding;
import io.election.simulator.invariant.Violation;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * The limit of rule C11. A list names no directory for a member that missed the founding, so that
 * this member can complete a majority later. A node with that list cannot tell the member's first
 * directory from its second.
 */
class UnlistedDirectoryTest {

  private static final int TIMEOUTS = 30;

  private final SplittableRandom random = new SplittableRandom(1);
  private final SimulatedCluster cluster =
      new SimulatedCluster(
          Setting.drawn(random).ofSize(4).preferring(List.of(1, 1, 1, 1)),
          random.split(),
          Onlookers.judging());
  private final Operator operator = new Operator(cluster);
  private final SimulatedNode first = cluster.node(1);
  private final SimulatedNode second = cluster.node(2);
  private final SimulatedNode third = cluster.node(3);
  private final SimulatedNode spare = cluster.node(4);

  @BeforeEach
  void listThreeMembers() {
    cluster.nodes().forEach(node -> node.list(node == spare ? Set.of() : Set.of(1, 2, 3)));
  }

  @Test
  void aMemberThatMissedTheFoundingCompletesAMajority() {
    runOnly(first, second);
    runOnly(first, third);

    assertThat(cluster.leader()).isPresent();
  }

  @Test
  void aTermRepeatsIfThatMemberLosesItsVoteBeforeAllListsNameItsDirectory() {
    runOnly(first, second);
    voteWithoutTheFirstAndLoseTheVote();

    assertThatThrownBy(() -> runOnly(first, third))
        .isInstanceOf(Violation.class)
        .hasMessageContaining("both lead in term");
  }

  @Test
  void aLostDirectoryHasNoVoteOnceAllMembersHaveRunTogether() {
    runOnly(first, second);
    runOnly(first, second, third);
    voteWithoutTheFirstAndLoseTheVote();
    runOnly(first, third);

    assertThat(cluster.leader()).isEmpty();
  }

  @Test
  void membersInitNamesEveryDirectoryBeforeTheFirstElection() {
    cluster.nodes().forEach(node -> node.foundClusters(Founding.ON_INIT));
    cluster.start();
    third.initCluster();
    operator.await(() -> Operator.listOf(third).birth() != 0, "members init founds no cluster");

    assertThat(Operator.listOf(third).members())
        .hasSize(3)
        .allMatch(member -> member.directory() != null);
  }

  @Test
  void noTermRepeatsAfterMembersInit() {
    operator.init();
    runOnly(first, second);
    voteWithoutTheFirstAndLoseTheVote();
    runOnly(first, third);

    assertThat(cluster.leader()).isEmpty();

    runOnly(first, second, third);
    operator.awaitAllMembers(Operator.listOf(second).birth());
  }

  @Test
  void aReplacedMemberAndALostDirectoryCanElectASecondLeader() {
    assertThatThrownBy(this::replaceTheFirstAndBringItBackBesideALostDirectory)
        .isInstanceOf(Violation.class)
        .hasMessageContaining("both lead");
  }

  @Test
  void theyElectNoSecondLeaderAfterMembersInit() {
    operator.init();
    replaceTheFirstAndBringItBackBesideALostDirectory();

    assertThat(cluster.nodes())
        .filteredOn(SimulatedNode::isLeader)
        .singleElement()
        .isIn(second, spare);
  }

  @Test
  void aFounderThatLostItsDirectoryCanFoundAgainWithTheLateMember() {
    assertThatThrownBy(this::emptyTheSecondAndRunItWithTheThird)
        .isInstanceOf(Violation.class)
        .hasMessageContaining("both lead in term");
  }

  @Test
  void itFoundsNothingAfterMembersInit() {
    operator.init();
    emptyTheSecondAndRunItWithTheThird();
    second.initCluster();
    operator.waitTimeouts(TIMEOUTS);

    assertThat(cluster.leader()).isEmpty();

    first.start();
    operator.awaitAllMembers(Operator.listOf(first).birth());
  }

  /** This seed repeated a term when it lost any directory of a cluster that had founded itself. */
  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void randomFaultsBreakNoInvariant(boolean usesInit) {
    Trial.Outcome outcome =
        new ForgetfulNodesTrial()
            .run(new SplittableRandom(10767993777355L), Onlookers.judging(), () -> usesInit);

    assertThat(outcome.leaderships()).isPositive();
  }

  private void replaceTheFirstAndBringItBackBesideALostDirectory() {
    runOnly(first, second);
    runOnly(second, third);
    long birth = Operator.listOf(second).birth();
    operator.add(birth, spare.id());
    operator.remove(birth, first.id());
    operator.awaitAllMembers(birth);
    operator.empty(third);
    operator.cutOff(List.of(first, third));
    operator.waitTimeouts(TIMEOUTS);
    first.start();
    third.start();
    operator.waitTimeouts(TIMEOUTS);
  }

  private void emptyTheSecondAndRunItWithTheThird() {
    runOnly(first, second);
    operator.empty(second);
    runOnly(second, third);
  }

  private void voteWithoutTheFirstAndLoseTheVote() {
    runOnly(second, third);
    assertThat(cluster.leader()).isPresent();
    operator.empty(third);
  }

  /** Restarts these nodes, so that they need a new election, and leaves the others down. */
  private void runOnly(SimulatedNode... nodes) {
    cluster.nodes().forEach(SimulatedNode::crash);
    List.of(nodes).forEach(SimulatedNode::start);
    operator.waitTimeouts(TIMEOUTS);
  }
}
