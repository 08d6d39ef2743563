package io.election.release;

import static org.assertj.core.api.Assertions.assertThat;

import io.election.api.store.ElectionStore;
import io.election.api.store.ElectionStoreFactory;
import io.election.api.store.PersistentState;
import io.election.api.store.StoreLocation;
import io.election.storage.file.FileElectionStoreFactory;
import io.election.storage.h2.H2ElectionStoreFactory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Every data directory in {@code release/stored} opens with its term and vote. */
class StoredDirectoriesTest {

  @TempDir private Path directory;

  @ParameterizedTest
  @CsvSource({"file, 1", "file, 2", "file, 3", "h2, 1", "h2, 2", "h2, 3"})
  void format1HasTermAndVote(String store, int id) throws Exception {
    assertThat(load("62c5c3a", store, id)).isEqualTo(PersistentState.ofTermAndVote(3, 2));
  }

  @ParameterizedTest
  @CsvSource({"file, 1", "file, 2", "file, 4", "h2, 1", "h2, 2", "h2, 4"})
  void theFirstReleaseAlsoHasMembersAndTheLongestLease(String store, int id) throws Exception {
    PersistentState state = load("dd7a6e4", store, id);

    assertThat(state.term()).isEqualTo(3);
    assertThat(state.votedFor()).isEqualTo(2);
    assertThat(state.configuration().idsInWords()).isEqualTo("1, 2, 4");
    assertThat(state.configuration().version()).isEqualTo(5);
    assertThat(state.configuration().leaseCapMillis()).isEqualTo(10_000);
  }

  @ParameterizedTest
  @CsvSource({"file", "h2"})
  void theRemovedNodeHasAnOlderList(String store) throws Exception {
    PersistentState state = load("dd7a6e4", store, 3);

    assertThat(state.term()).isEqualTo(3);
    assertThat(state.votedFor()).isEqualTo(2);
    assertThat(state.configuration().version()).isLessThan(5);
  }

  @ParameterizedTest
  @CsvSource({"file, 1, 2", "file, 2, 2", "file, 3, 2", "h2, 1, 1", "h2, 2, 1", "h2, 3, 1"})
  void directoryWithTheMarkOfItsFoundingOpens(String store, int id, int vote) throws Exception {
    PersistentState state = load("184e38417", store, id);

    assertThat(state.term()).isOne();
    assertThat(state.votedFor()).isEqualTo(vote);
    assertThat(state.configuration().idsInWords()).isEqualTo("1, 2, 3");
  }

  private PersistentState load(String commit, String name, int id) throws Exception {
    copy(Path.of("../release/stored", commit, name, "node-" + id));
    ElectionStoreFactory stores =
        name.equals("h2") ? new H2ElectionStoreFactory() : new FileElectionStoreFactory();
    StoreLocation location = new StoreLocation("local", id, directory);
    assertThat(stores.hasRecord(location)).isTrue();
    try (ElectionStore store = stores.open(location)) {
      return store.load().orElseThrow();
    }
  }

  private void copy(Path stored) throws IOException {
    try (Stream<Path> files = Files.list(stored)) {
      for (Path file : files.toList()) {
        Files.copy(file, directory.resolve(file.getFileName()));
      }
    }
  }
}
