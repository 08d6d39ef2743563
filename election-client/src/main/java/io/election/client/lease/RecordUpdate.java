package io.election.client.lease;

import io.election.api.lease.LeaseException;
import io.election.client.lease.LeaseRecords.Stored;
import io.election.client.lease.LeaseRecords.WriteResults;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Changes many records by compare-and-set, in a number of calls that does not depend on their
 * number. If another process has written a record meanwhile, the change is applied to its version.
 */
final class RecordUpdate {
  private static final int MOST_TRIES = 5;

  /** The records that were written, by name. */
  final Map<String, LeaseRecord> written = new HashMap<>();

  /** The names whose change may or may not have been written. */
  final Map<String, LeaseException> failed = new LinkedHashMap<>();

  private final LeaseRecords records;
  private final Edit edit;
  private final Set<String> open;

  /** Computes the new record from the present one, or returns null to write nothing. */
  @FunctionalInterface
  interface Edit {
    @Nullable LeaseRecord apply(String name, @Nullable LeaseRecord present);
  }

  private RecordUpdate(LeaseRecords records, Collection<String> names, Edit edit) {
    this.records = records;
    this.edit = edit;
    this.open = new LinkedHashSet<>(names);
  }

  /** Runs an update. Names that are neither written nor failed were read and needed no change. */
  static RecordUpdate run(LeaseRecords records, Collection<String> names, Edit edit) {
    RecordUpdate update = new RecordUpdate(records, names, edit);
    try {
      update.write(update.editLastWritten());
      for (int tries = 0; tries < MOST_TRIES && !update.open.isEmpty(); tries++) {
        update.write(update.readAndEdit());
      }
      update.failOpen(new LeaseException("other processes keep changing the record", null));
    } catch (LeaseException failure) {
      update.failOpen(failure);
    }
    return update;
  }

  /** Only a write can prove that such a record is the latest, so no name is settled here. */
  private List<Stored> editLastWritten() {
    List<Stored> writes = new ArrayList<>();
    for (String name : open) {
      records.lastWritten(name).ifPresent(stored -> add(writes, name, stored));
    }
    return writes;
  }

  private List<Stored> readAndEdit() throws LeaseException {
    List<String> names = List.copyOf(open);
    Map<String, Stored> found = records.read(names);
    List<Stored> writes = new ArrayList<>();
    for (String name : names) {
      if (!add(writes, name, found.get(name))) {
        open.remove(name);
      }
    }
    return writes;
  }

  private boolean add(List<Stored> writes, String name, @Nullable Stored present) {
    LeaseRecord next = edit.apply(name, present == null ? null : present.record());
    if (next != null) {
      writes.add(new Stored(next, present == null ? LeaseRecords.NO_VERSION : present.version()));
    }
    return next != null;
  }

  private void write(List<Stored> writes) throws LeaseException {
    if (writes.isEmpty()) {
      return;
    }
    WriteResults results = records.writeAll(writes);
    for (Stored write : writes) {
      String name = write.record().name();
      LeaseException failure = results.failed().get(name);
      if (failure != null) {
        failed.put(name, failure);
        open.remove(name);
      } else if (results.written().contains(name)) {
        written.put(name, write.record());
        open.remove(name);
      }
    }
  }

  private void failOpen(LeaseException failure) {
    open.forEach(name -> failed.put(name, failure));
  }

  /** Throws the first failure, if there is one. */
  void requireSuccess() throws LeaseException {
    if (!failed.isEmpty()) {
      throw failed.values().iterator().next();
    }
  }
}
