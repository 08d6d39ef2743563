package io.election.jdbc;

import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Says where the table of leases is, and whether the client creates it. Immutable: each method
 * returns a changed copy.
 *
 * <p>A name of letters, digits and underscores means what it means in SQL without quotes. Any other
 * name, and a name in double quotes, is taken exactly as it is written.
 */
public final class JdbcOptions {

  private static final JdbcOptions DEFAULTS = new JdbcOptions(null, "election_lease", null);

  private final @Nullable String schema;
  private final String table;
  private final @Nullable Boolean createTable;

  private JdbcOptions(@Nullable String schema, String table, @Nullable Boolean createTable) {
    this.schema = schema;
    this.table = table;
    this.createTable = createTable;
  }

  /** Returns the options for the table that the bare name {@code election_lease} finds. */
  public static JdbcOptions defaults() {
    return DEFAULTS;
  }

  /**
   * Names the schema of the table; in MySQL and MariaDB, the database. Without it, the client keeps
   * to the schema in which it first finds the table by its bare name.
   *
   * @throws IllegalArgumentException if it is blank or has a control character
   */
  public JdbcOptions schema(String name) {
    return new JdbcOptions(checked("schema", name), table, createTable);
  }

  /**
   * Names the table, without its schema. It is {@code election_lease} unless this is called.
   *
   * @throws IllegalArgumentException if it is blank, or has a control character or a dot
   */
  public JdbcOptions table(String name) {
    if (name.contains(".")) {
      throw new IllegalArgumentException(
          "the name of the table has no dot; name its schema separately");
    }
    return new JdbcOptions(schema, checked("table", name), createTable);
  }

  /**
   * Says whether the client creates a missing table: at once, or never.
   *
   * <p>Unless this is called, the client creates it at once, with one exception. If the application
   * has Flyway and the schema is empty, the client waits up to 30 seconds for the first migration:
   * Flyway would refuse a schema that has our table, or skip that migration.
   */
  public JdbcOptions createTable(boolean create) {
    return new JdbcOptions(schema, table, create);
  }

  private static String checked(String kind, String name) {
    if (name.replace("\"", "").isBlank() || name.chars().anyMatch(Character::isISOControl)) {
      throw new IllegalArgumentException(
          "the name of the " + kind + " is not blank and has no control characters");
    }
    return name;
  }

  Optional<String> schemaName() {
    return Optional.ofNullable(schema);
  }

  String tableName() {
    return table;
  }

  /** Empty if the application has not said. */
  Optional<Boolean> createsTable() {
    return Optional.ofNullable(createTable);
  }
}
