package io.election.jdbc;

import java.util.List;
import java.util.Locale;
import java.util.function.Function;

/**
 * Describes one of this module's tables for {@link TableSetup}. The key of each is the column
 * {@code name}.
 *
 * @param suffix ends the name of the table
 * @param contents names its rows in messages
 * @param columns defines the columns after the key
 * @param loss names the data that is lost if the table is dropped
 * @param afterLoss gives the remedy for that loss, or its effect
 */
record TableKind(
    String suffix,
    String contents,
    Function<Dialect, String> columns,
    String loss,
    String afterLoss) {

  static final TableKind LEASES =
      new TableKind(
          "lease",
          "leases",
          dialect ->
              "holder VARCHAR(255), address VARCHAR(255), instance VARCHAR(255),"
                  + " token BIGINT NOT NULL, ttl_millis BIGINT NOT NULL, beat BIGINT NOT NULL,"
                  + " wanted VARCHAR(255) NOT NULL",
          "the last tokens",
          "set election.token-floor above them");

  boolean isLeases() {
    return equals(LEASES);
  }

  /**
   * Returns whether the table is created unasked although the database would publish it. Version
   * 0.3.0 did so with these three; any further table would stop a replication at an upgrade.
   */
  boolean isCreatedWhenPublished() {
    return List.of("lease", "job", "fence").contains(suffix);
  }

  /** Returns the statement that creates the table; the same as in the shipped script. */
  String definition(Dialect dialect, String table) {
    return dialect.definition(table, columns.apply(dialect));
  }

  /** Returns the path of the shipped script, relative to this package. */
  String script(Dialect dialect) {
    String product = dialect.product().toLowerCase(Locale.ROOT);
    return "schema/" + product + (isLeases() ? "" : "-" + suffix.replace('_', '-')) + ".sql";
  }
}
