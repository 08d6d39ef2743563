package io.election.storage.h2;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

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
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Another directory appears at the path of an open store, as when a volume is mounted late (rule
 * T11). Only this module has both built-in stores.
 */
@DisabledOnOs(value = OS.WINDOWS, disabledReason = "an open directory cannot be renamed there")
class LateVolumeTest {

  private static final long BIRTH = 77;
  private static final long VOLUME = 0xA;
  private static final long MOUNT_POINT = 0xB;
  private static final PersistentState REAL = state(VOLUME, 5, list(BIRTH, 3, VOLUME));
  private static final PersistentState BLANK =
      state(MOUNT_POINT, 0, Configuration.first(List.of(new Member(2, "two", 7101))));
  private static final PersistentState ADMITTED =
      state(MOUNT_POINT, 5, list(BIRTH, 4, MOUNT_POINT));

  @TempDir private Path root;

  @ParameterizedTest
  @EnumSource
  void theRecordStaysWhateverTheNodeHasLearnedOnTheMountPoint(BuiltInStore kind) throws Exception {
    writeVolume(kind, 2, REAL);
    try (ElectionStore store = open(kind)) {
      store.save(BLANK);
      mount();

      assertRefused(store, BLANK, "a record of term 5 has appeared in " + path());
      // The node follows a leader that has survived, and later hears of a higher term.
      assertRefused(store, state(MOUNT_POINT, 5, REAL.configuration()), "restart the node");
      assertRefused(store, state(MOUNT_POINT, 6, REAL.configuration()), "restart the node");
      // The nodes have founded a second cluster.
      assertRefused(store, state(MOUNT_POINT, 5, list(78, 9, MOUNT_POINT)), "restart the node");
      // The cluster had admitted this directory once, and the volume's after that.
      assertRefused(store, state(MOUNT_POINT, 5, list(BIRTH, 2, MOUNT_POINT)), "restart the node");
      // The mount point holds an old copy of the volume.
      assertRefused(store, state(VOLUME, 4, REAL.configuration()), "restart the node");
      assertRefused(store, state(VOLUME, 5, list(BIRTH, 2, VOLUME)), "restart the node");
    }
    assertLoads(kind, REAL);
  }

  @ParameterizedTest
  @EnumSource
  void anAdmittedNodeKeepsTheRecordAndLeavesNoOldCopy(BuiltInStore kind) throws Exception {
    writeVolume(kind, 2, REAL);
    try (ElectionStore store = open(kind)) {
      store.save(ADMITTED);
      mount();
      assertRefused(store, ADMITTED, "restart the node");
      assertRefused(store, ADMITTED.advanceTo(6), "restart the node");
    }
    assertLoads(kind, REAL);
    unmount();
    assertLoads(kind, ADMITTED);
  }

  @ParameterizedTest
  @EnumSource
  void aSecondClusterWithHigherTermsKeepsTheRecord(BuiltInStore kind) throws Exception {
    PersistentState higher = state(MOUNT_POINT, 6, list(78, 0, MOUNT_POINT));
    writeVolume(kind, 2, REAL);
    try (ElectionStore store = open(kind)) {
      store.save(higher);
      mount();
      assertRefused(store, higher, "restart the node");
    }
    assertLoads(kind, REAL);
  }

  @ParameterizedTest
  @EnumSource
  void anOlderRecordOfItsOwnDirectoryIsReplacedWithOneWarning(BuiltInStore kind) throws Exception {
    writeVolume(kind, 2, REAL);
    try (ElectionStore store = open(kind);
        LogLines log = LogLines.open()) {
      store.save(REAL.advanceTo(6));
      mount();
      store.save(REAL.advanceTo(7));
      store.save(REAL.advanceTo(7));

      assertThat(log.told())
          .singleElement()
          .asString()
          .startsWith("WARNING a record of term 5 has appeared")
          .contains("replaces it")
          // The same line follows if a volume goes away, and the mount point has an old copy.
          .doesNotContain("empty");
    }
    assertLoads(kind, REAL.advanceTo(7));
  }

  @ParameterizedTest
  @EnumSource
  void aDamagedRecordIsReplaced(BuiltInStore kind) throws Exception {
    writeVolume(kind, 2, REAL);
    String file = kind == BuiltInStore.H2 ? DatabaseFile.NAME : kind.fileName();
    Files.writeString(root.resolve("volume").resolve(file), "damaged");
    try (ElectionStore store = open(kind)) {
      store.save(ADMITTED);
      mount();
      store.save(ADMITTED);
    }
    assertLoads(kind, ADMITTED);
  }

