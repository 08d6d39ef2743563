package io.election.storage.tck;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.catchThrowableOfType;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import io.election.api.store.ElectionRecord;
import io.election.api.store.ElectionStore;
import io.election.api.store.ElectionStoreFactory;
import io.election.api.store.PersistentState;
import io.election.api.store.StoreException;
import io.election.api.store.StoreException.Problem;
import io.election.api.store.StoreLocation;
import io.election.api.store.Vote;
import io.election.api.transport.Incarnation;
import io.election.api.transport.PromiseRequest;
import io.election.storage.tck.DiskActivity.Kind;
import io.election.storage.tck.DiskActivity.Operation;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.function.Executable;

/**
 * What every {@link ElectionStore} does. To test a store of your own, depend on this module with
 * test scope, extend this class and answer its six questions:
 *
 * <ul>
 *   <li>{@link #factory()}: how is a store opened? The class needs a public constructor without
 *       arguments, since some tests open it in a second process.
 *   <li>{@link #recordFile}: which file holds the record? The tests cut it short, empty it, and
 *       flip its bits.
 *   <li>{@link #writeOlderFormat}: what has a version left there that did not know {@link
 *       ElectionRecord} yet? A store that has no such past writes a text of format 1.
 *   <li>{@link #writeNewerFormat}: what would a later version have left there?
 *   <li>{@link #leaveInterruptedSave}: what does a process leave that is killed inside {@code
 *       save}?
 *   <li>{@link #failWrites}: how are writes made to fail?
 * </ul>
 *
 * <p>Override {@link #factorySettings()} if the factory needs keys, {@link #syncsInJava()} if
 * native code or a server syncs for the store, and {@link #hasRecordFile()} and {@link #writeText}
 * if a server keeps the record. Each test uses a new directory; empty any other place before it.
 *
 * <p>A store may refuse a record in {@code open} or in {@code load}.
 */
public abstract class ElectionStoreContract extends StoreTrial {

  private static final PersistentState OLD = ExampleState.of(7, 3);
  private static final PersistentState NEW = ExampleState.of(8, 1);

  /** Something that makes writes fail. */
  @FunctionalInterface
  public interface Fault {

    /** Takes the cause away. */
    void repair() throws IOException;
  }

  /** How a store is opened. */
  @Override
  protected abstract ElectionStoreFactory factory();

  /** The file of a node's directory that holds the record. */
  protected abstract Path recordFile(Path directory);

  /** Makes the record, kept by a store that is closed now, one of an earlier version. */
  protected abstract void writeOlderFormat(StoreLocation location) throws Exception;

  /** Makes the record, kept by a store that is closed now, one of a later version. */
  protected abstract void writeNewerFormat(StoreLocation location) throws Exception;

  /** Leaves beside a good record what a process leaves that is killed inside {@code save}. */
  protected abstract void leaveInterruptedSave(StoreLocation location) throws Exception;

  /** Makes writes in the directory, which a store has open, fail before anything is changed. */
  protected abstract Fault failWrites(Path directory) throws IOException;

  /** Returns the keys for {@link ElectionStoreFactory#configure}; by default none. */
  @Override
  protected Map<String, String> factorySettings() {
    return Map.of();
  }

  /**
   * Whether the record is in a file of the node's directory; true by default. If not, {@link
   * #recordFile} is never called, and the tests damage the record through {@link #writeText}.
   */
  @Override
  protected boolean hasRecordFile() {
    return true;
  }

  /** Replaces the text of {@link ElectionRecord} that a store without a record file has saved. */
  protected void writeText(StoreLocation location, String text) throws Exception {
    throw new AssertionError("the test of a store without a record file must override writeText");
  }

  /**
   * Whether Java code of this process syncs the record, which the JDK's flight recorder can watch;
   * by default the same as {@link #hasRecordFile()}. If not, the tests of syncs are left out with a
   * warning. The others still show that a save survives a kill, but not that it survives a power
   * cut.
   */
  protected boolean syncsInJava() {
    return hasRecordFile();
  }

  // What is saved is what is loaded.

