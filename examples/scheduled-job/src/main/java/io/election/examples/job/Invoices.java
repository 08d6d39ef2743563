package io.election.examples.job;

import io.election.api.Fenced;
import io.election.api.LeaderCall;
import io.election.api.LeaderOnly;
import io.election.api.NotLeaderException;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.transaction.Transactional;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import javax.sql.DataSource;
import org.eclipse.microprofile.config.inject.ConfigProperty;

/** The invoices in the database, which takes them from the latest leader only. */
@ApplicationScoped
class Invoices {

  private final DataSource database;
  private final Duration work;

  Invoices(DataSource database, @ConfigProperty(name = "job.work") Duration work) {
    this.database = database;
    this.work = work;
  }

  /**
   * Issues the next invoice, and returns its number.
   *
   * @throws NotLeaderException if a later leader has begun; the transaction is then rolled back
   */
  @LeaderOnly(onFollower = LeaderOnly.OnFollower.THROW)
  @Fenced
  @Transactional
  long issue(int node) throws InterruptedException {
    // This stands for slow work, such as adding up the orders.
    Thread.sleep(work.toMillis());
    try (Connection connection = database.getConnection()) {
      return insert(connection, LeaderCall.current().token(), node);
    } catch (SQLException failure) {
      throw new DatabaseException(failure);
    }
  }

  private static long insert(Connection connection, long term, int node) throws SQLException {
    try (PreparedStatement insert =
        connection.prepareStatement(
            """
            insert into invoice (number, term, node, issued_at)
            select coalesce(max(number), 0) + 1, ?, ?, current_timestamp(9) from invoice""",
            new String[] {"number"})) {
      insert.setLong(1, term);
      insert.setInt(2, node);
      insert.executeUpdate();
      try (ResultSet keys = insert.getGeneratedKeys()) {
        keys.next();
        return keys.getLong(1);
      }
    }
  }

  /** The latest, newest first. */
  List<Invoice> latest() {
    try (Connection connection = database.getConnection();
        PreparedStatement select =
            connection.prepareStatement(
                "select number, term, node, issued_at from invoice order by number desc limit 10");
        ResultSet rows = select.executeQuery()) {
      List<Invoice> invoices = new ArrayList<>();
      while (rows.next()) {
        invoices.add(
            new Invoice(
                rows.getLong("number"),
                rows.getLong("term"),
                rows.getInt("node"),
                rows.getObject("issued_at", Instant.class)));
      }
      return invoices;
    } catch (SQLException failure) {
      throw new DatabaseException(failure);
    }
  }
}