  @ParameterizedTest
  @EnumSource
  void aNodeWaitsForItsVolumeBesideTheRecordOfAnEarlierLateMount(BuiltInStore kind)
      throws Exception {
    writeVolume(kind, 2, REAL);
    try (ElectionStore store = open(kind)) {
      store.save(BLANK);
    }
    mount();
    try (ElectionStore store = open(kind)) {
      store.save(REAL);
      unmount();
      assertRefused(store, REAL.advanceTo(6), "a record of term 0 has appeared");
      mount();
      store.save(REAL.advanceTo(7));
    }
    assertLoads(kind, REAL.advanceTo(7));
    unmount();
    assertLoads(kind, BLANK);
  }

  @ParameterizedTest
  @EnumSource
  void anEmptyMountPointTakesNoSaveWhileTheVolumeIsAway(BuiltInStore kind) throws Exception {
    writeVolume(kind, 2, REAL);
    Files.createDirectory(path());
    mount();
    try (ElectionStore store = openWithDevices(kind)) {
      unmount();
      assertRefused(store, REAL.advanceTo(6), "has lost its volume");
      assertRefused(store, REAL.advanceTo(7), "has lost its volume");
      assertThat(path()).isEmptyDirectory();
      mount();
      store.save(REAL.advanceTo(8));
    }
    assertLoads(kind, REAL.advanceTo(8));
  }

  @ParameterizedTest
  @EnumSource
  void anOldCopyOnTheMountPointTakesNoSave(BuiltInStore kind) throws Exception {
    Files.createDirectory(root.resolve("volume"));
    try (ElectionStore store = openWithDevices(kind)) {
      store.save(ADMITTED);
      mount();
      store.save(ADMITTED.advanceTo(6));
      unmount();
      assertRefused(store, ADMITTED.advanceTo(7), "has lost its volume");
    }
    assertLoads(kind, ADMITTED);
  }

  @ParameterizedTest
  @EnumSource
  void aNodeGoesOnInItsDirectoryOnceAWrongVolumeIsUnmounted(BuiltInStore kind) throws Exception {
    writeVolume(kind, 3, REAL);
    try (ElectionStore store = openWithDevices(kind)) {
      store.save(ADMITTED);
      mount();
      assertRefused(store, ADMITTED, "mount the right volume");
      unmount();
      store.save(ADMITTED.advanceTo(6));
    }
    assertLoads(kind, ADMITTED.advanceTo(6));
  }

  @ParameterizedTest
  @EnumSource
  void theVolumeOfAnotherNodeIsNeverOverwritten(BuiltInStore kind) throws Exception {
    writeVolume(kind, 3, REAL);
    try (ElectionStore store = open(kind)) {
      store.save(ADMITTED);
      mount();
      assertRefused(store, ADMITTED, "mount the right volume");
      assertRefused(store, ADMITTED.advanceTo(9), "belongs to node 3");
    }
    try (ElectionStore store = factory(kind).open(new StoreLocation("local", 3, path()))) {
      assertThat(store.load()).contains(REAL);
    }
  }

  @ParameterizedTest
  @EnumSource
  void aRecordInTheOtherStoreGetsNoRivalBeforeItIsMoved(BuiltInStore kind) throws Exception {
    writeVolume(kind.other(), 2, REAL);
    try (ElectionStore store = open(kind)) {
      mount();
      assertRefused(store, BLANK, "a record in store " + kind.other() + " has appeared");
    }
    assertThat(kind.hasRecord(path())).isFalse();
    assertLoads(kind.other(), REAL);
  }

  @ParameterizedTest
  @EnumSource
  void anEmptyVolumeGetsTheRecord(BuiltInStore kind) throws Exception {
    Files.createDirectory(root.resolve("volume"));
    try (ElectionStore store = open(kind)) {
      store.save(BLANK);
      mount();
      store.save(BLANK);
    }
    assertLoads(kind, BLANK);
  }

