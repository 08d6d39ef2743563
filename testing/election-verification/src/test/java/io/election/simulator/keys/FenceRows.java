package io.election.simulator.keys;

import io.election.api.Fence;
import io.election.api.NotLeaderException;
import io.election.api.internal.FenceStore;
import io.election.api.lease.LeaseException;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;

/** One replica's connection to the table of fences. It has one transaction for each key at most. */
record FenceRows(Table table, KeyReplica replica) implements FenceStore {

  /** The rows that all replicas share. */
  static final class Table {
    final Map<String, Long> rows = new TreeMap<>();

    /** Whether one statement raises or checks several rows, as on PostgreSQL. */
    boolean joinsRows = true;

    /** The replicas whose transactions have checked each row. */
    private final Map<String, Set<KeyReplica>> locks = new HashMap<>();

    Set<KeyReplica> locks(String name) {
      Set<KeyReplica> owners = locks.computeIfAbsent(name, first -> new HashSet<>());
      owners.removeIf(owner -> owner.process.isDead);
      return owners;
    }

    /** Returns the token of the row afterwards. */
    long raise(String name, long token) {
      return locks(name).isEmpty()
          ? rows.merge(name, token, Math::max)
          : rows.getOrDefault(name, 0L);
    }
  }

  @Override
  public Fence raise(String name, long token, BooleanSupplier mayWait) throws SQLException {
    for (long stored = tryRaise(name, token); stored != token; stored = tryRaise(name, token)) {
      if (stored > token || !mayWait.getAsBoolean()) {
        throw new NotLeaderException("the fence was not raised");
      }
      replica.process.sleep(20 * KeyWorld.MILLISECOND);
    }
    return new Row(this, name, token);
  }

  private record Row(FenceRows store, String name, long token) implements Fence {
    @Override
    public void check(Connection connection) throws SQLException {
      store.check(List.of(this));
    }
  }

  @Override
  public Map<String, Fence> raiseUnlocked(Map<String, Long> tokens) {
    if (!table.joinsRows) {
      return Map.of();
    }
    try {
      return replica.process.ask(
          "raise",
          () -> {
            Map<String, Fence> written = new HashMap<>();
            tokens.forEach(
                (name, token) -> {
                  if (table.raise(name, token) == token) {
                    written.put(name, new Row(this, name, token));
                  }
                });
            return written;
          });
    } catch (LeaseException overdue) {
      return Map.of();
    }
  }

  @Override
  public Optional<Fence> join(List<Fence> fences) {
    List<Row> rows = fences.stream().map(Row.class::cast).toList();
    return table.joinsRows ? Optional.of(_ -> check(rows)) : Optional.empty();
  }

  /** Like the product's table, it tries again after a statement has timed out. */
  private long tryRaise(String name, long token) {
    try {
      return replica.process.ask("raise", () -> table.raise(name, token));
    } catch (LeaseException overdue) {
      return 0;
    }
  }

  private void check(List<Row> rows) throws SQLException {
    KeyProcess process = replica.process;
    for (Row row : rows) {
      process.world.require(
          table.rows.containsKey(row.name) || replica.holds(row.name, row.token),
          "a former holder locks the gap of a swept row");
    }
    boolean[] isOpen = {true};
    try {
      boolean hasTokens =
          process.ask(
              "check",
              () -> {
                for (Row row : rows) {
                  if (isOpen[0] && table.rows.containsKey(row.name)) {
                    table.locks(row.name).add(replica);
                  }
                }
                return rows.stream()
                    .allMatch(row -> table.rows.getOrDefault(row.name, 0L) == row.token);
              });
      if (!hasTokens) {
        throw new NotLeaderException("a row has another token");
      }
    } catch (LeaseException broken) {
      isOpen[0] = false;
      throw new SQLException(broken);
    }
  }

  @Override
  public Map<String, Long> tokensOfKeys(String prefix, int most) throws LeaseException {
    return replica.process.ask(
        "list fences",
        () -> {
          Map<String, Long> found = new TreeMap<>(table.rows);
          found.keySet().removeIf(name -> !name.startsWith(prefix));
          return found;
        });
  }

  @Override
  public void delete(Map<String, Long> rows) throws LeaseException {
    replica.process.ask(
        "delete fences",
        () ->
            table
                .rows
                .entrySet()
                .removeIf(
                    row ->
                        row.getValue().equals(rows.get(row.getKey()))
                            && table.locks(row.getKey()).isEmpty()));
  }

  @Override
  public void exclude(String name, long token) {
    throw new AssertionError("only jobs exclude");
  }

  @Override
  public Optional<String> refusal() {
    return Optional.empty();
  }

  @Override
  public void close() {}
}
