package io.election.jdbc;

import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A write of one row, in a table with the columns {@code name} and {@code version}.
 *
 * @param values by column, in a fixed order; with the new version and without the name
 * @param replaces the version that the row has to have, or {@code JobStore.NO_VERSION}
 */
record VersionedRow(String name, Map<String, @Nullable Object> values, String replaces) {}
