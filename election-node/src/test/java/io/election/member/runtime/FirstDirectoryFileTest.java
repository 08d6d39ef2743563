package io.election.member.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import io.election.api.Configuration;
import io.election.api.Member;
import io.election.api.store.ElectionStore;
import io.election.api.store.PersistentState;
import io.election.api.store.StoreException;
import io.election.api.store.StoreLocation;
import io.election.api.store.Vote;
import io.election.api.transport.Incarnation;
import io.election.engine.FirstDirectory;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The stored form of rule B8. */
class FirstDirectoryFileTest {
  private static final Path STORED = Path.of("../release/stored/ff4c0027f");
  private static final String NAME = ".node-3.first-directory";
  private static final long BIRTH = 0x296968c512ccd479L;
  private static final long DIRECTORY = 0x68a1b8c06958c20eL;

  @Test
  void theStoredFileOpens() {
    assertThat(new FirstDirectoryFile(STORED.resolve("node-3"), 3).read())
        .isEqualTo(new FirstDirectory(BIRTH, DIRECTORY));
  }

  @Test
  void theSaveOfTheFirstVoteWritesTheStoredForm(@TempDir Path data) throws StoreException {
    Path own = data.resolve("node-3");
    Configuration list =
        new Configuration(BIRTH, 1, 0, true, List.of(Member.of(3, "127.0.0.1:7103")));
    PersistentState joined = PersistentState.firstStart(DIRECTORY, list).advanceTo(2);

    try (ElectionStore store =
        new FirstDirectoryFile(own, 3)
            .keptBy(new MemoryStoreFactory().open(new StoreLocation("local", 3, own)))) {
      store.save(joined);
      assertThat(data).isEmptyDirectory();

      store.save(joined.voteFor(new Vote(2, new Incarnation(7, 1, 7))));
    }

    assertThat(data.resolve(NAME)).hasSameBinaryContentAs(STORED.resolve(NAME));
  }
}
