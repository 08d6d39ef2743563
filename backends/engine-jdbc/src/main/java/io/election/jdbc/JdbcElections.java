package io.election.jdbc;

import io.election.client.LeasedElections;
import io.election.client.lease.RecordBackend;
import java.util.Objects;
import javax.sql.DataSource;

/**
 * Opens elections that a table in the application's database decides.
 *
 * <pre>{@code
 * try (LeasedElections elections = JdbcElections.on(dataSource).open()) {
 *   elections.election("billing").runAsLeader(leadership -> sendInvoices(leadership.term()));
 *   …
 * }
 * }</pre>
 */
public final class JdbcElections {

  private JdbcElections() {}

  /**
   * Begins to describe a client with the {@linkplain JdbcOptions#defaults default options}.
   *
   * @param database PostgreSQL, MySQL, MariaDB or H2; the client does not close it
   */
  public static LeasedElections.Builder on(DataSource database) {
    return on(database, JdbcOptions.defaults());
  }

  /**
   * Begins to describe a client.
   *
   * @param database PostgreSQL, MySQL, MariaDB or H2; the client does not close it
   */
  public static LeasedElections.Builder on(DataSource database, JdbcOptions options) {
    Objects.requireNonNull(database, "database");
    Objects.requireNonNull(options, "options");
    return LeasedElections.using(
        (clock, ttl) -> new RecordBackend(new LeaseTable(database, ttl, options), clock));
  }
}
