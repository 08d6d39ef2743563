package org.acme;

import io.election.api.store.ElectionRecord;
import io.election.api.store.ElectionStore;
import io.election.api.store.ElectionStoreFactory;
import io.election.api.store.NodeDirectory;
import io.election.api.store.PersistentState;
import io.election.api.store.StoreException;
import io.election.api.store.StoreException.Problem;
import io.election.api.store.StoreLocation;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Map;
import java.util.Optional;

/** Keeps the record of each node in a row, and refuses a bad one in {@code load}. */
public class PostgreSqlStoreFactory implements ElectionStoreFactory {

  private String url = "";

  @Override
  public String name() {
    return "postgresql";
  }

  @Override
  public void configure(Map<String, String> settings) {
    url = settings.getOrDefault("url", "");
    if (url.isEmpty()) {
      throw new IllegalArgumentException("url is missing");
    }
  }

  /** Opens the connection of a store. */
  protected Connection connect() throws SQLException {
    return DriverManager.getConnection(url);
  }

  @Override
  public boolean hasRecord(StoreLocation location) {
    try (Connection connection = connect()) {
      return text(connection, location).isPresent();
    } catch (SQLException failure) {
      throw new IllegalStateException(failure);
    }
  }

  @Override
  public ElectionStore open(StoreLocation location) throws StoreException {
    NodeDirectory lock = NodeDirectory.open(location.directory());
    try {
      return new Store(location, lock, connect());
    } catch (SQLException failure) {
      lock.close();
      throw unavailable(failure);
    }
  }

  private static Optional<String> text(Connection connection, StoreLocation location)
      throws SQLException {
    try (Statement statement = connection.createStatement();
        ResultSet row =
            statement.executeQuery("SELECT text FROM record WHERE id = " + location.nodeId())) {
      return row.next() ? Optional.of(row.getString(1)) : Optional.empty();
    }
  }

  private static StoreException unavailable(SQLException failure) {
    return new StoreException(
        Problem.UNAVAILABLE, "PostgreSQL failed with state " + failure.getSQLState(), failure);
  }

  private record Store(StoreLocation location, NodeDirectory lock, Connection connection)
      implements ElectionStore {

    @Override
    public Optional<PersistentState> load() throws StoreException {
      try {
        Optional<String> text = text(connection, location);
        return text.isEmpty()
            ? Optional.empty()
            : Optional.of(ElectionRecord.decode(location, location.directory(), text.get()));
      } catch (SQLException failure) {
        throw unavailable(failure);
      }
    }

    @Override
    public void save(PersistentState state) throws StoreException {
      try (PreparedStatement write =
          connection.prepareStatement(
              "INSERT INTO record VALUES (?, ?) ON CONFLICT (id) DO UPDATE SET text = excluded.text")) {
        write.setInt(1, location.nodeId());
        write.setString(2, ElectionRecord.encode(location, state));
        write.executeUpdate();
      } catch (SQLException failure) {
        throw unavailable(failure);
      }
    }

    @Override
    public void close() {
      try (lock) {
        connection.close();
      } catch (SQLException failure) {
        throw new IllegalStateException(failure);
      }
    }
  }
}
