package io.election.jdbc;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A write of one row, in a table with the columns {@code name} and {@code version}.
 *
 * @param values by column, in a fixed order; with the new version and without the name
 */
record VersionedRow(String name, Map<String, @Nullable Object> values) {

  /** Returns an insert whose parameters are the values and the name. A condition may follow. */
  String insertInto(String table) {
    String columns = " (" + String.join(", ", values.keySet()) + ", name)";
    return "INSERT INTO " + table + columns + " SELECT ?" + ", ?".repeat(values.size());
  }

  /** Returns the end of an update, whose parameters are the values and the old version. */
  String setIfVersion() {
    return " SET " + String.join(" = ?, ", values.keySet()) + " = ? WHERE version = ?";
  }

  List<@Nullable Object> valuesAnd(Object... further) {
    List<@Nullable Object> parameters = new ArrayList<>(values.values());
    parameters.addAll(List.of(further));
    return parameters;
  }
}
