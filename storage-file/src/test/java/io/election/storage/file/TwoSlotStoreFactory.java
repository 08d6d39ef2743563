package io.election.storage.file;

import io.election.api.store.ElectionRecord;
import io.election.api.store.ElectionStore;
import io.election.api.store.ElectionStoreFactory;
import io.election.api.store.NodeDirectory;
import io.election.api.store.PersistentState;
import io.election.api.store.StoreException;
import io.election.api.store.StoreLocation;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Comparator;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A faulty store that needs one sync for a save: it writes two slots in turn, and reads the later
 * one that is whole.
 */
final class TwoSlotStoreFactory implements ElectionStoreFactory {

  @Override
  public String name() {
    return "two-slots";
  }

  @Override
  public boolean hasRecord(StoreLocation location) {
    return Files.exists(slot(location, 0));
  }

  @Override
  public ElectionStore open(StoreLocation location) throws StoreException {
    return new TwoSlotStore(location, NodeDirectory.open(location.directory()));
  }

  private static Path slot(StoreLocation location, int number) {
    return location.directory().resolve("slot-" + number);
  }

  private record TwoSlotStore(StoreLocation location, NodeDirectory directory)
      implements ElectionStore {

    private static final Comparator<PersistentState> AGE =
        Comparator.comparingLong(PersistentState::term)
            .thenComparing(state -> state.vote() != null)
            .thenComparingLong(PersistentState::starts)
            .thenComparingLong(PersistentState::promiseCapMillis);

    @Override
    public Optional<PersistentState> load() {
      return Stream.of(read(0), read(1)).flatMap(Optional::stream).max(AGE);
    }

    private Optional<PersistentState> read(int number) {
      Path file = slot(location, number);
      try {
        return Optional.of(ElectionRecord.decode(location, file, Files.readString(file)));
      } catch (IOException | StoreException tornOrDamaged) {
        return Optional.empty();
      }
    }

    @Override
    public void save(PersistentState state) throws StoreException {
      Path file = slot(location, read(0).isPresent() && read(0).equals(load()) ? 1 : 0);
      byte[] record = ElectionRecord.encode(location, state).getBytes(StandardCharsets.UTF_8);
      boolean isNew = Files.notExists(file);
      try (FileChannel channel =
          FileChannel.open(file, StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
        channel.truncate(record.length);
        channel.write(ByteBuffer.wrap(record), 0);
        channel.force(true);
        if (isNew) {
          directory.sync();
        }
      } catch (IOException e) {
        throw StoreException.unavailable(file, "be written", e);
      }
    }

    @Override
    public void close() {
      directory.close();
    }
  }
}
