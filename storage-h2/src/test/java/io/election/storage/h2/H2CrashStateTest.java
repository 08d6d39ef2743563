package io.election.storage.h2;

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

/**
 * Opening an H2 database takes ten times as long as reading a file, so part of its crash states are
 * drawn by lot.
 */
class H2CrashStateTest extends CrashStateContract {

  @Override
  protected ElectionStoreFactory factory(LoggedFileSystem disk) {
    return new H2ElectionStoreFactory(LoggedFilePath.register(disk));
  }

  @Override
  protected int saves() {
    return 3;
  }

  @Override
  protected int oneInSoMany() {
    return 60;
  }

  @Override
  protected int flipsInEachWrite() {
    return 8;
  }

  @Override
  protected int leastPowerCuts() {
    return 300;
  }

  /** H2 writes a part of its file and the header that points to it without a force between. */
  @Override
  protected ToleratedRefusals refusalsAfterPowerCuts() {
    return ToleratedRefusals.IN_THE_MIDST;
  }

  /** Some open thousands of databases: a build tries the least, {@code .ci/long crashes} all. */
  @Override
  protected Set<String> namesToForce() {
    if (DOSE == 1) {
      return Set.of("node-2");
    }
    return Set.of(DatabaseFile.NAME, SaveCount.FILE + NodeDirectory.TEMPORARY_SUFFIX, "node-2");
  }

  /** H2 by itself shows an older vote when the newest part of its file is damaged. */
  @Test
  void aStoreWithoutTheSaveCountIsNoticed() throws Exception {
    assertThat(violationOverFlippedBits(disk -> new UncountingStoreFactory(factory(disk))))
        .isNotEmpty();
  }

  @Test
  void aPowerCutDuringTheMigrationKeepsTermAndVote() throws Exception {
    assertMigrationSurvivesPowerCuts(
        Path.of("../release/stored/62c5c3a/h2/node-2"), PersistentState.ofTermAndVote(3, 2));
  }
}
