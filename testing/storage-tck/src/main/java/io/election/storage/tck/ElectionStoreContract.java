package io.election.storage.tck;

import static org.assertj.core.api.Assertions.assertThat;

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
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;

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
 * <p>Writes and forces are watched from outside, by the JDK's flight recorder, so durability needs
 * no hook. A store that keeps its records elsewhere than in files of {@link
 * StoreLocation#directory()} overrides the tests that look at files, and proves the same in its own
 * way.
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

  // What is saved is what is loaded.

  @Test
  void aNewStoreIsEmpty() throws Exception {
    try (ElectionStore store = open()) {
      assertThat(store.load()).isEmpty();
    }
    try (ElectionStore store = open()) {
      assertThat(store.load()).isEmpty();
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
    assertThat(factory().hasRecord(location)).isFalse();
    assertThat(location.directory()).doesNotExist();

    open().close();
    Map<String, byte[]> neverSaved = files();
    assertThat(factory().hasRecord(location)).isFalse();
    assertThat(files()).containsExactlyEntriesOf(neverSaved);

    saveAndClose(OLD);
    Map<String, byte[]> saved = files();
    assertThat(factory().hasRecord(location)).isTrue();
    assertThat(files()).containsExactlyEntriesOf(saved);
  }

  @Test
  void hasRecordAnswersBesideAnOpenStore() throws Exception {
    try (ElectionStore store = open()) {
      store.save(OLD);
      assertThat(factory().hasRecord(location)).isTrue();
      assertThat(sayOfAnotherProcess()).startsWith("IN_USE");
    }
  }

  // What cannot be trusted is refused (rule T4).

  @Test
  void anEmptiedRecordIsRefused() throws Exception {
    saveAndClose(OLD);
    Files.write(recordFile(location.directory()), new byte[0]);
    assertRefused(Problem.DAMAGED);
    assertRefused(Problem.DAMAGED);
  }

  @Test
  void aRecordOfOtherBytesIsRefused() throws Exception {
    saveAndClose(OLD);
    Path record = recordFile(location.directory());
    byte[] noise = new byte[(int) Files.size(record)];
    new Random(1).nextBytes(noise);
    Files.write(record, noise);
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
    saveAndClose(OLD);
    location = new StoreLocation("other", 2, location.directory());
    assertRefused(Problem.FOREIGN, "local", "other");
  }

  @Test
  void aRecordOfAnotherNodeIsRefused() throws Exception {
    saveAndClose(OLD);
    location = new StoreLocation("local", 3, location.directory());
    assertRefused(Problem.FOREIGN, "node 2", "node 3");
  }

  @Test
  void aRefusedRecordStaysWhatItWas() throws Exception {
    saveAndClose(OLD);
    StoreLocation owner = location;
    location = new StoreLocation("other", 3, owner.directory());
    assertRefused(Problem.FOREIGN);
    location = owner;
    assertLoads(OLD);
  }

  @Test
  void aRecordOfAnEarlierVersionIsReadAndReplacedByTheNextSave() throws Exception {
    saveAndClose(OLD);
    writeOlderFormat(location);
    assertThat(factory().hasRecord(location)).isTrue();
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
      assertThat(sayOfAnotherProcess()).startsWith("IN_USE " + location.directory());
      store.save(NEW);
      assertThat(store.load()).contains(NEW);
    }
    assertLoads(NEW);
  }

  @Test
  void aStoreOfAnotherProcessIsRefusedUntilThatProcessIsKilled() throws Exception {
    try (OtherProcess other = OtherProcess.openAndSave(factory().getClass(), location, 41)) {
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

  @Test
  void whatSaveWroteIsForcedBeforeItReturns() throws Exception {
    try (ElectionStore store = open()) {
      DiskActivity.assertEveryWriteIsForced(location.directory(), () -> store.save(OLD));
      DiskActivity.assertEveryWriteIsForced(location.directory(), () -> store.save(NEW));
    }
  }

  @Test
  void whatAKilledProcessMayHaveLeftUnsyncedIsForcedBeforeItIsLoaded() throws Exception {
    saveAndClose(OLD);
    List<Operation> operations = DiskActivity.during(location.directory(), () -> assertLoads(OLD));
    assertThat(operations).extracting(Operation::kind).contains(Kind.FORCE);
  }

  @Test
  @DisabledOnOs(value = OS.WINDOWS, disabledReason = "Java cannot sync a directory there")
  void theDirectoryOfANewRecordIsForced() throws Exception {
    Files.createDirectories(location.directory());
    List<Operation> operations = DiskActivity.during(location.directory(), () -> saveAndClose(OLD));
    assertThat(operations).contains(new Operation(Kind.FORCE, ""));
  }

  @Test
  @DisabledOnOs(value = OS.WINDOWS, disabledReason = "Java cannot sync a directory there")
  void aNewDirectoryIsForcedIntoItsParent() throws Exception {
    List<Operation> operations = DiskActivity.during(temporary, () -> open().close());
    assertThat(operations)
        .contains(new Operation(Kind.FORCE, ""), new Operation(Kind.FORCE, "data"));
  }

  @Test
  void anInterruptedSaveCountsForNothingAndLeavesNothing() throws Exception {
    saveAndClose(OLD);
    List<String> names = List.copyOf(files().keySet());
    leaveInterruptedSave(location);
    assertLoads(OLD);
    assertThat(files().keySet()).containsExactlyElementsOf(names);
    saveAndClose(NEW);
    assertLoads(NEW);
  }

  // A disk that fails and comes back (rule T5).

  @Test
  void aFailedSaveIsReportedAndLeavesTheOldState() throws Exception {
    ElectionStore store = open();
    store.save(OLD);
    Fault fault = failWrites(location.directory());
    assertFails(() -> store.save(NEW), Problem.UNAVAILABLE);
    store.close();
    fault.repair();
    assertLoads(OLD);
  }

  @Test
  void aStoreThatFailedSavesAgainOnceTheCauseIsGone() throws Exception {
    try (ElectionStore store = open()) {
      store.save(OLD);
      Fault fault = failWrites(location.directory());
      assertFails(() -> store.save(NEW), Problem.UNAVAILABLE);
      assertFails(() -> store.save(NEW), Problem.UNAVAILABLE);
      fault.repair();
      store.save(NEW);
      assertThat(store.load()).contains(NEW);
    }
    assertLoads(NEW);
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
    String record = location.directory().relativize(recordFile(location.directory())).toString();
    return new DamageTrial(factory(), temporary, files(), record, NEW);
  }
}
