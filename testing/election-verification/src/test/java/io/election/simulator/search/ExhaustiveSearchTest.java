package io.election.simulator.search;

import static org.assertj.core.api.Assertions.assertThat;

import io.election.simulator.mutant.Mutant;
import io.election.simulator.mutant.MutantClassLoader;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Every state within the bounds keeps the rules, and a wrong engine does not get away. A build
 * searches the histories without a crash; {@code .ci/long search} all of them.
 */
class ExhaustiveSearchTest {

  /** What was found when this was written; the engine may change, so much it may not shrink. */
  private static final long LEAST_STATES = 200_000;

  private static final long LEAST_STATES_WITHOUT_CRASH = 50_000;

  private static final int LEAST_STATES_OF_TWINS = 50_000;
  private static final int LEAST_LOOKALIKES = 10_000;

  @Test
  void noStateWithoutACrashBreaksARule() {
    assertThatNothingBreaks(Bounds.NO_CRASH, LEAST_STATES_WITHOUT_CRASH);
  }

  @Test
  @Tag("long")
  void noStateWithinTheBoundsBreaksARule() {
    Search search = assertThatNothingBreaks(Bounds.DEFAULT, LEAST_STATES);

    assertThat(search.compareLookalikes()).isGreaterThan(LEAST_LOOKALIKES);
  }

  /** D10: a node without a record keeps the promise that it does not know of. */
  @Test
  @Tag("long")
  void noLostDirectoryBreaksARule() {
    assertThatNothingBreaks(Bounds.LOST_DIRECTORY, LEAST_STATES);
  }

  /** D11: one other member hears both, whatever the third hears. */
  @Test
  @Tag("long")
  void noTwinThatAnotherMemberHearsLeadsBesideTheFirst() {
    long startedAt = System.nanoTime();

    TwinSearch.Result result = new TwinSearch().run();

    Duration took = Duration.ofNanos(System.nanoTime() - startedAt);
    System.out.printf("Searched a member that runs twice, in %d ms: %s%n", took.toMillis(), result);
    assertThat(result.violation()).isNull();
    assertThat(result.states()).isGreaterThan(LEAST_STATES_OF_TWINS);
    assertThat(result.leaderships()).isPositive();
    assertThat(result.stopped()).isPositive();
  }

  private static Search assertThatNothingBreaks(Bounds bounds, long leastStates) {
    Search search = new Search(bounds);

    long startedAt = System.nanoTime();
    Findings findings = search.run();

    Duration took = Duration.ofNanos(System.nanoTime() - startedAt);
    System.out.printf("Searched %s, in %d ms: %s%n", bounds.inWords(), took.toMillis(), findings);
    assertThat(findings.violation()).as("%s", findings).isNull();
    assertThat(findings.isComplete()).as("complete within the limit of states").isTrue();
    assertThat(findings.states()).isGreaterThan(leastStates);
    assertThat(findings.seen().values()).allSatisfy(times -> assertThat(times).isPositive());
    return search;
  }

  /** Cheap ones, seen within some thousand states. */
  @ParameterizedTest
  @CsvSource({
    "reply-before-sync, T1",
    "vote-not-stored, T1",
    "vote-cleared-on-same-term-step-down, T3",
    "own-vote-before-durable, T2",
    "second-vote-in-a-term, Raft §5.1",
    "heartbeat-of-an-older-term, S2",
    "term-not-written-before-following, S2",
    "pre-vote-resets-the-timer, P1",
    "late-answer-counted, P1",
    "minority-elects, Raft §5.2",
    "leader-stays-in-a-higher-term, T2"
  })
  void catches(String mutant, String rule) throws Exception {
    assertThatSearchIsStoppedBy(mutant, rule, "usual");
  }

  /** Promises that a node made and forgot. */
  @ParameterizedTest
  @Tag("long")
  @CsvSource({"votes-at-once-without-a-record, L5"})
  void catchesWithALostDirectory(String mutant, String rule) throws Exception {
    assertThatSearchIsStoppedBy(mutant, rule, "lost directory");
  }

  /** Of two processes one must be told to stop. */
  @ParameterizedTest
  @CsvSource({"twins-are-heard, L5", "earlier-process-is-heard, L5"})
  void catchesWithATwin(String mutant, String rule) throws Exception {
    assertThatSearchIsStoppedBy(mutant, rule, "twin");
  }

  /** It takes two leaders to break this rule, and no crash. */
  @ParameterizedTest
  @CsvSource({"lease-from-the-answer, L5"})
  void catchesTwoLeasesAtOnce(String mutant, String rule) throws Exception {
    assertThatSearchIsStoppedBy(mutant, rule, "no crash");
  }

  private static void assertThatSearchIsStoppedBy(String mutant, String rule, String where)
      throws Exception {
    MutantClassLoader world = new MutantClassLoader(Mutant.named(mutant));
    long startedAt = System.nanoTime();

    String findings = world.run(SearchHarness.class, where);

    Duration took = Duration.ofNanos(System.nanoTime() - startedAt);
    System.out.printf("%s, in %d ms: %s%n", mutant, took.toMillis(), findings);
    assertThat(findings).containsPattern("(; |=)" + rule + ": ").contains(" steps:\n");
  }
}
