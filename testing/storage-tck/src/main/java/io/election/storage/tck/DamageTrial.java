package io.election.storage.tck;

import static org.assertj.core.api.Assertions.assertThat;

import io.election.api.store.ElectionStore;
import io.election.api.store.ElectionStoreFactory;
import io.election.api.store.PersistentState;
import io.election.api.store.StoreException;
import io.election.api.store.StoreException.Problem;
import io.election.api.store.StoreLocation;
import java.util.Arrays;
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

  /** Puts a damaged record where a store will look for it. */
  @FunctionalInterface
  interface Placement {
    StoreLocation put(byte[] damagedRecord) throws Exception;
  }

  private final ElectionStoreFactory factory;
  private final byte[] record;
  private final Placement placement;
  private final PersistentState saved;

  /**
   * @param record the undamaged record
   * @param saved the state that was saved last
   */
  DamageTrial(
      ElectionStoreFactory factory, byte[] record, Placement placement, PersistentState saved) {
    this.factory = factory;
    this.record = record;
    this.placement = placement;
    this.saved = saved;
  }

  int recordLength() {
    return record.length;
  }

  void truncate(int length) throws Exception {
    open(Arrays.copyOf(record, length), "cut to " + length + " of " + recordLength() + " bytes");
  }

  void flipBits() throws Exception {
    Random random = new Random(SEED);
    int flips = recordLength() <= SMALL ? recordLength() : FLIPS_OF_A_LARGE_ONE;
    for (int flip = 0; flip < flips; flip++) {
      int position = (int) ((long) flip * recordLength() / flips);
      int bit = random.nextInt(Byte.SIZE);
      byte[] flipped = record.clone();
      flipped[position] ^= (byte) (1 << bit);
      open(flipped, "bit " + bit + " of byte " + position + " flipped, seed " + SEED);
    }
  }

  private void open(byte[] damagedRecord, String damage) throws Exception {
    String duty = "a damaged record must be refused as DAMAGED, or show the last state; " + damage;
    try (ElectionStore store = factory.open(placement.put(damagedRecord))) {
      assertThat(store.load()).as(duty).contains(saved);
    } catch (StoreException e) {
      assertThat(e.problem()).as("%s: %s", duty, e.getMessage()).isEqualTo(Problem.DAMAGED);
    }
  }
}
