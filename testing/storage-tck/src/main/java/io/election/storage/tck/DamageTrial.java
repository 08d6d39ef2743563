package io.election.storage.tck;

import static org.assertj.core.api.Assertions.assertThat;

import io.election.api.store.ElectionStore;
import io.election.api.store.ElectionStoreFactory;
import io.election.api.store.PersistentState;
import io.election.api.store.StoreException;
import io.election.api.store.StoreException.Problem;
import io.election.api.store.StoreLocation;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Map;
import java.util.Objects;
import java.util.Random;

/**
 * Damages copies of a record and opens them. Damage that does not touch what counts may go unseen,
 * but none may show another state than the one that was saved last (rules T3, T4).
 */
final class DamageTrial {

  /** A record up to this size has a bit of each byte flipped. */
  private static final int SMALL = 150;

  /** In so many bytes of a larger one a bit is flipped: a database takes long to open. */
  private static final int FLIPS_OF_A_LARGE_ONE = 50 * Integer.getInteger("crash.states.dose", 1);

  private static final long SEED = 20_260_101;

  private final ElectionStoreFactory factory;
  private final Path workplace;
  private final Map<String, byte[]> files;
  private final String recordName;
  private final PersistentState saved;

  /**
   * @param files what the node's directory held, by name
   * @param recordName the file of them to damage
   * @param saved the state that was saved last
   */
  DamageTrial(
      ElectionStoreFactory factory,
      Path workplace,
      Map<String, byte[]> files,
      String recordName,
      PersistentState saved) {
    this.factory = factory;
    this.workplace = workplace;
    this.files = files;
    this.recordName = recordName;
    this.saved = saved;
  }

  int recordLength() {
    return record().length;
  }

  void truncate(int length) throws IOException {
    open(Arrays.copyOf(record(), length), "cut to " + length + " of " + recordLength() + " bytes");
  }

  void flipBits() throws IOException {
    Random random = new Random(SEED);
    int flips = recordLength() <= SMALL ? recordLength() : FLIPS_OF_A_LARGE_ONE;
    for (int flip = 0; flip < flips; flip++) {
      int position = (int) ((long) flip * recordLength() / flips);
      int bit = random.nextInt(Byte.SIZE);
      byte[] flipped = record().clone();
      flipped[position] ^= (byte) (1 << bit);
      open(flipped, "bit " + bit + " of byte " + position + " flipped, seed " + SEED);
    }
  }

  private byte[] record() {
    return Objects.requireNonNull(files.get(recordName), recordName);
  }

  private void open(byte[] damagedRecord, String damage) throws IOException {
    Path directory = Files.createTempDirectory(workplace, "damaged");
    for (Map.Entry<String, byte[]> file : files.entrySet()) {
      Files.write(directory.resolve(file.getKey()), file.getValue());
    }
    Files.write(directory.resolve(recordName), damagedRecord);
    try (ElectionStore store = factory.open(new StoreLocation("local", 2, directory))) {
      assertThat(store.load()).as(damage).contains(saved);
    } catch (StoreException e) {
      assertThat(e.problem()).as(damage + ": " + e.getMessage()).isEqualTo(Problem.DAMAGED);
    }
  }
}
