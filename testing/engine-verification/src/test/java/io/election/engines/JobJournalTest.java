package io.election.engines;

import static org.assertj.core.api.Assertions.assertThat;

import io.election.engines.JobJournal.Fate;
import io.election.engines.JobJournal.Run;
import io.election.engines.JobJournal.Verdict;
import java.util.List;
import org.junit.jupiter.api.Test;

class JobJournalTest {

  private static Run whole(long due, long began) {
    return new Run(due, due, due, began, began + 500, true, false);
  }

  private static List<Verdict> judge(long until, Run... runs) {
    return new JobJournal(List.of(runs)).judge(0, until);
  }

  @Test
  void firingWithoutARunIsLostUnlessALaterRunCoversIt() {
    assertThat(judge(6_000, new Run(6_000, 4_000, 6_000, 7_000, 7_500, true, false)))
        .containsExactly(
            new Verdict(Fate.LOST, false, false, 5_000),
            new Verdict(Fate.MERGED, false, false, 3_000),
            new Verdict(Fate.RAN, false, false, 1_000));
  }

  @Test
  void secondWholeRunIsARepeat() {
    assertThat(judge(2_000, whole(2_000, 3_000), whole(2_000, 2_010)))
        .containsExactly(new Verdict(Fate.RAN, true, false, 10));
  }

  @Test
  void killedRunIsCutShortUntilItIsRetried() {
    Run killed = new Run(2_000, 2_000, 2_000, 2_000, 2_100, false, false);
    assertThat(judge(2_000, killed, whole(8_000, 8_000)))
        .containsExactly(new Verdict(Fate.CUT_SHORT, false, false, 0));
    assertThat(judge(4_000, killed, new Run(0, 0, 5_000, 5_000, 5_500, true, false)))
        .containsExactly(
            new Verdict(Fate.RETRIED, false, false, 0),
            new Verdict(Fate.MERGED, false, false, 1_000));
  }

  @Test
  void frozenRunThatEndsAfterItsRetryIsRepeatedAndOverlapped() {
    Run frozen = new Run(2_000, 2_000, 2_000, 2_000, 12_000, true, true);
    assertThat(judge(2_000, frozen, whole(2_000, 7_000)))
        .containsExactly(new Verdict(Fate.RETRIED, true, true, 0));
  }
}
