package io.election.storage.file.internal;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.election.api.store.ElectionRecord;
import io.election.api.store.PersistentState;
import io.election.api.store.StoreException;
import io.election.api.store.StoreLocation;
import java.io.IOException;
import java.nio.charset.CharacterCodingException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.Optional;

/** Reads and writes the file store's record in a directory that the caller has locked. */
public record RecordFile(StoreLocation location, PinnedDirectory directory) {

  private static final String NAME = BuiltInStore.FILE.fileName();

  public Optional<PersistentState> read() throws StoreException {
    Path file = directory.file(NAME);
    try {
      if (Files.notExists(file, LinkOption.NOFOLLOW_LINKS)) {
        return Optional.empty();
      }
      return Optional.of(ElectionRecord.decode(location, file, Files.readString(file)));
    } catch (CharacterCodingException e) {
      throw StoreException.damaged(file, "it is not text", e);
    } catch (IOException e) {
      throw StoreException.unavailable(file, "be read", e);
    }
  }

  public void write(PersistentState state) throws StoreException {
    try {
      directory.replace(NAME, ElectionRecord.encode(location, state).getBytes(UTF_8));
    } catch (IOException e) {
      throw StoreException.unavailable(directory.file(NAME), "be written", e);
    }
  }
}
