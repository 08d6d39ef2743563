package io.election.jdbc;

import io.election.api.lease.JobStore;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The SQL that writes rows in one statement.
 *
 * @param rows at least one; they have the same columns, and are all new or all replacements
 */
record VersionedRows(List<VersionedRow> rows) {

  boolean areNew() {
    return rows.get(0).replaces().equals(JobStore.NO_VERSION);
  }

  List<String> names() {
    return rows.stream().map(VersionedRow::name).toList();
  }

  /** Returns a condition whose parameters are so many names. */
  static String hasName(int count) {
    return count == 1 ? "name = ?" : "name IN (" + Dialect.repeated("?", count, ", ") + ")";
  }

  private Set<String> columns() {
    return rows.get(0).values().keySet();
  }

  /** Returns an insert with the parameters {@link #inserted}. A condition may follow. */
  String insertInto(String table) {
    String all = String.join(", ", columns()) + ", name";
    String row = "SELECT ?" + ", ?".repeat(columns().size());
    // The empty first query gives the values the types of the table.
    String empty = "SELECT " + all + " FROM " + table + " WHERE 1 = 0";
    String many = "SELECT * FROM (" + empty + (" UNION ALL " + row).repeat(rows.size()) + ") w";
    return "INSERT INTO " + table + " (" + all + ") " + (rows.size() == 1 ? row : many);
  }

  List<@Nullable Object> inserted() {
    List<@Nullable Object> parameters = new ArrayList<>();
    for (VersionedRow row : rows) {
      parameters.addAll(row.values().values());
      parameters.add(row.name());
    }
    return parameters;
  }

  /**
   * Returns the end of an update, with the parameters {@link #updatedAnd}. The statement has to
   * limit itself to the rows' names.
   */
  String setIfVersion() {
    return columns().stream().map(this::equation).collect(Collectors.joining(", ", " SET ", ""))
        + " WHERE "
        + equation("version");
  }

  private String equation(String column) {
    String cases = "CASE name" + " WHEN ? THEN ?".repeat(rows.size()) + " ELSE " + column + " END";
    return column + " = " + (rows.size() == 1 ? "?" : cases);
  }

  List<@Nullable Object> updatedAnd(List<String> further) {
    List<@Nullable Object> parameters = new ArrayList<>();
    columns().forEach(column -> addEach(parameters, row -> row.values().get(column)));
    addEach(parameters, row -> Long.parseLong(row.replaces()));
    parameters.addAll(further);
    return parameters;
  }

  private void addEach(
      List<@Nullable Object> parameters, Function<VersionedRow, @Nullable Object> value) {
    for (VersionedRow row : rows) {
      if (rows.size() > 1) {
        parameters.add(row.name());
      }
      parameters.add(value.apply(row));
    }
  }
}
