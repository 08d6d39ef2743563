package io.election.storage.tck;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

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

  protected abstract Map<String, String> factorySettings();

  protected abstract boolean hasRecordFile();

  @BeforeEach
  void chooseLocation() {
    location = new StoreLocation("local", 2, temporary.resolve("data/node-2"));
  }

  ElectionStoreFactory configuredFactory() {
    ElectionStoreFactory factory = factory();
    factory.configure(factorySettings());
    return factory;
  }

  ElectionStore open() throws StoreException {
    return configuredFactory().open(location);
  }

  void saveAndClose(PersistentState state) throws StoreException {
    try (ElectionStore store = open()) {
      store.save(state);
    }
  }

  void assertLoads(PersistentState state) throws StoreException {
    try (ElectionStore store = open()) {
      assertThat(store.load())
          .as("a store that is opened again must load the last state whose save has returned")
          .contains(state);
    }
  }

  /** Refused by {@code open} or {@code load}, in one line that says these words. */
  void assertRefused(Problem problem, String... words) {
    assertFails(
        "open or load",
        () -> {
          try (ElectionStore store = open()) {
            store.load();
          }
        },
        problem,
        words);
  }

  void assertSaveFails(ElectionStore store, PersistentState state) {
    assertFails("save", () -> store.save(state), Problem.UNAVAILABLE);
  }

  private void assertFails(
      String methods, ThrowingCallable action, Problem problem, String... words) {
    String duty = methods + " must throw a StoreException with the problem " + problem;
    Throwable thrown = catchThrowable(action);
    assertThat(thrown).as(duty).isInstanceOf(StoreException.class);
    String message = thrown.getMessage();
    assertThat(((StoreException) thrown).problem()).as("%s: %s", duty, message).isEqualTo(problem);
    assertThat(message).as("a refusal must be one line").hasLineCount(1);
    if (hasRecordFile()) {
      assertThat(message)
          .as("a refusal must name the file or its directory")
          .contains(location.directory().toString());
    }
    for (String word : words) {
      assertThat(message).as("a refusal must say what it has found").contains(word);
    }
  }

  OtherProcess saveInAnotherProcess(long term) throws IOException {
    return OtherProcess.openAndSave(factory().getClass(), factorySettings(), location, term);
  }

  void assertAnotherProcessIsRefused() throws IOException {
    try (OtherProcess other = saveInAnotherProcess(99)) {
      assertThat(other.readLine())
          .as("an open store must lock other processes out, as NodeDirectory.open does")
          .startsWith("IN_USE " + (hasRecordFile() ? location.directory() : ""));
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
