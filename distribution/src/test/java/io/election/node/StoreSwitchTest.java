package io.election.node;

import static io.election.storage.file.internal.BuiltInStore.FILE;
import static io.election.storage.file.internal.BuiltInStore.H2;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.election.api.Configuration;
import io.election.api.Member;
import io.election.api.store.ElectionStore;
import io.election.api.store.ElectionStoreFactory;
import io.election.api.store.PersistentState;
import io.election.api.store.StoreException;
import io.election.api.store.StoreLocation;
import io.election.api.store.Vote;
import io.election.api.transport.Incarnation;
import io.election.fixtures.LogLines;
import io.election.member.runtime.StoreSwitch;
import io.election.storage.file.FileElectionStoreFactory;
import io.election.storage.file.internal.BuiltInStore;
import io.election.storage.h2.H2ElectionStoreFactory;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileTime;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** A node finds its record after {@code election.storage} has changed (rules T9, T10). */
class StoreSwitchTest {

  private static final PersistentState STATE = state(11, 4);
  private static final PersistentState EARLIER = state(22, 9);

  @TempDir private Path directory;
  @AutoClose private final LogLines log = LogLines.open();

  private List<ElectionStoreFactory> all = List.of(factory(FILE), factory(H2));
  private String cluster = "local";

  @ParameterizedTest
  @EnumSource
  void theRecordMovesThereAndBack(BuiltInStore first) throws Exception {
    save(first, STATE, 0);

    assertThat(start(first.other())).isEqualTo(STATE);
    assertThatThrownBy(() -> factory(first).open(location()))
        .hasMessageEndingWith("has moved; set election.storage=" + first.other());
    save(first.other(), STATE.advanceTo(5), 0);

    assertThat(start(first)).isEqualTo(STATE.advanceTo(5));
    assertThat(start(first)).isEqualTo(STATE.advanceTo(5));
    assertThat(log.told()).filteredOn(line -> line.contains("moved its record")).hasSize(2);
  }

  @ParameterizedTest
  @EnumSource
  void ofTwoRecordsTheLastOneContinuesAboveBoth(BuiltInStore chosen) throws Exception {
    save(FILE, EARLIER, 0);
    save(H2, STATE, 60_000);

    assertThat(switchTo(chosen).lastUsed().name()).isEqualTo("h2");
    assertThat(start(chosen)).isEqualTo(STATE.advanceTo(10));
  }

  @ParameterizedTest
  @EnumSource
  void inACopiedDirectoryTheChosenStoreCountsAsTheLast(BuiltInStore chosen) throws Exception {
    save(chosen, STATE, 0);
    save(chosen.other(), EARLIER, 20);

    assertThat(start(chosen)).isEqualTo(STATE.advanceTo(10));
  }

  @ParameterizedTest
  @EnumSource
  void aDamagedRecordIsNoFreshStart(BuiltInStore source) throws Exception {
    save(source, STATE, 0);
    Path damaged = Files.writeString(recordOf(source), "x".repeat(9000));

    assertThatThrownBy(() -> start(source.other())).hasMessageStartingWith(damaged + " is damaged");
    assertThat(source.other().hasRecord(directory)).isFalse();
  }

  @Test
  void aDatabaseThatFellBackToAnOlderSaveDoesNotMove() throws Exception {
    save(H2, STATE, 0);
    Files.writeString(directory.resolve(H2.fileName()), "2\n");

    assertThatThrownBy(() -> start(FILE)).hasMessageContaining("is damaged (it shows save 1");
  }

  @Test
  void aDamagedRecordStopsOnlyANodeThatUsedItLast() throws Exception {
    save(H2, STATE, 60_000);
    Files.writeString(recordOf(FILE), "x");
    assertThatThrownBy(() -> start(H2)).hasMessageContaining("is damaged");

    Files.setLastModifiedTime(recordOf(FILE), FileTime.fromMillis(0));

    assertThatThrownBy(() -> start(FILE)).hasMessageContaining("is damaged");
    assertThat(start(H2)).isEqualTo(STATE);
    assertThat(log.told()).anyMatch(line -> line.contains("ignores the record in store file"));
  }

  @ParameterizedTest
  @EnumSource
  void inACopiedDirectoryADamagedRecordMayHoldTheLastVote(BuiltInStore chosen) throws Exception {
    save(chosen, STATE, 20);
    save(chosen.other(), STATE.advanceTo(5), 0);
    Path damaged = Files.writeString(recordOf(chosen.other()), "x".repeat(9000));
    Files.setLastModifiedTime(damaged, FileTime.fromMillis(0));

    assertThatThrownBy(() -> start(chosen)).hasMessageStartingWith(damaged + " is damaged");
  }

