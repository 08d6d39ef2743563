package io.election.engines;

import io.election.api.Elections;
import io.election.api.Fence;
import io.election.api.LeaderCall;
import io.election.api.LockNames;
import io.election.api.NotLeaderException;
import io.election.jdbc.JdbcElections;
import io.election.jdbc.JdbcFences;
import java.io.IOException;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.locks.LockSupport;
import javax.sql.DataSource;

/**
 * A replica of {@link TransferFaultsTest}, which makes fenced transfers until its input ends. It
 * also runs on the classes of the last release.
 */
record TransferReplica(String name, Elections elections, DataSource database, JdbcFences fences) {

  /** The keys of most accounts are swept between two uses, and so come back as new keys. */
  static final int ACCOUNTS = 300;

  private static final int BUSY_ACCOUNTS = 8;
  private static final int THREADS = 4;
  private static final Duration TTL = Duration.ofSeconds(2);
  private static final Duration WAIT = Duration.ofMinutes(1);

  /** One side of a transfer, with the account as the transfer leaves it. */
  private record Entry(int account, long amount, long balance, long number, long token) {}

  /** Takes the replica's name and the URL of the database. */
  static void main(String[] arguments) throws IOException, SQLException {
    DataSource database = CandidateProcess.pool(arguments[1]);
    Elections elections = JdbcElections.on(database).name(arguments[0]).ttl(TTL).open();
    var replica = new TransferReplica(arguments[0], elections, database, JdbcFences.on(database));
    for (int thread = 0; thread < THREADS; thread++) {
      Thread.ofPlatform()
          .daemon()
          .uncaughtExceptionHandler(
              (_, failure) -> {
                failure.printStackTrace(System.err);
                Runtime.getRuntime().halt(1);
              })
          .start(replica::transferForEver);
    }
    System.in.readAllBytes();
    System.exit(0);
  }

  private static int drawAccount() {
    ThreadLocalRandom random = ThreadLocalRandom.current();
    return random.nextInt(random.nextBoolean() ? BUSY_ACCOUNTS : ACCOUNTS);
  }

  private void transferForEver() {
    while (true) {
      int from = drawAccount();
      int to = drawAccount();
      try {
        if (from != to) {
          String keys = LockNames.each("account", List.of(from, to));
          String id = elections.callExclusively(keys, WAIT, () -> transfer(from, to));
          System.out.println("COMMITTED " + id + ";");
        }
      } catch (NotLeaderException | SQLException failure) {
        System.out.println("FAILED " + failure);
        // A lost lease interrupts its call.
        Thread.interrupted();
        LockSupport.parkNanos(TTL.toNanos() / 20);
      }
    }
  }

  /** It writes what it has read, so only the keys and their fences protect the balances. */
  private String transfer(int from, int to) throws SQLException {
    String id = UUID.randomUUID().toString();
    long amount = ThreadLocalRandom.current().nextLong(1, 100);
    Fence fence = fences.raise(LeaderCall.current());
    try (Connection connection = database.getConnection()) {
      connection.setAutoCommit(false);
      List<Entry> entries =
          List.of(entry(connection, from, -amount), entry(connection, to, amount));
      // Most faults then strike between the reads and the writes.
      LockSupport.parkNanos(ThreadLocalRandom.current().nextLong(20_000_000));
      for (Entry entry : entries) {
        write(connection, id, entry);
      }
      fence.commit(connection);
    }
    return id;
  }

  private Entry entry(Connection connection, int account, long amount) throws SQLException {
    long token =
        elections.callExclusively(
            LockNames.of("account", account), () -> LeaderCall.current().token());
    try (PreparedStatement query =
        connection.prepareStatement("SELECT balance, entries FROM account WHERE id = ?")) {
      query.setInt(1, account);
      try (ResultSet row = query.executeQuery()) {
        row.next();
        return new Entry(account, amount, row.getLong(1) + amount, row.getLong(2) + 1, token);
      }
    }
  }

  private void write(Connection connection, String id, Entry entry) throws SQLException {
    execute(
        connection,
        "UPDATE account SET balance = ?, entries = ? WHERE id = ?",
        List.of(entry.balance(), entry.number(), entry.account()));
    execute(
        connection,
        "INSERT INTO entry VALUES (?, ?, ?, ?, ?, ?, current_setting('transaction_isolation'))",
        List.of(id, entry.account(), entry.number(), entry.amount(), entry.token(), name));
  }

  private static void execute(Connection connection, String sql, List<?> values)
      throws SQLException {
    try (PreparedStatement statement = connection.prepareStatement(sql)) {
      for (int index = 0; index < values.size(); index++) {
        statement.setObject(index + 1, values.get(index));
      }
      statement.executeUpdate();
    }
  }
}
