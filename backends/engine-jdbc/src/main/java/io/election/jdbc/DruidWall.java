package io.election.jdbc;

import io.election.api.lease.LeaseException;
import io.election.client.lease.LeaseRecord;
import io.election.client.lease.LeaseRecords.Stored;
import io.election.jdbc.TableSetup.Table;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/** Druid's filter {@code wall}, which rejects the statements that it cannot parse or distrusts. */
final class DruidWall {

  private static final String RELAX =
      "turn off functionCheck, selectUnionCheck and strictSyntaxCheck in its WallConfig";

  private DruidWall() {}

  /** Its exception has no state and no class of its own. */
  static boolean hasRejected(SQLException failure) {
    return SqlFailures.causes(failure)
        .anyMatch(
            cause -> String.valueOf(cause.getMessage()).startsWith("sql injection violation"));
  }

  /** Returns whether the call's connection is one of Druid's. */
  static boolean mayFilter(DatabaseCall call) throws SQLException {
    return Reflection.unwrap(call.connection(), "com.alibaba.druid.pool.DruidPooledConnection")
        .isPresent();
  }

  /**
   * Throws the filter's exception if it rejects the usual write of leases or job records. It lets
   * their reads pass, so nothing else would show that before the first write.
   */
  static void requireWrites(DatabaseCall call, Table table, TableKind kind) throws SQLException {
    try {
      if (kind.isLeases()) {
        Stored lease = new Stored(new LeaseRecord("any", null, 1, Duration.ZERO, ""), "1");
        call.prepareFirstOf(_ -> table.dialect().update(call, table, List.of(lease)));
      } else if (kind.equals(JobTable.KIND)) {
        var job = new VersionedRows(List.of(new VersionedRow("any", Map.of("version", 2L), "1")));
        call.prepareFirstOf(_ -> table.dialect().updateRows(call, table, job));
      }
    } catch (SQLException failure) {
      // The table may not exist yet. A real statement reports each other failure.
      if (hasRejected(failure)) {
        throw failure;
      }
    }
  }

  /** The fence must stay on the application's data source, and the other tables need not. */
  static LeaseException refusal(SQLException failure, String contents) {
    String remedy =
        contents.equals(FenceTable.KIND.contents())
            ? RELAX
            : RELAX
                + "; without @Fenced, you can instead name a data source without that filter in election.jdbc.datasource";
    return LeaseException.permanent(
        "Druid's filter wall rejects a statement on the " + contents + "; " + remedy, failure);
  }
}