  @Test
  void aNewStoreIsEmpty() throws Exception {
    try (ElectionStore store = open()) {
      assertThat(store.load()).as("a store must be empty until its first save").isEmpty();
    }
    try (ElectionStore store = open()) {
      assertThat(store.load()).as("a store must be empty until its first save").isEmpty();
    }
  }

  @Test
  void whatWasSavedIsLoaded() throws Exception {
    List<PersistentState> states =
        List.of(
            ExampleState.FIRST_START,
            ExampleState.of(1, null),
            ExampleState.of(1, 2),
            ExampleState.of(1, 2).nextStart(),
            ExampleState.of(1, 2).withPromiseCap(PromiseRequest.LONGEST.toMillis()),
            ExampleState.of(2, null),
            new PersistentState(
                -1,
                Long.MAX_VALUE,
                ExampleState.listing(1, Integer.MAX_VALUE),
                Long.MAX_VALUE - 1,
                new Vote(
                    Integer.MAX_VALUE,
                    new Incarnation(Long.MIN_VALUE, Long.MAX_VALUE, Long.MIN_VALUE)),
                1));
    for (PersistentState state : states) {
      try (ElectionStore store = open()) {
        store.save(state);
        assertThat(store.load()).contains(state);
      }
      assertLoads(state);
    }
  }

  @Test
  void theLastOfManySavesIsLoaded() throws Exception {
    PersistentState state = ExampleState.FIRST_START;
    try (ElectionStore store = open()) {
      for (int term = 1; term <= 50; term++) {
        state = state.advanceTo(term);
        store.save(state);
        state = state.voteFor(ExampleState.voteFor(1 + term % 3));
        store.save(state);
      }
    }
    assertLoads(state);
  }

  @Test
  void aClusterIdMayBeAnyLineOfText() throws Exception {
    location = new StoreLocation("Größe 7; 'x' \"y\" \\ = #!", 2, location.directory());
    saveAndClose(OLD);
    assertLoads(OLD);
  }

  @Test
  void hasRecordTellsWhetherOneWasSavedAndChangesNothing() throws Exception {
    assertHasRecord(false);
    assertThat(location.directory()).as("hasRecord must make no directory").doesNotExist();

    open().close();
    Map<String, byte[]> neverSaved = files();
    assertHasRecord(false);
    assertThat(files()).as("hasRecord must change no file").containsExactlyEntriesOf(neverSaved);

    saveAndClose(OLD);
    Map<String, byte[]> saved = files();
    assertHasRecord(true);
    assertThat(files()).as("hasRecord must change no file").containsExactlyEntriesOf(saved);
  }

  @Test
  void hasRecordAnswersBesideAnOpenStore() throws Exception {
    try (ElectionStore store = open()) {
      store.save(OLD);
      assertHasRecord(true);
      assertAnotherProcessIsRefused();
    }
  }

  // What cannot be trusted is refused (rule T4).

  @Test
  void anEmptiedRecordIsRefused() throws Exception {
    saveAndClose(OLD);
    overwrite(new byte[0]);
    assertRefused(Problem.DAMAGED);
    assertRefused(Problem.DAMAGED);
  }

  @Test
  void aRecordOfOtherBytesIsRefused() throws Exception {
    saveAndClose(OLD);
    byte[] noise = new byte[recordOf(OLD).length];
    new Random(1).nextBytes(noise);
    overwrite(noise);
    assertRefused(Problem.DAMAGED);
  }

  @Test
  @DisabledOnOs(value = OS.WINDOWS, disabledReason = "a locked file cannot be read there")
  void aTruncatedRecordIsNeverReadAsAnotherState() throws Exception {
    DamageTrial trial = trialOfAKilledStore();
    int length = trial.recordLength();
    for (int tenth = 0; tenth < 10; tenth++) {
      trial.truncate((int) ((long) length * tenth / 10));
    }
    trial.truncate(length - 1);
  }

  @Test
  @DisabledOnOs(value = OS.WINDOWS, disabledReason = "a locked file cannot be read there")
  void aFlippedBitAfterAKillIsNeverReadAsAnotherState() throws Exception {
    trialOfAKilledStore().flipBits();
  }

