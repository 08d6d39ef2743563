package io.election.engines;

import static org.assertj.core.api.Assertions.assertThat;

import io.election.fixtures.servers.LoggedProcess;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;

/**
 * Freezes the leader of two applications from {@code src/test/fence} at random times. A commit is
 * stale if its rows appear after a fenced transaction with a higher token has committed.
 */
final class FreezeTrial {

  private static final String WAITS = "waits for a transaction";

  private final List<? extends LoggedProcess> replicas;
  private final Connection database;
  private final Map<String, Long> stale = new TreeMap<>();
  private final Random random = new Random(1);
  private int waits;

  private FreezeTrial(List<? extends LoggedProcess> replicas, Connection database) {
    this.replicas = replicas;
    this.database = database;
  }

  /** Asserts that each unfenced lane has stale commits, and that no fenced one has. */
  static void run(String url, int lanes, List<? extends LoggedProcess> replicas) throws Exception {
    int freezes = Integer.getInteger("freezes", 50);
    try (Connection database = DriverManager.getConnection(url)) {
      FreezeTrial trial = new FreezeTrial(replicas, database);
      replicas.forEach(replica -> replica.awaitOutput("LANE "));
      for (int done = 0; done < freezes; ) {
        done += trial.freeze(lanes, url.contains("mariadb")) ? 1 : 0;
      }
      System.out.printf(
          "%d freezes on %s, the successor waited in %d; stale commits: %s%n",
          freezes, url, trial.waits, trial.stale);
      assertThat(trial.stale)
          .hasSize(lanes)
          .allSatisfy(
              (lane, commits) ->
                  assertThat(commits == 0).as(lane).isEqualTo(lane.startsWith("fenced")));
      for (LoggedProcess replica : replicas) {
        assertThat(
                replica
                    .output()
                    .lines()
                    .filter(
                        line -> line.contains("RIGHTFUL") || line.contains("had no transaction")))
            .isEmpty();
      }
    }
  }

  /** Returns false if the leader changed by itself before the freeze. */
  private boolean freeze(int lanes, boolean mayBlock) throws InterruptedException {
    replicas.get(0).await(() -> rows("token = " + token()).size() == lanes);
    long token = token();
    String mark = "TOKEN " + token + ";";
    replicas.get(0).await(() -> replicas.stream().anyMatch(each -> each.output().contains(mark)));
    int index = replicas.get(0).output().contains(mark) ? 0 : 1;
    LoggedProcess leader = replicas.get(index);
    LoggedProcess successor = replicas.get(1 - index);
    Thread.sleep(random.nextInt(400));
    int heard = successor.output().length();
    leader.signal("STOP");
    if (token() != token) {
      leader.signal("CONT");
      return false;
    }
    BooleanSupplier hasBegun = () -> !rows("lane like 'fenced%' and token > " + token).isEmpty();
    BooleanSupplier hasWaited = () -> successor.output().indexOf(WAITS, heard) >= 0;
    successor.await(() -> hasBegun.getAsBoolean() || (mayBlock && hasWaited.getAsBoolean()));
    waits += hasWaited.getAsBoolean() ? 1 : 0;
    if (!hasBegun.getAsBoolean()) {
      leader.signal("CONT");
      successor.await(hasBegun);
    }
    Map<String, Long> before = rows("token = " + token);
    int printed = leader.output().length();
    leader.signal("CONT");
    // The first line of a lane may be of a call that ended before the freeze.
    leader.await(
        () -> {
          String since = leader.output().substring(printed);
          return before.keySet().stream()
              .allMatch(lane -> since.split("LANE " + lane + " ", -1).length > 2);
        });
    rows("token = " + token)
        .forEach(
            (lane, count) ->
                stale.merge(lane, count.equals(before.get(lane)) ? 0L : 1L, Long::sum));
    return true;
  }

  private long token() {
    return ask("select 'token', max(token) from entry").getOrDefault("token", 0L);
  }

  private Map<String, Long> rows(String condition) {
    return ask("select lane, count(*) from entry where " + condition + " group by lane");
  }

  private Map<String, Long> ask(String sql) {
    Map<String, Long> values = new TreeMap<>();
    try (Statement statement = database.createStatement();
        ResultSet rows = statement.executeQuery(sql)) {
      while (rows.next()) {
        values.put(rows.getString(1), rows.getLong(2));
      }
    } catch (SQLException failure) {
      throw new IllegalStateException(failure);
    }
    return values;
  }
}
