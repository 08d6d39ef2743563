package io.election.simulator.mutant;

import static org.assertj.core.api.Assertions.assertThat;

import io.election.contracts.lease.RecordsTrial;
import io.election.simulator.LeaseHarness;
import io.election.simulator.PartitionsTrial;
import io.election.simulator.ScheduleTrial;
import io.election.simulator.SimulationHarness;
import io.election.simulator.TestedCommit;
import io.election.simulator.TokenFloorHarness;
import io.election.simulator.WorkersTrial;
import io.election.simulator.invariant.Invariants;
import io.election.simulator.invariant.WatchedCluster;
import io.election.simulator.jobs.JobStory;
import io.election.simulator.jobs.JobsTrial;
import io.election.simulator.keys.KeysTrial;
import io.election.simulator.transcript.StoryHarness;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * No mutant gets away: whoever its text names notices it alone, with nobody else looking. A
 * transcript is named where the simulation would need thousands of seeds, since what is broken
 * comes right by itself too soon or breaks a rule that is stricter than it must be.
 */
@Tag("mutants")
@Execution(ExecutionMode.CONCURRENT)
class MutantsAreCaughtTest {

  /** A build tries one in so many, drawn from the commit; {@code .ci/long mutants} tries all. */
  private static final int ONE_IN = Integer.getInteger("mutants.one.in", 12);

  private static final String WORKERS = "WorkersTrial ";
  private static final String TRANSCRIPT = "transcript ";
  private static final String JOBS = "JobsTrial ";
  private static final String RECORDS = "RecordsTrial ";
  private static final String KEYS = "KeysTrial ";

  /** What every server has to pass whose leases others elect by. */
  private static final String LEASES = "LeaseTrial";

  static List<Mutant> ofThisBuild() throws InterruptedException {
    List<Mutant> simulated =
        Mutant.all().stream()
            .filter(each -> !each.seenBy().startsWith(CallMutantsTest.JUDGE))
            .filter(each -> ModuleJudge.of(each).isEmpty())
            .toList();
    return TestedCommit.read().share(simulated, ONE_IN);
  }

  @ParameterizedTest
  @MethodSource("ofThisBuild")
  void isSeenByWhomItNames(Mutant mutant) throws Exception {
    assertThat(mutant.description()).isNotBlank();
    MutantClassLoader world = new MutantClassLoader(mutant);
    long startedAt = System.nanoTime();

    String seen = look(world, mutant.seenBy());

    System.out.printf(
        "%s (%d ms), %s: %s%n",
        mutant, (System.nanoTime() - startedAt) / 1_000_000, mutant.seenBy(), seen);
    assertThat(seen).as("what %s has to object to", mutant.seenBy()).isNotEmpty();
  }

  private static String look(MutantClassLoader world, String judge) throws Exception {
    if (judge.equals(ScheduleTrial.class.getSimpleName())) {
      return world.run(ScheduleTrial.Seeds.class);
    }
    if (judge.equals(TokenFloorHarness.class.getSimpleName())) {
      return world.run(TokenFloorHarness.class);
    }
    if (judge.equals(PartitionsTrial.class.getSimpleName())) {
      return world.run(PartitionsTrial.Seeds.class);
    }
    if (judge.startsWith(RECORDS)) {
      return world.run(RecordsTrial.Seeds.class, judge.substring(RECORDS.length()));
    }
    if (judge.startsWith(KEYS)) {
      return world.run(KeysTrial.Seeds.class, judge.substring(KEYS.length()));
    }
    if (judge.contains("#")) {
      return world.run(JobStory.class, judge);
    }
    if (judge.startsWith(JOBS)) {
      return world.run(JobsTrial.Seeds.class, judge.substring(JOBS.length()));
    }
    if (judge.startsWith(WORKERS)) {
      return world.run(WorkersTrial.Seeds.class, judge.substring(WORKERS.length()));
    }
    if (judge.equals(LEASES)) {
      return world.run(LeaseHarness.class);
    }
    return judge.startsWith(TRANSCRIPT)
        ? world.run(StoryHarness.class, judge.substring(TRANSCRIPT.length()))
        : world.run(SimulationHarness.class, judge);
  }

  /** Who sees nothing is no judge. */
  @Test
  void everyInvariantSeesAMutant() {
    WatchedCluster any = new WatchedCluster(Duration.ofSeconds(2), Map.of());

    Set<String> judges = Mutant.all().stream().map(Mutant::seenBy).collect(Collectors.toSet());

    assertThat(Invariants.all(any))
        .allSatisfy(invariant -> assertThat(judges).contains(invariant.getClass().getSimpleName()));
  }
}
