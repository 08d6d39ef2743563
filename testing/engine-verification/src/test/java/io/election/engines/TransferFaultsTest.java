package io.election.engines;

import static org.assertj.core.api.Assertions.assertThat;

import io.election.fixtures.servers.LocalHost;
import io.election.fixtures.servers.LoggedProcess;
import io.election.fixtures.servers.PgBouncer;
import io.election.fixtures.servers.PostgreSql;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * Two {@link TransferReplica replicas} keep every balance, and the tokens of each key rise, while
 * they freeze and die and PostgreSQL crashes (rules Y1, Y7 to Y10). The logs stay in {@code
 * target/transfer-faults-*}.
 */
@Tag("long")
@Timeout(3600)
class TransferFaultsTest {

  /** Each round has a freeze, a kill and two crashes. The replicas take turns as the victim. */
  private static final int ROUNDS = Math.max(2, Integer.getInteger("transfers.rounds", 10));

  private static final int TRANSFERS_BETWEEN_FAULTS = 30;
  private static final Pattern COMMITTED = Pattern.compile("COMMITTED (\\S+);");

  private record Replica(String name, String classPath, LoggedProcess process) {
    List<String> transfers() {
      return COMMITTED.matcher(process.output()).results().map(match -> match.group(1)).toList();
    }
  }

  private final List<Replica> started = new ArrayList<>();
  private PostgreSql server;
  private Path logs;

  @BeforeEach
  void startDatabase() throws IOException {
    logs = Files.createTempDirectory(Path.of("target"), "transfer-faults-");
    server = PostgreSql.start(PostgreSql.programs().orElseThrow());
    server.ask(
        "CREATE TABLE account (id int PRIMARY KEY, balance bigint, entries bigint);"
            + " CREATE TABLE entry (transfer text, account int, number bigint, amount bigint,"
            + " token bigint, replica text, isolation text);"
            + " INSERT INTO account SELECT generate_series(0, "
            + (TransferReplica.ACCOUNTS - 1)
            + "), 0, 0");
  }

  @AfterEach
  void stopAll() {
    started.forEach(replica -> replica.process().close());
    server.close();
  }

  @Test
  void withTheDefaults() {
    play(server.url("postgres"), KeyServers.CLASS_PATH);
  }

  @Test
  void besideTheLastRelease() {
    play(server.url("postgres"), KeyServers.releasedClassPath());
  }

  @Test
  void behindPgBouncer() throws IOException {
    try (PgBouncer bouncer = new PgBouncer(PgBouncer.program().orElseThrow(), server)) {
      String url = server.url("postgres").replace(":" + server.port(), ":" + bouncer.port());
      // The application's own statements need that setting in this mode.
      play(url + "&prepareThreshold=0", KeyServers.CLASS_PATH);
    }
  }

  @Test
  void inAPoolAtRepeatableRead() {
    String option = "&options=-c%20default_transaction_isolation=repeatable%5C%20read";
    play(server.url("postgres") + option, KeyServers.CLASS_PATH);

    assertThat(rows("SELECT DISTINCT isolation FROM entry")).containsExactly("repeatable read");
  }

  private void play(String url, String secondClassPath) {
    List<Replica> both = new ArrayList<>();
    both.add(start(url, KeyServers.CLASS_PATH));
    both.add(start(url, secondClassPath));
    for (int round = 0; round < ROUNDS; round++) {
      Replica victim = both.get(round % 2);
      awaitTransfers(both);
      freeze(victim);
      awaitTransfers(both);
      server.restart();
      awaitTransfers(both);
      victim.process().kill();
      both.set(round % 2, start(url, victim.classPath()));
      // The other replica is waiting for the dead one's keys.
      server.restart();
    }
    awaitTransfers(both);
    both.forEach(replica -> replica.process().kill());
    assertBooksAreRight();
  }

  private Replica start(String url, String classPath) {
    String name = "replica-" + started.size();
    List<String> command =
        LocalHost.java("-Xmx200m", "-cp", classPath, TransferReplica.class.getName(), name, url);
    Replica replica =
        new Replica(name, classPath, new LoggedProcess(command, logs.resolve(name + ".txt")));
    started.add(replica);
    return replica;
  }

  private static void awaitTransfers(List<Replica> replicas) {
    for (Replica replica : replicas) {
      int goal = replica.transfers().size() + TRANSFERS_BETWEEN_FAULTS;
      replica.process().await(() -> replica.transfers().size() >= goal);
    }
  }

  /** It stays frozen until the other replica has taken or swept all its keys. */
  private void freeze(Replica replica) {
    String keys =
        "SELECT name FROM election_lease WHERE name LIKE 'election-key/%' AND holder = '"
            + replica.name()
            + "'";
    replica.process().signal("STOP");
    replica.process().await(() -> rows(keys).isEmpty());
    replica.process().signal("CONT");
  }

  private void assertBooksAreRight() {
    List<String> stored = rows("SELECT DISTINCT transfer FROM entry");
    System.out.println(stored.size() + " transfers in " + logs);

    assertThat(
            rows(
                "SELECT id FROM account a WHERE (balance, entries) <>"
                    + " (SELECT coalesce(sum(amount), 0), count(*) FROM entry WHERE account = a.id)"))
        .as("the accounts that have lost an update")
        .isEmpty();
    assertThat(rows("SELECT sum(balance) FROM account")).containsExactly("0");
    started.forEach(replica -> assertThat(stored).containsAll(replica.transfers()));
    // The calls of one replica may share a grant.
    assertThat(
            rows(
                "SELECT * FROM entry e JOIN entry next ON next.account = e.account"
                    + " AND next.number = e.number + 1 WHERE next.token < e.token"
                    + " OR (next.token = e.token AND next.replica <> e.replica)"))
        .as("the entries whose successors have no higher token")
        .isEmpty();
    assertThat(rows("SELECT token FROM election_lease WHERE name = 'election-key-floor'"))
        .as("the floor that the sweeps have left")
        .isNotEmpty();
  }

  private List<String> rows(String query) {
    return server.ask(query).lines().toList();
  }
}
