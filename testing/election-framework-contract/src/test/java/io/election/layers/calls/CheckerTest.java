package io.election.layers.calls;

import static org.assertj.core.api.Assertions.assertThat;

import io.election.api.NotLeaderException;
import io.election.api.NotLeaderException.Reason;
import io.election.layers.calls.Call.Role;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Only a lost lease excuses a sibling that did not run. */
class CheckerTest {

  @ParameterizedTest
  @CsvSource({
    "VOID_ASYNC CALL_OF_NAME SIBLING RETURNS OUTAGE, LEASE_LOST, 1, true",
    "VOID_ASYNC CALL_OF_NAME SIBLING RETURNS OUTAGE, LEASE_LOST, -1, false",
    "VOID_ASYNC CALL_OF_NAME SIBLING RETURNS OUTAGE, BUSY, 1, false",
    "VOID_ASYNC CALL_OF_NAME SIBLING RETURNS STOP, STOPPING, 1, false",
    "VOID_ASYNC CALL_OF_NAME SIBLING RETURNS STOP, LEASE_LOST, 1, false",
    "UNI NOTHING SIBLING RETURNS OUTAGE, LEASE_LOST, 1, true",
    "UNI NOTHING SIBLING RETURNS OUTAGE, OUTAGE, 1, false",
    "UNI NOTHING SIBLING HANGS STEADY, LEASE_LOST, 1, true",
    "UNI NOTHING SIBLING HANGS STEADY, BUSY, 1, false"
  })
  void judgesARefusedSibling(String text, Reason reason, long nanosAfterFault, boolean isExcused) {
    Combination combination = Combinations.parse("DIRECT_CALL " + text);
    History history = new History(combination, true);
    switch (combination.moment()) {
      case OUTAGE -> history.outageAt = 0;
      case STOP -> history.stopAt = 0;
      case START, STEADY -> history.freedAt = 0;
    }
    Call outer = combination.hasOuter() ? new Call(Role.OUTER, "a", false, null, null, 0) : null;
    Call sibling = new Call(Role.SIBLING, "a", false, outer, null, 0);
    sibling.answer(new NotLeaderException("refused", null, reason));
    sibling.answeredAt = nanosAfterFault;
    history.calls.add(sibling);

    assertThat(Checker.judge(history))
        .filteredOn(line -> line.matches(".*SIBLING.*did not run.*"))
        .hasSize(isExcused ? 0 : 1);
  }
}
