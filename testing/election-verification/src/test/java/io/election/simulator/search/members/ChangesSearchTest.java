package io.election.simulator.search.members;

import static org.assertj.core.api.Assertions.assertThat;

import io.election.simulator.search.members.ChangesSearch.Result;
import io.election.simulator.search.members.ChangesSearch.WrongRule;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * The rules C1 to C7 keep every state safe, and none of them can be left out. No engine takes part,
 * so only a change of the rules can change the outcome: {@code .ci/long search} visits every state.
 */
class ChangesSearchTest {

  /** What was found when this was written. */
  private static final long LEAST_STATES = 1_000_000;

  @Test
  @Tag("long")
  void nobodyLeadsBesideALeaderWhoeverTheMembersAre() {
    Result result = search(null);

    assertThat(result.violation()).isNull();
    assertThat(result.isComplete()).isTrue();
    assertThat(result.states()).isGreaterThan(LEAST_STATES);
    assertThat(result.changes()).isPositive();
  }

  @ParameterizedTest
  @EnumSource
  void noRuleCanBeLeftOut(WrongRule rule) {
    assertThat(search(rule).violation()).isNotNull();
  }

  private static Result search(WrongRule wrong) {
    long startedAt = System.nanoTime();
    Result result = new ChangesSearch(wrong).run();
    Duration took = Duration.ofNanos(System.nanoTime() - startedAt);
    System.out.printf("Members change, %s, in %d ms: %s%n", wrong, took.toMillis(), result);
    return result;
  }
}
