package io.election.benchmarks;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;

/**
 * The accounts of the transfers in {@link LockLoad}. A transfer writes values that it has read, so
 * two that overlap lose an update. {@code LockLoadApplications} copies this class too.
 */
public final class Balances {

  static final int ACCOUNTS = 10;

  private static final String READ =
      "SELECT id, balance, entries FROM account WHERE id IN (?, ?) ORDER BY id";
  private static final String WRITE = "UPDATE account SET balance = ?, entries = ? WHERE id = ?";

  private Balances() {}

  /** Moves one unit in the transaction of the connection, with or without row locks. */
  public static void transfer(Connection connection, long from, long to, boolean locksRows)
      throws SQLException {
    try (PreparedStatement read =
            connection.prepareStatement(locksRows ? READ + " FOR UPDATE" : READ);
        PreparedStatement write = connection.prepareStatement(WRITE)) {
      read.setLong(1, from);
      read.setLong(2, to);
      try (ResultSet rows = read.executeQuery()) {
        while (rows.next()) {
          long id = rows.getLong("id");
          write.setLong(1, rows.getLong("balance") + (id == from ? -1 : 1));
          write.setLong(2, rows.getLong("entries") + 1);
          write.setLong(3, id);
          write.addBatch();
        }
      }
      write.executeBatch();
    }
  }

  /** Makes the accounts from zero on anew, without money or entries. */
  static void reset(String url) throws SQLException {
    try (Connection connection = DriverManager.getConnection(url);
        Statement statement = connection.createStatement()) {
      statement.execute(
          "CREATE TABLE IF NOT EXISTS account (id bigint PRIMARY KEY, balance bigint, entries bigint)");
      statement.execute("TRUNCATE TABLE account");
      try (PreparedStatement insert =
          connection.prepareStatement("INSERT INTO account VALUES (?, 0, 0)")) {
        for (int id = 0; id < ACCOUNTS; id++) {
          insert.setLong(1, id);
          insert.execute();
        }
      }
    }
  }

  /** Throws unless the accounts show exactly so many whole transfers. */
  static void audit(String url, long transfers) throws SQLException {
    try (Connection connection = DriverManager.getConnection(url);
        Statement statement = connection.createStatement();
        ResultSet sums = statement.executeQuery("SELECT sum(balance), sum(entries) FROM account")) {
      if (!sums.next() || sums.getLong(1) != 0 || sums.getLong(2) != 2 * transfers) {
        throw new IllegalStateException(
            transfers
                + " transfers left "
                + sums.getLong(2)
                + " entries, and balances with the sum "
                + sums.getLong(1));
      }
    }
  }
}
