package org.acme;

import io.election.api.store.ElectionStore;
import io.election.api.store.ElectionStoreFactory;
import io.election.api.store.StoreException;
import io.election.api.store.StoreLocation;
import java.nio.file.Files;
import java.util.Map;

/** Offers {@code election.storage=sqlite}. A file in {@code META-INF/services} names this class. */
public class SqliteStoreFactory implements ElectionStoreFactory {

  private static final String DEFAULT_FILE = "election.sqlite";

  private String fileName = DEFAULT_FILE;

  @Override
  public String name() {
    return "sqlite";
  }

  /** {@code election.store.sqlite.file} names the database in the node's directory. */
  @Override
  public void configure(Map<String, String> settings) {
    for (String key : settings.keySet()) {
      if (!key.equals("file")) {
        throw new IllegalArgumentException("there is no key " + key + "; the only one is file");
      }
    }
    fileName = settings.getOrDefault("file", DEFAULT_FILE);
    if (!fileName.matches("[\\w-]+\\.sqlite")) {
      throw new IllegalArgumentException("write file like " + DEFAULT_FILE);
    }
  }

  @Override
  public ElectionStore open(StoreLocation location) throws StoreException {
    return new SqliteStore(location, fileName);
  }

  @Override
  public boolean hasRecord(StoreLocation location) {
    return Files.exists(location.directory().resolve(fileName));
  }
}
