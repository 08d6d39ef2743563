package io.election.storage.h2;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.election.api.Configuration;
import io.election.api.Member;
import io.election.api.store.ElectionStore;
import io.election.api.store.ElectionStoreFactory;
import io.election.api.store.PersistentState;
import io.election.api.store.StoreException;
import io.election.api.store.StoreLocation;
import io.election.fixtures.LogLines;
import io.election.storage.file.FileElectionStoreFactory;
import io.election.storage.file.internal.BuiltInStore;
import io.election.storage.h2.SteppedFileSystem.Access;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Something happens to a node's directory before each step of a start or a save. Both built-in
 * stores must give the same result (rules T5, T11).
 */
@DisabledOnOs(value = OS.WINDOWS, disabledReason = "an open directory cannot be renamed there")
class DirectoryFaultTest {

  private static final Configuration LIST =
      Configuration.first(List.of(new Member(2, "two", 7101)));
  private static final PersistentState ON_VOLUME = new PersistentState(0xA, 1, LIST, 9, null, 0);
  private static final PersistentState OLD = new PersistentState(0xB, 1, LIST, 1, null, 0);
  private static final PersistentState NEW = OLD.advanceTo(2);

  private static final List<String> TEMPORARY_FILES =
      List.of("election.record.tmp", "election.saves.tmp", DatabaseFile.REPLACEMENT);

  enum Work {
    FIRST_START,
    RESTART,
    SAVE,
    /** H2 builds a new database. */
    SAVE_OF_A_DELETED_RECORD,
    /** H2 opens its database again. */
    SAVE_AFTER_THAT
  }

  enum Fault {
    REPLACED_BY_A_VOLUME("restart the node"),
    /** A crash has left unfinished temporary files on the volume. */
    REPLACED_BY_A_CRASHED_VOLUME("restart the node"),
    REPLACED_BY_AN_EMPTY_VOLUME("restart the node"),
    VANISHES("is missing"),
    CANNOT_BE_ENTERED("AccessDeniedException.*access rights"),
    FILES_CANNOT_BE_READ("AccessDeniedException.*access rights"),
    FILES_CANNOT_BE_WRITTEN("access rights|read only.*may be written");

    /** A regular expression. */
    private final String message;

    Fault(String message) {
      this.message = message;
    }
  }

  @TempDir private Path temporary;

  static Stream<Arguments> table() {
    List<Arguments> rows = new ArrayList<>();
    for (Fault fault : Fault.values()) {
      for (Work work : Work.values()) {
        for (BuiltInStore kind : BuiltInStore.values()) {
          rows.add(Arguments.of(fault, work, kind));
        }
      }
    }
    return rows.stream();
  }

  @ParameterizedTest(name = "{0} during {1} on {2}")
  @MethodSource("table")
  void noRecordIsLostOrCopiedAndTheCauseIsNamed(Fault fault, Work work, BuiltInStore kind)
      throws Exception {
    assumeTrue(
        fault != Fault.REPLACED_BY_A_CRASHED_VOLUME || OS.LINUX.isCurrentOs(),
        "Java may be unable to rename within an open directory");
    // The two records have different save counts.
    write(kind, temporary.resolve("volume"), ON_VOLUME, ON_VOLUME, ON_VOLUME, ON_VOLUME);
    write(kind, temporary.resolve("used"), OLD);
    List<String> failures = new ArrayList<>();
    int step = 0;
    for (boolean isReached = true; isReached; step++) {
      Trial trial = new Trial(fault, work, kind, step);
      try (trial) {
        trial.run();
      } catch (AssertionError | StoreException failure) {
        failures.add("step " + step + ", " + trial.faultyStep + ": " + failure.getMessage());
      }
      isReached = trial.faultyStep != null;
    }
    assertThat(failures).isEmpty();
    assertThat(step).isGreaterThan(4);
  }

  /** One node, whose directory meets the fault before one step. */
  private final class Trial implements AutoCloseable {

    private final Fault fault;
    private final Work work;
    private final BuiltInStore kind;
    private final Path root = Files.createTempDirectory(temporary, "trial");
    private final Path directory = root.resolve("node-2");
    private final Path volume = root.resolve("volume");
    private final Path hidden = root.resolve("hidden");
    private final LogLines log = LogLines.open();

