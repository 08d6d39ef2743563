package io.election.jdbc;

import io.election.api.lease.LeaseException;
import io.election.jdbc.TableSetup.Table;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;

/** Deletes the rows that locks for keys have left in the tables of leases and fences. */
final class RowSweep {

  private RowSweep() {}

  /** Deletes each row whose column still has its value. A locked row stays for the next sweep. */
  static void delete(
      DatabaseThreads threads, TableSetup setup, String column, Map<String, Long> rows)
      throws LeaseException {
    for (List<String> names : BatchWriter.inParts(rows.keySet().stream().sorted().toList())) {
      Table table = setup.table();
      List<Long> values = names.stream().map(rows::get).toList();
      try {
        threads.call(call -> table.dialect().delete(call, table, column, names, values));
      } catch (SQLException failure) {
        if (SqlFailures.isDenied(failure)) {
          throw LeaseException.permanent(
              "the database refuses to delete from "
                  + table.shown()
                  + ": "
                  + SqlFailures.words(failure)
                  + "; grant DELETE on each table of leases or fences",
              failure);
        } else if (!SqlFailures.isOfRace(failure)) {
          throw setup.failure(table, failure);
        }
      }
    }
  }
}
