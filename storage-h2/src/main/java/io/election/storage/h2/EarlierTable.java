package io.election.storage.h2;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.election.api.store.ElectionRecord;
import io.election.api.store.PersistentState;
import io.election.api.store.StoreException;
import io.election.api.store.StoreLocation;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Optional;
import java.util.zip.CRC32C;

/**
 * The table of schema 1, which had a column for each field.
 *
 * @param row its row in the terms of the present schema; empty if the node never saved
 */
record EarlierTable(Optional<RecordRow> row) {

  /** Part of the statement that defines the table. H2 keeps it in the file as plain text. */
  static final String DEFINITION = "TABLE \"PUBLIC\".\"ELECTION_STATE\"";

  /**
   * Reads the table.
   *
   * @throws StoreException if the row does not match its checksum
   */
  static EarlierTable in(Connection connection, Path file) throws SQLException, StoreException {
    try (Statement statement = connection.createStatement();
        ResultSet result =
            statement.executeQuery(
                "SELECT cluster_id, node_id, term, voted_for, save_count, checksum"
                    + " FROM election_state")) {
      return new EarlierTable(result.next() ? Optional.of(row(result, file)) : Optional.empty());
    }
  }

  private static RecordRow row(ResultSet result, Path file) throws SQLException, StoreException {
    String clusterId = result.getString("cluster_id");
    int nodeId = result.getInt("node_id");
    long term = result.getLong("term");
    // No vote is NULL, which reads as 0 and went into the checksum as 0.
    int votedFor = result.getInt("voted_for");
    long saveCount = result.getLong("save_count");
    CRC32C checksum = new CRC32C();
    checksum.update(clusterId.getBytes(UTF_8));
    checksum.update(
        ByteBuffer.allocate(2 * Integer.BYTES + 2 * Long.BYTES)
            .putInt(nodeId)
            .putLong(term)
            .putInt(votedFor)
            .putLong(saveCount)
            .flip());
    if (checksum.getValue() != result.getLong("checksum")) {
      throw StoreException.damaged(file, "its checksum does not match its content", null);
    }
    return new RecordRow(
        ElectionRecord.encode(
            new StoreLocation(clusterId, nodeId, file),
            PersistentState.ofTermAndVote(term, votedFor == 0 ? null : votedFor)),
        saveCount);
  }
}
