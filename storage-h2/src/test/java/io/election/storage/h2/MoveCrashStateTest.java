package io.election.storage.h2;

import static io.election.storage.file.internal.BuiltInStore.H2;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import io.election.api.store.ElectionStore;
import io.election.api.store.ElectionStoreFactory;
import io.election.api.store.NodeDirectory;
import io.election.api.store.PersistentState;
import io.election.api.store.StoreException;
import io.election.api.store.StoreLocation;
import io.election.storage.file.FileElectionStoreFactory;
import io.election.storage.file.internal.BuiltInStore;
import io.election.storage.tck.ExampleState;
import io.election.storage.tck.crash.InterruptedWork;
import io.election.storage.tck.crash.LoggedFileSystem;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.EnumMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** After a crash at any point of a move, a node starts with its record on either store (T9). */
class MoveCrashStateTest {

  private static final PersistentState STATE =
      ExampleState.of(7, 3).withConfiguration(ExampleState.listing(1, 2, 3).withLeaseCap(5000));

  /** A move writes these anew, and never reads them. */
  private static final Set<String> SCRATCH =
      Set.of(DatabaseFile.REPLACEMENT, NodeDirectory.TEMPORARY_SUFFIX);

  /** The content of the target before the move. */
  enum Before {
    NOTHING,
    MARKER,
    RECORD
  }

  @TempDir private Path temporary;

  private final Map<BuiltInStore, Set<Object>> seen = new EnumMap<>(BuiltInStore.class);

  @ParameterizedTest
  @CsvSource({"H2, NOTHING", "FILE, MARKER"})
  void aPowerCutLosesNothing(BuiltInStore target, Before before) throws Exception {
    LoggedFileSystem disk = prepare(target, before);

    move(disk, target);

    assertThat(cutPower(disk)).isGreaterThan(10);
  }

  @Tag("long")
  @ParameterizedTest
  @CsvSource({
    "H2, NOTHING",
    "H2, MARKER",
    "H2, RECORD",
    "FILE, NOTHING",
    "FILE, MARKER",
    "FILE, RECORD"
  })
  void aPowerCutAfterAKillLosesNothing(BuiltInStore target, Before before) throws Exception {
    int states = 0;
    boolean killed = true;
    for (int operations = 0; killed; operations++) {
      for (BuiltInStore next : BuiltInStore.values()) {
        LoggedFileSystem disk = prepare(target, before);
        killed = InterruptedWork.kill(disk, operations, () -> move(disk, target));
        LoggedFilePath.restartProcess();
        move(disk, next);
        states += cutPower(disk);
      }
    }
    System.out.println("a move to " + target + " over " + before + ": " + states + " starts");
    assertThat(states).isGreaterThan(10);
  }

  private LoggedFileSystem prepare(BuiltInStore target, Before before) throws Exception {
    LoggedFileSystem disk = new LoggedFileSystem(Files.createTempDirectory(temporary, "disk"));
    if (before != Before.NOTHING) {
      save(disk, target, ExampleState.of(5, 1));
    }
    if (before == Before.MARKER) {
      move(disk, target.other());
    }
    save(disk, target.other(), STATE);
    return new LoggedFileSystem(Path.of(disk.root().toString()));
  }

  private int cutPower(LoggedFileSystem disk) throws IOException, StoreException {
    int states = 0;
    for (BuiltInStore next : BuiltInStore.values()) {
      states +=
          InterruptedWork.cutPower(
              disk,
              SCRATCH,
              seen.computeIfAbsent(next, first -> new HashSet<>()),
              temporary,
              (root, crash) ->
                  assertThatCode(() -> assertStarts(new LoggedFileSystem(root), next))
                      .as("on %s, %s", next, crash)
                      .doesNotThrowAnyException());
    }
    return states;
  }

  private static void assertStarts(LoggedFileSystem disk, BuiltInStore kind) throws StoreException {
    move(disk, kind);
    try (ElectionStore store = factory(disk, kind).open(location(disk))) {
      assertThat(store.load()).contains(STATE);
      store.save(STATE.nextStart());
    }
    assertThat(factory(disk, kind.other()).hasRecord(location(disk))).isFalse();
  }

  private static void save(LoggedFileSystem disk, BuiltInStore kind, PersistentState state)
      throws StoreException {
    try (ElectionStore store = factory(disk, kind).open(location(disk))) {
      store.save(state);
    }
  }

  private static void move(LoggedFileSystem disk, BuiltInStore target) throws StoreException {
    new H2ElectionStoreFactory(LoggedFilePath.register(disk)).move(location(disk), target);
  }

  private static ElectionStoreFactory factory(LoggedFileSystem disk, BuiltInStore kind) {
    return kind == H2
        ? new H2ElectionStoreFactory(LoggedFilePath.register(disk))
        : new FileElectionStoreFactory();
  }

  private static StoreLocation location(LoggedFileSystem disk) {
    return new StoreLocation("local", 2, disk.root().resolve("node-2"));
  }
}
