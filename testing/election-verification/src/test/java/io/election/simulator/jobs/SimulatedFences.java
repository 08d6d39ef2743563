package io.election.simulator.jobs;

import io.election.api.Fence;
import io.election.api.NotLeaderException;
import io.election.api.internal.FenceStore;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;

/** The table of fences, with the shared locks of transactions that have passed their check. */
final class SimulatedFences implements FenceStore {

  private final Map<String, Long> rows = new HashMap<>();
  private final Map<JobRun, Set<String>> locks = new HashMap<>();
  private JobRun checking;

  void check(JobRun run, Fence fence) throws SQLException {
    checking = run;
    fence.check(null);
  }

  void endTransaction(JobRun run) {
    locks.remove(run);
  }

  /** A caller that would have to wait gets an exception, and tries again. */
  @Override
  public Fence raise(String name, long token, BooleanSupplier mayWait) throws SQLException {
    if (rows.getOrDefault(name, 0L) < token) {
      exclude(name, token);
    }
    requireLatest(name, token);
    return connection -> {
      locks.computeIfAbsent(checking, run -> new HashSet<>()).add(name);
      requireLatest(name, token);
    };
  }

  private void requireLatest(String name, long token) {
    if (rows.get(name) > token) {
      throw new NotLeaderException("a successor has raised " + name);
    }
  }

  @Override
  public void exclude(String name, long token) throws SQLException {
    if (rows.getOrDefault(name, 0L) <= token
        && locks.values().stream().anyMatch(locked -> locked.contains(name))) {
      throw new SQLException(name + " is locked");
    }
    rows.merge(name, token, Math::max);
  }

  @Override
  public Optional<String> refusal() {
    return Optional.empty();
  }

  @Override
  public void close() {}
}