  @Test
  void aDamagedDatabaseBesideAnOlderRecordIsReportedAsDamaged() throws Exception {
    save(FILE, EARLIER, 0);
    save(H2, STATE, 60_000);
    Files.write(recordOf(H2), Arrays.copyOf(Files.readAllBytes(recordOf(H2)), 8192));

    assertThatThrownBy(() -> start(H2)).hasMessageStartingWith(recordOf(H2) + " is damaged");
    try (FileChannel tool = FileChannel.open(recordOf(H2), StandardOpenOption.WRITE)) {
      assertThat(tool.tryLock()).as("H2 has closed the file").isNotNull();
    }
  }

  @Test
  void aMovedRecordThatIsMissingIsNoFreshStart() throws Exception {
    save(H2, STATE, 0);
    start(FILE);
    Files.delete(recordOf(FILE));

    assertThatThrownBy(() -> start(H2)).hasMessageContaining("is damaged (it is missing)");
  }

  @ParameterizedTest
  @EnumSource
  void theRecordOfARunningNodeStays(BuiltInStore running) throws Exception {
    try (ElectionStore store = factory(running).open(location())) {
      store.save(STATE);

      assertThatThrownBy(() -> start(running.other())).hasMessageContaining("is in use");
      assertThat(store.load()).contains(STATE);
    }
  }

  @Test
  void aDatabaseThatAToolHasOpenMovesOnceItIsClosed() throws Exception {
    save(H2, STATE, 0);
    try (FileChannel tool = FileChannel.open(recordOf(H2), StandardOpenOption.WRITE)) {
      assertThat(tool.tryLock()).isNotNull();
      assertThatThrownBy(() -> start(FILE)).hasMessageContaining("election.mv.db is in use");
    }
    assertThat(start(FILE)).isEqualTo(STATE);
  }

  @Test
  void theRecordOfAnotherClusterStays() throws Exception {
    save(FILE, STATE, 0);
    cluster = "other";

    try (ElectionStore store = switchTo(H2).open()) {
      assertThat(store.load()).isEmpty();
    }

    assertThat(log.told()).anyMatch(line -> line.contains("belongs to node 2 of cluster local"));
    cluster = "local";
    assertThat(start(FILE)).isEqualTo(STATE);
  }

  @Test
  void aMoveNeedsTheJarOfH2AndNoOther() throws Exception {
    save(FILE, STATE, 0);
    all = List.of(factory(H2));
    assertThat(start(H2)).isEqualTo(STATE);

    all = List.of(factory(FILE));
    assertThatThrownBy(() -> start(FILE)).hasMessageContaining("add io.election:storage-h2");
  }

  @Test
  void aNodeThatLeftH2UnderAnEarlierVersionNeedsNoOtherJar() throws Exception {
    save(H2, EARLIER, 0);
    save(FILE, STATE, 60_000);
    all = List.of(factory(FILE));

    assertThat(start(FILE)).isEqualTo(STATE);
    assertThat(log.told()).anyMatch(line -> line.contains("add io.election:storage-h2"));
  }

  @Test
  void aDatabaseOfSchema1MovesThereAndBack() throws Exception {
    for (String name : List.of("election.mv.db", H2.fileName())) {
      Files.copy(Path.of("../release/stored/62c5c3a/h2/node-2", name), directory.resolve(name));
    }

    assertThat(start(FILE)).isEqualTo(PersistentState.ofTermAndVote(3, 2));
    assertThat(start(H2)).isEqualTo(PersistentState.ofTermAndVote(3, 2));
  }

  private static PersistentState state(long identity, long term) {
    Configuration list =
        new Configuration(identity, term, 1, true, 5000, List.of(new Member(2, "127.0.0.1", 7102)));
    return new PersistentState(identity, 3, list, term, new Vote(2, new Incarnation(5, 6, 7)), 512);
  }

  private void save(BuiltInStore kind, PersistentState state, long atMillis)
      throws StoreException, IOException {
    try (ElectionStore store = factory(kind).open(location())) {
      store.save(state);
    }
    Files.setLastModifiedTime(directory.resolve(kind.fileName()), FileTime.fromMillis(atMillis));
  }

  private PersistentState start(BuiltInStore kind) throws StoreException {
    try (ElectionStore store = switchTo(kind).open()) {
      return store.load().orElseThrow();
    }
  }

  private StoreSwitch switchTo(BuiltInStore kind) {
    return new StoreSwitch(factory(kind), all, location());
  }

  private Path recordOf(BuiltInStore kind) {
    return directory.resolve(kind == H2 ? "election.mv.db" : kind.fileName());
  }

  private StoreLocation location() {
    return new StoreLocation(cluster, 2, directory);
  }

  private static ElectionStoreFactory factory(BuiltInStore kind) {
    return kind == H2 ? new H2ElectionStoreFactory() : new FileElectionStoreFactory();
  }
}
