package io.election.layers.calls;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * The application's data: a counter for each case, and a row for each call. A statement joins the
 * calling thread's transaction, or else commits by itself. Safe for use by any thread.
 */
final class Ledger implements AutoCloseable {
  private static final ThreadLocal<Connection> TRANSACTION = new ThreadLocal<>();

  private final String url;
  private final Queue<Connection> idle = new ConcurrentLinkedQueue<>();
  private final AtomicInteger counters = new AtomicInteger();

  Ledger(String url) {
    this.url = url;
    execute("CREATE TABLE counter (id INT PRIMARY KEY, amount INT NOT NULL)");
    execute("CREATE TABLE entry (id INT PRIMARY KEY, counter INT NOT NULL)");
  }

  /** {@code DriverManager} does not load the drivers in the class loader of a Quarkus test. */
  static Connection connect(String url) throws SQLException {
    try {
      Class.forName(
          url.startsWith("jdbc:mariadb") ? "org.mariadb.jdbc.Driver" : "org.postgresql.Driver");
    } catch (ClassNotFoundException missing) {
      throw new SQLException(missing);
    }
    return DriverManager.getConnection(url);
  }

  /** Runs work whose statements on the calling thread use the connection of a transaction. */
  void join(Connection connection, Runnable work) {
    TRANSACTION.set(connection);
    try {
      work.run();
    } finally {
      TRANSACTION.remove();
    }
  }

  int newCounter() {
    int counter = counters.incrementAndGet();
    execute("INSERT INTO counter VALUES (?, 0)", counter);
    return counter;
  }

  int read(int counter) {
    return execute("SELECT amount FROM counter WHERE id = ?", counter).get(0);
  }

  void write(int counter, int amount, int call) {
    execute("UPDATE counter SET amount = ? WHERE id = ?", amount, counter);
    execute("INSERT INTO entry VALUES (?, ?)", call, counter);
  }

  /** Returns the ids of the calls that have committed a write of this counter. */
  List<Integer> rows(int counter) {
    return execute("SELECT id FROM entry WHERE counter = ?", counter);
  }

  private List<Integer> execute(String sql, int... values) {
    try {
      Connection joined = TRANSACTION.get();
      if (joined != null) {
        return execute(joined, sql, values);
      }
      Connection pooled = idle.poll();
      Connection connection = pooled == null ? connect(url) : pooled;
      try {
        return execute(connection, sql, values);
      } finally {
        idle.add(connection);
      }
    } catch (SQLException failure) {
      throw new IllegalStateException(sql + ": " + failure.getMessage(), failure);
    }
  }

  private static List<Integer> execute(Connection connection, String sql, int... values)
      throws SQLException {
    List<Integer> column = new ArrayList<>();
    try (PreparedStatement statement = connection.prepareStatement(sql)) {
      for (int index = 0; index < values.length; index++) {
        statement.setInt(index + 1, values[index]);
      }
      if (statement.execute()) {
        try (ResultSet rows = statement.getResultSet()) {
          while (rows.next()) {
            column.add(rows.getInt(1));
          }
        }
      }
    }
    return column;
  }

  @Override
  public void close() throws SQLException {
    for (Connection connection : idle) {
      connection.close();
    }
  }
}
