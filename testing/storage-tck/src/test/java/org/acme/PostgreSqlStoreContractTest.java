package org.acme;

import io.election.api.store.ElectionStoreFactory;
import io.election.api.store.StoreLocation;
import io.election.fixtures.servers.PostgreSql;
import io.election.storage.tck.ElectionStoreContract;
import io.election.storage.tck.RecordText;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;

/** A store on a server passes the contract, from another package. */
@Tag("long")
public class PostgreSqlStoreContractTest extends ElectionStoreContract {

  private static PostgreSql server;

  @BeforeAll
  public static void startServer() throws IOException {
    server = PostgreSql.start(PostgreSql.programs().orElseThrow());
  }

  @AfterAll
  public static void stopServer() {
    server.close();
  }

  @BeforeEach
  public void makeEmptyTable() {
    execute("DROP TABLE IF EXISTS record; CREATE TABLE record (id int PRIMARY KEY, text text)");
  }

  @Override
  protected ElectionStoreFactory factory() {
    return new PostgreSqlStoreFactory();
  }

  @Override
  protected Map<String, String> factorySettings() {
    return Map.of("url", server.url("postgres"));
  }

  @Override
  protected boolean hasRecordFile() {
    return false;
  }

  @Override
  protected Path recordFile(Path directory) {
    throw new AssertionError("there is no record file");
  }

  @Override
  protected void writeText(StoreLocation location, String text) {
    execute("UPDATE record SET text = ?", text);
  }

  @Override
  protected void writeOlderFormat(StoreLocation location) {
    writeText(
        location,
        RecordText.withChecksum("election-record 1\ncluster local\nnode 2\nterm 7\nvote 3\n"));
  }

  @Override
  protected void writeNewerFormat(StoreLocation location) {
    writeText(location, RecordText.withChecksum("election-record 99\n"));
  }

  /** The connection ends within a transaction. */
  @Override
  protected void leaveInterruptedSave(StoreLocation location) {
    execute("BEGIN; UPDATE record SET text = 'interrupted'");
  }

  @Override
  protected Fault failWrites(Path directory) {
    execute("ALTER TABLE record ADD CONSTRAINT failing CHECK (false) NOT VALID");
    return () -> execute("ALTER TABLE record DROP CONSTRAINT failing");
  }

  private static void execute(String sql, String... values) {
    try (Connection connection = DriverManager.getConnection(server.url("postgres"));
        PreparedStatement statement = connection.prepareStatement(sql)) {
      for (int i = 0; i < values.length; i++) {
        statement.setString(i + 1, values[i]);
      }
      statement.execute();
    } catch (SQLException failure) {
      throw new IllegalStateException(failure);
    }
  }
}
