package io.election.api.internal;

/** The resources of an application implement this if its framework cannot see connections. */
public interface IsolationListener {

  /** Takes the JDBC isolation level of the engine's data source, on any thread. */
  void sawIsolation(int level);
}
