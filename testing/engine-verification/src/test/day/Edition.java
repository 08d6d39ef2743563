package org.acme;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import javax.sql.DataSource;

/** The class that the developer edits. Its name decides whether the application starts. */
final class Edition {

  private Edition() {}

  static String name() {
    return "EDITION";
  }

  static void failIn(String place) {
    if (name().startsWith("broken " + place)) {
      throw new IllegalStateException(name() + " cannot start");
    }
  }

  static String write(DataSource database, String work) throws SQLException {
    try (Connection connection = database.getConnection();
        PreparedStatement insert = connection.prepareStatement("insert into entry values (?, ?)")) {
      insert.setString(1, name());
      insert.setString(2, work);
      insert.executeUpdate();
    }
    return name();
  }
}
