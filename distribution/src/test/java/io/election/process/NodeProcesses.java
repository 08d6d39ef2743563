package io.election.process;

import io.election.fixtures.servers.LoggedProcess;
import java.util.TreeMap;

/** The processes of a test's nodes by id. Closing kills them. */
final class NodeProcesses extends TreeMap<Integer, LoggedProcess> implements AutoCloseable {

  @Override
  public void close() {
    values().forEach(LoggedProcess::close);
  }
}