    private int stepsLeft;
    private boolean isCounting;
    private boolean isFaulty;
    private @Nullable String faultyStep;
    private @Nullable ElectionStore running;

    Trial(Fault fault, Work work, BuiltInStore kind, int step) throws IOException {
      this.fault = fault;
      this.work = work;
      this.kind = kind;
      this.stepsLeft = step;
    }

    void run() throws IOException, StoreException {
      Files.createDirectory(directory);
      Files.createDirectory(volume);
      if (fault == Fault.REPLACED_BY_A_VOLUME || fault == Fault.REPLACED_BY_A_CRASHED_VOLUME) {
        copy(temporary.resolve("volume"), volume);
      }
      if (fault == Fault.REPLACED_BY_A_CRASHED_VOLUME) {
        for (String name : TEMPORARY_FILES) {
          Files.createFile(volume.resolve(name));
        }
      }
      if (work != Work.FIRST_START) {
        copy(temporary.resolve("used"), directory);
      }
      StoreException failure = isStart() ? start(NEW) : save();
      isCounting = false;
      if (faultyStep == null) {
        assertThat(failure).isNull();
        return;
      }
      switch (fault) {
        case REPLACED_BY_A_VOLUME, REPLACED_BY_A_CRASHED_VOLUME -> assertTheVolumeStays(failure);
        case REPLACED_BY_AN_EMPTY_VOLUME -> assertTheVolumeIsUsed(failure);
        case VANISHES, CANNOT_BE_ENTERED, FILES_CANNOT_BE_READ, FILES_CANNOT_BE_WRITTEN ->
            assertTheNodeRecovers(failure);
      }
      assertThat(log.told()).isEmpty();
      if (failure != null) {
        assertNamesTheCause(failure);
      }
    }

    private boolean isStart() {
      return work == Work.FIRST_START || work == Work.RESTART;
    }

    /** A node loads its record and saves it. It exits if either fails. */
    private @Nullable StoreException start(PersistentState state) {
      SteppedFileSystem files = new SteppedFileSystem(this::before);
      ElectionStoreFactory factory =
          kind == BuiltInStore.H2
              ? new H2ElectionStoreFactory(SteppedFilePath.register(files))
              : new FileElectionStoreFactory();
      try {
        running = factory.open(location(files.getPath(directory.toString())));
        assertThat(running.load()).isEqualTo(stateBefore());
        running.save(state);
        return null;
      } catch (StoreException failure) {
        stop();
        return failure;
      }
    }

    private Optional<PersistentState> stateBefore() {
      return work == Work.FIRST_START ? Optional.empty() : Optional.of(OLD);
    }

    private @Nullable StoreException save() throws IOException {
      assertThat(start(OLD)).isNull();
      if (work != Work.SAVE) {
        Files.delete(
            directory.resolve(kind == BuiltInStore.H2 ? DatabaseFile.NAME : kind.fileName()));
      }
      if (work == Work.SAVE_AFTER_THAT) {
        assertThat(failureOfSaving(OLD)).isNull();
      }
      isCounting = true;
      return failureOfSaving(NEW);
    }

    private void before(Access access, Path path) throws IOException {
      if (isCounting && stepsLeft-- == 0) {
        faultyStep = access + " " + path.getFileName();
        isFaulty = true;
        if (fault == Fault.VANISHES) {
          Files.move(directory, hidden);
        } else if (fault == Fault.REPLACED_BY_A_VOLUME
            || fault == Fault.REPLACED_BY_A_CRASHED_VOLUME
            || fault == Fault.REPLACED_BY_AN_EMPTY_VOLUME) {
          Files.move(directory, hidden);
          Files.move(volume, directory);
        }
      }
      // Until it has the lock, a node starts on whichever directory is there.
      isCounting |= isStart() && path.endsWith("election.lock");
      if (isFaulty && directory.equals(path.getParent()) && isRefused(access)) {
        throw new AccessDeniedException(path.toString());
      }
    }

