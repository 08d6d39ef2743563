package io.election.jdbc;

import io.election.client.lease.LeaseRecords.Stored;
import io.election.jdbc.TableSetup.Table;
import java.sql.SQLException;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * A database whose updates cannot skip locked rows, and tell only how many rows they changed. A
 * query before the update finds the rows that are not locked. A transaction around both would keep
 * its locks while the process is frozen, and nobody could take over.
 */
abstract class CountingDialect extends Dialect {

  /** The names of these rows that have their version and no lock. */
  abstract List<String> unlocked(DatabaseCall call, String table, List<Stored> writes)
      throws SQLException;

  /** Replaces the rows that still have their version, and counts them. */
  abstract int replace(DatabaseCall call, Table table, List<Stored> writes) throws SQLException;

  @Override
  final Set<String> update(DatabaseCall call, Table table, List<Stored> writes)
      throws SQLException {
    Set<String> unlocked = Set.copyOf(unlocked(call, table.sql(), writes));
    List<Stored> tried =
        writes.stream().filter(write -> unlocked.contains(write.record().name())).toList();
    int count = tried.isEmpty() ? 0 : replace(call, table, tried);
    if (count == 0) {
      return Set.of();
    }
    if (count == tried.size()) {
      return Set.copyOf(names(tried));
    }
    // Somebody wrote in between. A record names the instance that holds it, so it tells whose it
    // is.
    Map<String, Stored> found = read(call, table.sql(), names(tried));
    Set<String> written = new HashSet<>();
    for (Stored write : tried) {
      Stored now = found.get(write.record().name());
      if (now != null
          && Long.parseLong(now.version()) == Long.parseLong(write.version()) + 1
          && hasRecordOf(write, now)) {
        written.add(write.record().name());
      }
    }
    return written;
  }

  /** Compares the records as the table stores them, and not their versions. */
  final boolean hasRecordOf(Stored write, Stored found) {
    return values(new Stored(write.record(), found.version())).equals(values(found));
  }
}
