package io.election.storage.h2;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;

/** The database of a closed store, opened as an operator would. */
final class Database {

  private Database() {}

  static void execute(Path directory, String sql) throws SQLException {
    try (Connection connection =
            DriverManager.getConnection("jdbc:h2:" + directory.resolve("election"));
        Statement statement = connection.createStatement()) {
      statement.execute(sql);
    }
  }

  /** Copies the files of node 2 that a version with schema 1 wrote: term 3, vote for node 2. */
  static void makeEarlierVersion(Path directory) throws IOException {
    for (String name : List.of(DatabaseFile.NAME, SaveCount.FILE)) {
      Files.copy(
          Path.of("../release/stored/62c5c3a/h2/node-2", name),
          directory.resolve(name),
          StandardCopyOption.REPLACE_EXISTING);
    }
  }

  /** The one number that a query gives. */
  static long longOf(Path directory, String query) throws SQLException {
    try (Connection connection =
            DriverManager.getConnection("jdbc:h2:" + directory.resolve("election"));
        Statement statement = connection.createStatement();
        ResultSet result = statement.executeQuery(query)) {
      result.next();
      return result.getLong(1);
    }
  }
}