    /** Permissions would not stop root, who may run this test. */
    private boolean isRefused(Access access) {
      return fault == Fault.CANNOT_BE_ENTERED
          || (fault == Fault.FILES_CANNOT_BE_READ && access != Access.LOOK_UP)
          || (fault == Fault.FILES_CANNOT_BE_WRITTEN && access == Access.WRITE);
    }

    private void assertTheVolumeStays(@Nullable StoreException failure)
        throws IOException, StoreException {
      if (running != null) {
        assertThat(failureOfSaving(NEW)).hasMessageContaining("restart the node to use that");
      }
      stop();
      if (fault == Fault.REPLACED_BY_A_VOLUME) {
        TEMPORARY_FILES.forEach(name -> assertThat(directory.resolve(name)).doesNotExist());
      }
      boolean isUnchanged = contents(directory).equals(contents(temporary.resolve("volume")));
      assertThat(restart()).contains(ON_VOLUME);
      assertThat(isUnchanged).as("the volume's files are unchanged").isTrue();
      assertThat(failure).as("a save that a restart would not find").isNotNull();
    }

    private void assertTheVolumeIsUsed(@Nullable StoreException failure) throws StoreException {
      if (running == null) {
        assertThat(restart()).isEmpty();
      } else {
        if (failure != null) {
          running.save(NEW);
        }
        assertThat(restart()).contains(NEW);
      }
    }

    private void assertTheNodeRecovers(@Nullable StoreException failure)
        throws IOException, StoreException {
      // The other members go on, and the node tries to save each of their terms.
      for (int term = 3; running != null && term <= 5; term++) {
        assertNamesTheCause(failureOfSaving(OLD.advanceTo(term)));
      }
      isFaulty = false;
      if (fault == Fault.VANISHES) {
        assertThat(directory).doesNotExist();
        Files.move(hidden, directory);
      }
      if (running == null) {
        assertThat(failure).isNotNull();
        assertThat(restart()).isIn(stateBefore(), Optional.of(NEW));
      } else {
        running.save(OLD.advanceTo(6));
        assertThat(restart()).contains(OLD.advanceTo(6));
      }
    }

    private void assertNamesTheCause(@Nullable StoreException failure) {
      assertThat(failure)
          .hasMessageFindingMatch(fault.message)
          .hasMessageNotContaining("damaged")
          .extracting("problem")
          .isEqualTo(StoreException.Problem.UNAVAILABLE);
    }

    private @Nullable StoreException failureOfSaving(PersistentState state) {
      ElectionStore store = Optional.ofNullable(running).orElseThrow();
      return catchThrowableOfType(StoreException.class, () -> store.save(state));
    }

    private Optional<PersistentState> restart() throws StoreException {
      stop();
      try (ElectionStore store = factory(kind).open(location(directory))) {
        return store.load();
      }
    }

    private void stop() {
      if (running != null) {
        running.close();
        running = null;
      }
    }

    @Override
    public void close() {
      stop();
      log.close();
    }
  }

  private static ElectionStoreFactory factory(BuiltInStore kind) {
    return kind == BuiltInStore.H2 ? new H2ElectionStoreFactory() : new FileElectionStoreFactory();
  }

  private static StoreLocation location(Path directory) {
    return new StoreLocation("local", 2, directory);
  }

  private static void write(BuiltInStore kind, Path directory, PersistentState... states)
      throws StoreException {
    try (ElectionStore store = factory(kind).open(location(directory))) {
      for (PersistentState state : states) {
        store.save(state);
      }
    }
  }

  private static void copy(Path source, Path target) throws IOException {
    try (Stream<Path> files = Files.list(source)) {
      for (Path file : files.toList()) {
        Files.copy(file, target.resolve(file.getFileName()));
      }
    }
  }

  /** Returns the files that a start reads. */
  private static Map<String, String> contents(Path directory) throws IOException {
    Map<String, String> contents = new TreeMap<>();
    for (String name : List.of(BuiltInStore.FILE.fileName(), DatabaseFile.NAME, SaveCount.FILE)) {
      if (Files.exists(directory.resolve(name))) {
        contents.put(name, Files.readString(directory.resolve(name), ISO_8859_1));
      }
    }
    return contents;
  }
}
