package io.election.cli;

import io.election.api.store.ElectionStore;
import io.election.api.store.ElectionStoreFactory;
import io.election.api.store.PersistentState;
import io.election.api.store.StoreException;
import io.election.api.store.StoreLocation;
import io.election.cli.control.StoppedNode;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Node 1, stopped: its record is a field. It has none until a test gives it one. */
public final class KeptRecord implements StoppedNode, ElectionStoreFactory, ElectionStore {

  private final StoreLocation location = new StoreLocation("local", 1, Path.of("."));
  private @Nullable PersistentState record;
  private boolean isRunning;
  private List<String> addresses = List.of();

  /** Node 1 with this record. */
  public static KeptRecord of(PersistentState record) {
    KeptRecord kept = new KeptRecord();
    kept.record = record;
    return kept;
  }

  /** From now on a process has the record open. */
  public KeptRecord running() {
    isRunning = true;
    return this;
  }

  @Override
  public StoreLocation location() {
    return location;
  }

  @Override
  public ElectionStoreFactory stores() {
    return this;
  }

  @Override
  public String name() {
    return "field";
  }

  @Override
  public boolean hasRecord(StoreLocation whose) {
    return record != null;
  }

  @Override
  public ElectionStore open(StoreLocation whose) throws StoreException {
    if (isRunning) {
      throw StoreException.inUse(whose.directory());
    }
    return this;
  }

  @Override
  public Optional<PersistentState> load() {
    return Optional.ofNullable(record);
  }

  @Override
  public void save(PersistentState state) {
    record = state;
  }

  @Override
  public void close() {}

  /** Its settings name this address. */
  public KeptRecord configuredWith(String address) {
    addresses = List.of(address);
    return this;
  }

  @Override
  public List<String> configuredAddresses() {
    return addresses;
  }
}
