package io.election.release;

import static org.assertj.core.api.Assertions.assertThat;

import io.election.api.store.ElectionStore;
import io.election.api.store.ElectionStoreFactory;
import io.election.api.store.PersistentState;
import io.election.api.store.StoreLocation;
import io.election.api.store.Vote;
import io.election.fixtures.release.Baseline;
import io.election.storage.file.FileElectionStoreFactory;
import io.election.storage.h2.H2ElectionStoreFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * A node starts on the data directory of the last release, and leaves one on which that release
 * starts again.
 */
class ReleasedRecordTest {

  private static final PersistentState STATE =
      new PersistentState(
          815, 9, ReleasedProtocolTest.MEMBERS, 7, new Vote(2, ReleasedProtocolTest.PROCESS), 512);

  @TempDir private Path directory;

  @Test
  void theFileIsReadAndWrittenAlike() throws Exception {
    assertThat(readBy(new FileElectionStoreFactory(), "election.record"))
        .hasSameBinaryContentAs(directory.resolve("present/election.record"));
  }

  /** It holds the same text, in the format of H2 and with the history of Flyway. */
  @Test
  void theDatabaseIsRead() throws Exception {
    readBy(new H2ElectionStoreFactory(), "election.mv.db");
  }

  /**
   * @return a copy of the released file
   */
  private Path readBy(ElectionStoreFactory stores, String name) throws Exception {
    Path present = directory.resolve("present");
    try (ElectionStore store = stores.open(new StoreLocation("orders", 1, present))) {
      store.save(STATE);
    }
    Path released = Files.createDirectory(directory.resolve("released"));
    Path file =
        Files.write(
            released.resolve(name),
            Baseline.ofProject().read("record/" + name, Files.readAllBytes(present.resolve(name))));

    try (ElectionStore store = stores.open(new StoreLocation("orders", 1, released))) {
      assertThat(store.load()).contains(STATE);
    }
    return file;
  }
}
