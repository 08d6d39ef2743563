package io.election.storage.file;

import static org.assertj.core.api.Assertions.assertThat;

import io.election.api.store.ElectionStoreFactory;
import io.election.api.store.NodeDirectory;
import io.election.api.store.PersistentState;
import io.election.storage.tck.crash.CrashStateContract;
import io.election.storage.tck.crash.LoggedFileSystem;
import io.election.storage.tck.crash.ToleratedRefusals;
import java.nio.file.Path;
import java.util.Set;
import org.junit.jupiter.api.Test;

class FileCrashStateTest extends CrashStateContract {

  @Override
  protected ElectionStoreFactory factory(LoggedFileSystem disk) {
    return new FileElectionStoreFactory();
  }

  @Override
  protected int saves() {
    return 20 * DOSE;
  }

  @Override
  protected int oneInSoMany() {
    return 1;
  }

  @Override
  protected int flipsInEachWrite() {
    return 30 * DOSE;
  }

  @Override
  protected int leastPowerCuts() {
    return 2_500;
  }

  @Override
  protected ToleratedRefusals refusalsAfterPowerCuts() {
    return ToleratedRefusals.NEVER;
  }

  @Override
  protected Set<String> namesToForce() {
    return Set.of(FileElectionStore.RECORD_FILE + NodeDirectory.TEMPORARY_SUFFIX, "node-2");
  }

  @Test
  void aRecordOverwrittenInPlaceIsNoticed() throws Exception {
    assertThat(violationAtPowerCuts(disk -> new OverwritingStoreFactory())).isNotEmpty();
  }

  /** A slot that was damaged later looks like one whose write was torn, so a vote is forgotten. */
  @Test
  void twoSlotsOutlastPowerCutsButNotAFlippedBit() throws Exception {
    assertThat(violationAtPowerCuts(disk -> new TwoSlotStoreFactory())).isEmpty();
    assertThat(violationOverFlippedBits(disk -> new TwoSlotStoreFactory())).isNotEmpty();
  }

  @Test
  void aPowerCutDuringTheMigrationKeepsTermAndVote() throws Exception {
    assertMigrationSurvivesPowerCuts(
        Path.of("../release/stored/62c5c3a/file/node-2"), PersistentState.ofTermAndVote(3, 2));
  }
}