  @ParameterizedTest
  @EnumSource
  void theRecordThatFailedSavesHaveLeftIsTheNodesOwn(BuiltInStore kind) throws Exception {
    try (ElectionStore store = open(kind);
        LogLines log = LogLines.open()) {
      store.save(REAL);
      Files.move(path(), root.resolve("hidden"));
      assertRefused(store, REAL.advanceTo(6), path() + " is missing");
      assertThat(path()).doesNotExist();
      Files.move(root.resolve("hidden"), path());

      // H2 writes a new database if the old one has been touched.
      if (kind == BuiltInStore.H2) {
        Files.setLastModifiedTime(path().resolve(DatabaseFile.NAME), FileTime.fromMillis(0));
      }
      String scratch =
          kind == BuiltInStore.H2 ? DatabaseFile.REPLACEMENT : kind.fileName() + ".tmp";
      Path obstacle = Files.createDirectories(path().resolve(scratch).resolve("obstacle"));
      assertRefused(store, REAL.advanceTo(7), "cannot be written");
      assertRefused(store, REAL.advanceTo(8), "cannot be written");
      Files.delete(obstacle);
      Files.delete(path().resolve(scratch));
      store.save(REAL.advanceTo(9));

      assertThat(log.told()).isEmpty();
    }
    assertLoads(kind, REAL.advanceTo(9));
  }

  @ParameterizedTest
  @EnumSource
  void anUnreadableFileOfTheOtherStoreIsNotCalledARecord(BuiltInStore kind) throws Exception {
    try (ElectionStore store = open(kind)) {
      Files.deleteIfExists(path().resolve(DatabaseFile.NAME));
      Path unreadable = Files.createDirectory(path().resolve(kind.other().fileName()));
      assertRefused(store, BLANK, unreadable + " cannot be read");
    }
  }

  /** After it has replaced a deleted file, H2 has no connection, and the next save opens one. */
  @Test
  void h2DoesNotConnectToTheVolumeAndWriteThere() throws Exception {
    writeVolume(BuiltInStore.H2, 2, REAL);
    try (ElectionStore store = open(BuiltInStore.H2)) {
      store.save(BLANK);
      Files.delete(path().resolve(DatabaseFile.NAME));
      store.save(BLANK);
      mount();
      assertRefused(store, BLANK, "restart the node");
    }
    assertLoads(BuiltInStore.H2, REAL);
  }

  /** Otherwise a crash between the new database and its count would leave a damaged store. */
  @Test
  void h2ContinuesTheSaveCountOfTheVolume() throws Exception {
    writeVolume(BuiltInStore.H2, 2, REAL, REAL, REAL);
    try (ElectionStore store = open(BuiltInStore.H2)) {
      mount();
      store.save(REAL.advanceTo(6));
    }
    assertThat(path().resolve(SaveCount.FILE)).hasContent("4");
  }

  private static Configuration list(long birth, long version, long directory) {
    return new Configuration(
        birth, 4, version, true, List.of(new Member(2, "two", 7101).on(directory)));
  }

  private static PersistentState state(long directory, long term, Configuration list) {
    return new PersistentState(directory, 1, list, term, null, 0);
  }

  private static ElectionStoreFactory factory(BuiltInStore kind) {
    return kind == BuiltInStore.H2 ? new H2ElectionStoreFactory() : new FileElectionStoreFactory();
  }

  private Path path() {
    return root.resolve("data");
  }

  private ElectionStore open(BuiltInStore kind) throws StoreException {
    return factory(kind).open(new StoreLocation("local", 2, path()));
  }

  /** Opens a store to which a mounted volume is a device of its own. */
  private ElectionStore openWithDevices(BuiltInStore kind) throws StoreException {
    SteppedFileSystem files =
        new SteppedFileSystem(
            (access, path) -> {},
            path -> path.endsWith("data") && Files.exists(root.resolve("hidden")) ? 1 : 0);
    return factory(kind).open(new StoreLocation("local", 2, files.getPath(path().toString())));
  }

  private void writeVolume(BuiltInStore kind, int nodeId, PersistentState... states)
      throws StoreException {
    StoreLocation volume = new StoreLocation("local", nodeId, root.resolve("volume"));
    try (ElectionStore store = factory(kind).open(volume)) {
      for (PersistentState state : states) {
        store.save(state);
      }
    }
  }

  private void mount() throws IOException {
    Files.move(path(), root.resolve("hidden"));
    Files.move(root.resolve("volume"), path());
  }

  private void unmount() throws IOException {
    Files.move(path(), root.resolve("volume"));
    Files.move(root.resolve("hidden"), path());
  }

  private static void assertRefused(ElectionStore store, PersistentState state, String message) {
    assertThatThrownBy(() -> store.save(state))
        .isInstanceOf(StoreException.class)
        .hasMessageContaining(message);
  }

  private void assertLoads(BuiltInStore kind, PersistentState state) throws StoreException {
    try (ElectionStore store = open(kind)) {
      assertThat(store.load()).contains(state);
    }
  }
}