  @Test
  void aFlippedBitAfterACloseIsNeverReadAsAnotherState() throws Exception {
    saveAndClose(OLD);
    saveAndClose(NEW);
    trial().flipBits();
  }

  @Test
  void aRecordOfAnotherClusterIsRefused() throws Exception {
    meetRecordOfAnother("other", 2);
    assertRefused(Problem.FOREIGN, "local", "other");
  }

  @Test
  void aRecordOfAnotherNodeIsRefused() throws Exception {
    meetRecordOfAnother("local", 3);
    assertRefused(Problem.FOREIGN, "node 2", "node 3");
  }

  @Test
  void aRefusedRecordStaysWhatItWas() throws Exception {
    saveAndClose(OLD);
    for (StoreLocation stranger :
        List.of(
            new StoreLocation("other", 2, location.directory()),
            new StoreLocation("local", 3, location.directory()),
            new StoreLocation("other", 3, location.directory()))) {
      try (ElectionStore store = configuredFactory().open(stranger)) {
        assertThat(store.load()).as("a store must not load the record of another node").isEmpty();
      } catch (StoreException refused) {
        // Only a server with a row for each cluster and node has nothing to refuse.
      }
      assertThatCode(() -> assertLoads(OLD))
          .as("open and load must not change the record of another node")
          .doesNotThrowAnyException();
    }
    meetRecordOfAnother("other", 3);
    assertRefused(Problem.FOREIGN);
    assertRefused(Problem.FOREIGN);
  }

  /** A server may have a row for each cluster and node, so there the text changes its owner. */
  private void meetRecordOfAnother(String clusterId, int nodeId) throws Exception {
    saveAndClose(OLD);
    StoreLocation other = new StoreLocation(clusterId, nodeId, location.directory());
    if (hasRecordFile()) {
      location = other;
    } else {
      writeText(location, ElectionRecord.encode(other, OLD));
    }
  }

  @Test
  void aRecordOfAnEarlierVersionIsReadAndReplacedByTheNextSave() throws Exception {
    saveAndClose(OLD);
    writeOlderFormat(location);
    assertHasRecord(true);
    try (ElectionStore store = open()) {
      assertThat(store.load()).isPresent();
      store.save(NEW);
      assertThat(store.load()).contains(NEW);
    } catch (StoreException refusal) {
      // A store may give up a format of its own, but it must say so and not start afresh.
      assertThat(refusal.problem()).as(refusal.getMessage()).isEqualTo(Problem.OLDER_FORMAT);
      assertRefused(Problem.OLDER_FORMAT);
      return;
    }
    assertLoads(NEW);
  }

  @Test
  void aRecordOfALaterVersionIsRefused() throws Exception {
    saveAndClose(OLD);
    writeNewerFormat(location);
    assertRefused(Problem.NEWER_FORMAT);
  }

  // One process at a time.

  @Test
  void aSecondStoreInThisProcessIsRefusedAndDoesNotBreakTheLock() throws Exception {
    try (ElectionStore store = open()) {
      store.save(OLD);
      assertRefused(Problem.IN_USE);
      assertAnotherProcessIsRefused();
      store.save(NEW);
      assertThat(store.load()).contains(NEW);
    }
    assertLoads(NEW);
  }

  @Test
  void aStoreOfAnotherProcessIsRefusedUntilThatProcessIsKilled() throws Exception {
    try (OtherProcess other = saveInAnotherProcess(41)) {
      assertThat(other.readLine()).isEqualTo(OtherProcess.SAVED);
      assertRefused(Problem.IN_USE);
    }
    assertLoads(ExampleState.of(41, 2));
  }

  @Test
  void aStoreMayBeClosedTwiceAndOpenedAgain() throws Exception {
    ElectionStore first = open();
    first.save(OLD);
    first.close();
    try (ElectionStore second = open()) {
      first.close();
      assertRefused(Problem.IN_USE);
      second.save(NEW);
    }
    assertLoads(NEW);
  }

  // Nothing is said to be saved that is not on the disk (rule T1).

