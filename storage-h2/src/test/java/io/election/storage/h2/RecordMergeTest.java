package io.election.storage.h2;

import static io.election.storage.tck.ExampleState.voteFor;
import static org.assertj.core.api.Assertions.assertThat;

import io.election.api.Configuration;
import io.election.api.store.PersistentState;
import io.election.storage.tck.ExampleState;
import org.junit.jupiter.api.Test;

/** Rule T10. */
class RecordMergeTest {

  private static final PersistentState LAST =
      new PersistentState(11, 2, list(100, 4), 4, voteFor(1), 512);

  private static Configuration list(long birth, long term) {
    return new Configuration(birth, term, 1, true, ExampleState.listing(1, 2, 3).members());
  }

  @Test
  void equalRecordsStayAsTheyAre() {
    assertThat(RecordMerge.of(LAST, LAST)).isEqualTo(LAST);
  }

  @Test
  void theLastClusterContinuesAboveAnEarlierOne() {
    PersistentState earlier = new PersistentState(22, 8, list(200, 9), 9, voteFor(3), 4096);

    PersistentState merged = RecordMerge.of(LAST, earlier);

    assertThat(merged).isEqualTo(new PersistentState(11, 2, list(100, 4), 10, null, 4096));
    assertThat(RecordMerge.of(merged, earlier)).isEqualTo(merged);
    assertThat(RecordMerge.of(merged, LAST)).isEqualTo(merged);
  }

  @Test
  void aTermThatBothClustersUsedIsLeft() {
    assertThat(RecordMerge.of(LAST, new PersistentState(22, 2, list(200, 4), 4, voteFor(1), 512)))
        .isEqualTo(LAST.advanceTo(5));
  }

  @Test
  void twoVotesOfOneDirectoryEndTheirTermAndNoStartIsCountedTwice() {
    assertThat(RecordMerge.of(LAST, new PersistentState(11, 6, list(100, 4), 4, voteFor(3), 512)))
        .isEqualTo(LAST.advanceTo(5).startedAtLeast(6));
  }

  @Test
  void withinOneClusterTheNewerListDecidesTheIdentity() {
    PersistentState admitted = new PersistentState(22, 1, list(100, 6), 6, voteFor(3), 512);

    assertThat(RecordMerge.of(LAST, admitted)).isEqualTo(admitted);
    assertThat(RecordMerge.of(admitted, LAST)).isEqualTo(admitted);
  }

  @Test
  void aStartThatNeverFoundAClusterChangesNothing() {
    assertThat(RecordMerge.of(ExampleState.FIRST_START, LAST)).isEqualTo(LAST);
  }

  @Test
  void aRecordOfFormat1RaisesOnlyTheTerm() {
    assertThat(RecordMerge.of(LAST, PersistentState.ofTermAndVote(8, 2)))
        .isEqualTo(LAST.advanceTo(9));
  }
}
