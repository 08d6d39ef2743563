package io.election.storage.h2;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.election.api.store.ElectionStore;
import io.election.api.store.StoreException;
import io.election.api.store.StoreLocation;
import io.election.storage.tck.ExampleState;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DamagedFileTest {

  private final H2ElectionStoreFactory factory = new H2ElectionStoreFactory();

  @Test
  void databaseThatH2CannotOpenIsNotLeftLocked(@TempDir Path directory)
      throws IOException, StoreException {
    StoreLocation location = new StoreLocation("local", 2, directory);
    try (ElectionStore store = factory.open(location)) {
      store.save(ExampleState.of(7, 1));
    }
    Path file = directory.resolve(DatabaseFile.NAME);
    // H2 reads the names of its types only after it has locked the file.
    String damaged = Files.readString(file, ISO_8859_1).replace("RowDataType", "RowDataTypo");
    Files.writeString(file, damaged, ISO_8859_1);

    assertThatThrownBy(() -> load(location)).hasMessageStartingWith(file + " is damaged");

    try (FileChannel tool = FileChannel.open(file, StandardOpenOption.WRITE)) {
      assertThat(tool.tryLock()).as("H2 has closed the file").isNotNull();
    }
  }

  private void load(StoreLocation location) throws StoreException {
    try (ElectionStore store = factory.open(location)) {
      store.load();
    }
  }
}