  @TestFactory
  Stream<DynamicTest> whatSaveWroteIsForcedBeforeItReturns() {
    return ifSyncsInJava(
        () -> {
          try (ElectionStore store = open()) {
            DiskActivity.assertEveryWriteIsForced(location.directory(), () -> store.save(OLD));
            DiskActivity.assertEveryWriteIsForced(location.directory(), () -> store.save(NEW));
          }
        });
  }

  @TestFactory
  Stream<DynamicTest> whatAKilledProcessMayHaveLeftUnsyncedIsForcedBeforeItIsLoaded() {
    return ifSyncsInJava(
        () -> {
          saveAndClose(OLD);
          List<Operation> operations =
              DiskActivity.during(location.directory(), () -> assertLoads(OLD));
          assertThat(operations)
              .as("open or load must force the record; see syncsInJava()")
              .extracting(Operation::kind)
              .contains(Kind.FORCE);
        });
  }

  @TestFactory
  @DisabledOnOs(value = OS.WINDOWS, disabledReason = "Java cannot sync a directory there")
  Stream<DynamicTest> theDirectoryOfANewRecordIsForced() {
    return ifSyncsInJava(
        () -> {
          Files.createDirectories(location.directory());
          List<Operation> operations =
              DiskActivity.during(location.directory(), () -> saveAndClose(OLD));
          assertThat(operations)
              .as("the first save must force the directory; see syncsInJava()")
              .contains(new Operation(Kind.FORCE, ""));
        });
  }

  @Test
  @DisabledOnOs(value = OS.WINDOWS, disabledReason = "Java cannot sync a directory there")
  void aNewDirectoryIsForcedIntoItsParent() throws Exception {
    List<Operation> operations = DiskActivity.during(temporary, () -> open().close());
    assertThat(operations)
        .as("open must make the directory durably, as NodeDirectory.open does")
        .contains(new Operation(Kind.FORCE, ""), new Operation(Kind.FORCE, "data"));
  }

  @Test
  void anInterruptedSaveCountsForNothingAndLeavesNothing() throws Exception {
    saveAndClose(OLD);
    List<String> names = List.copyOf(files().keySet());
    leaveInterruptedSave(location);
    assertLoads(OLD);
    assertThat(files().keySet())
        .as("open or load must remove what an interrupted save has left")
        .containsExactlyElementsOf(names);
    saveAndClose(NEW);
    assertLoads(NEW);
  }

  // A disk that fails and comes back (rule T5).

  @Test
  void aFailedSaveIsReportedAndLeavesTheOldState() throws Exception {
    ElectionStore store = open();
    store.save(OLD);
    Fault fault = failWrites(location.directory());
    assertSaveFails(store, NEW);
    store.close();
    fault.repair();
    assertLoads(OLD);
  }

  @Test
  void aStoreThatFailedSavesAgainOnceTheCauseIsGone() throws Exception {
    try (ElectionStore store = open()) {
      store.save(OLD);
      Fault fault = failWrites(location.directory());
      assertSaveFails(store, NEW);
      assertSaveFails(store, NEW);
      fault.repair();
      store.save(NEW);
      assertThat(store.load()).contains(NEW);
    }
    assertLoads(NEW);
  }

  /** A node tests its store by saving the unchanged record (rule T11). */
  @Test
  @DisabledOnOs(value = OS.WINDOWS, disabledReason = "an open file cannot be replaced there")
  void aSaveFailsIfARestartWouldNotFindTheState() throws Exception {
    assertSaveIsFoundAfter("emptied", older -> overwrite(new byte[0]));
    assertSaveIsFoundAfter("overwritten", this::overwrite);
    if (hasRecordFile()) {
      assertSaveIsFoundAfter("deleted", older -> Files.delete(recordFile(location.directory())));
      assertSaveIsFoundAfter(
          "replaced",
          older -> {
            Files.delete(recordFile(location.directory()));
            overwrite(older);
          });
    }
  }

