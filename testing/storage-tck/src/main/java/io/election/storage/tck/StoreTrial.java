package io.election.storage.tck;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.election.api.store.ElectionStore;
import io.election.api.store.ElectionStoreFactory;
import io.election.api.store.PersistentState;
import io.election.api.store.StoreException;
import io.election.api.store.StoreException.Problem;
import io.election.api.store.StoreLocation;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;

/** A store in a directory of the test's own, and what a test does to it again and again. */
abstract class StoreTrial {

  @TempDir Path temporary;

  StoreLocation location;

  /** How a store is opened. */
  protected abstract ElectionStoreFactory factory();

  @BeforeEach
  void chooseLocation() {
    location = new StoreLocation("local", 2, temporary.resolve("data/node-2"));
  }

  ElectionStore open() throws StoreException {
    return factory().open(location);
  }

  void saveAndClose(PersistentState state) throws StoreException {
    try (ElectionStore store = open()) {
      store.save(state);
    }
  }

  void assertLoads(PersistentState state) throws StoreException {
    try (ElectionStore store = open()) {
      assertThat(store.load()).contains(state);
    }
  }

  /** Refused on opening, in one line that names the place and says these words. */
  void assertRefused(Problem problem, String... words) {
    assertFails(() -> open().close(), problem, words);
  }

  void assertFails(ThrowingCallable action, Problem problem, String... words) {
    StoreException refusal = catchThrowableOfType(StoreException.class, action);
    assertThat(refusal).as("refused with %s", problem).isNotNull();
    assertThat(refusal.problem()).as(refusal.getMessage()).isEqualTo(problem);
    assertThat(refusal.getMessage()).contains(location.directory().toString()).hasLineCount(1);
    for (String word : words) {
      assertThat(refusal.getMessage()).contains(word);
    }
  }

  String sayOfAnotherProcess() throws Exception {
    try (OtherProcess other = OtherProcess.openAndSave(factory().getClass(), location, 99)) {
      return other.readLine();
    }
  }

  Map<String, byte[]> files() throws IOException {
    Map<String, byte[]> files = new TreeMap<>();
    try (Stream<Path> paths = Files.list(location.directory())) {
      for (Path path : paths.toList()) {
        files.put(path.getFileName().toString(), Files.readAllBytes(path));
      }
    }
    return files;
  }
}