  private void assertSaveIsFoundAfter(String name, Mishap mishap) throws Exception {
    location = new StoreLocation("local", 2, temporary.resolve(name));
    try (ElectionStore store = open()) {
      store.save(OLD);
      byte[] older = recordOf(OLD);
      store.save(NEW);
      mishap.happen(older);
      // A node repeats a save that has failed.
      if (fails(store) && fails(store)) {
        // The next round finds a sound record, also where it is not in the new directory.
        overwrite(older);
        return;
      }
    }
    assertThatCode(() -> assertLoads(NEW))
        .as("after the record was %s under an open store, save must fail or write it anew", name)
        .doesNotThrowAnyException();
  }

  @Test
  void anInterruptOfTheThreadDoesNotWearTheStoreOut() throws Exception {
    try (ElectionStore store = open()) {
      store.save(OLD);
      Thread.currentThread().interrupt();
      try {
        store.save(NEW);
      } catch (StoreException e) {
        assertThat(e.problem()).isEqualTo(Problem.UNAVAILABLE);
      } finally {
        Thread.interrupted();
      }
      store.save(NEW);
      assertThat(store.load()).contains(NEW);
    }
    assertLoads(NEW);
  }

  @Test
  void aDirectoryThatIsAFileIsRefused() throws Exception {
    Files.createDirectories(location.directory().getParent());
    Files.writeString(location.directory(), "not a directory");
    assertRefused(Problem.UNAVAILABLE);
    assertThat(location.directory()).hasContent("not a directory");
  }

  /** Of what would be found if the process were killed at this instant. */
  private DamageTrial trialOfAKilledStore() throws Exception {
    try (ElectionStore store = open()) {
      for (int term = 1; term < OLD.term(); term++) {
        store.save(ExampleState.of(term, 1));
      }
      store.save(OLD);
      store.save(NEW);
      return trial();
    }
  }

  private DamageTrial trial() throws IOException {
    if (!hasRecordFile()) {
      return new DamageTrial(
          configuredFactory(),
          recordOf(NEW),
          damaged -> {
            overwrite(damaged);
            return location;
          },
          NEW);
    }
    Map<String, byte[]> files = files();
    Path name = location.directory().relativize(recordFile(location.directory()));
    return new DamageTrial(
        configuredFactory(),
        recordOf(NEW),
        damaged -> {
          Path copy = Files.createTempDirectory(temporary, "damaged");
          for (Map.Entry<String, byte[]> file : files.entrySet()) {
            Files.write(copy.resolve(file.getKey()), file.getValue());
          }
          Files.write(copy.resolve(name.toString()), damaged);
          return new StoreLocation("local", 2, copy);
        },
        NEW);
  }

  /** Returns the bytes in which the store keeps this state, which it has saved last. */
  private byte[] recordOf(PersistentState state) throws IOException {
    return hasRecordFile()
        ? Files.readAllBytes(recordFile(location.directory()))
        : ElectionRecord.encode(location, state).getBytes(ISO_8859_1);
  }

  private void overwrite(byte[] record) throws Exception {
    if (hasRecordFile()) {
      Files.write(recordFile(location.directory()), record);
    } else {
      // Some databases take no NUL in a text.
      writeText(location, new String(record, ISO_8859_1).replace('\0', '?'));
    }
  }

  private static boolean fails(ElectionStore store) {
    return catchThrowableOfType(StoreException.class, () -> store.save(NEW)) != null;
  }

  private void assertHasRecord(boolean isSaved) {
    assertThat(configuredFactory().hasRecord(location))
        .as("hasRecord must tell whether a save has returned")
        .isEqualTo(isSaved);
  }

  /** A test with nothing to watch would count as passed, so none is generated. */
  private Stream<DynamicTest> ifSyncsInJava(Executable test) {
    if (syncsInJava()) {
      return Stream.of(dynamicTest("as the flight recorder shows", test));
    }
    System.err.println(
        getClass().getSimpleName()
            + " leaves out a test of syncs, because syncsInJava() is false; nothing here shows that a save survives a power cut");
    return Stream.empty();
  }

  /** Something that happens to the record of an open store. */
  private interface Mishap {
    void happen(byte[] olderRecord) throws Exception;
  }
}
