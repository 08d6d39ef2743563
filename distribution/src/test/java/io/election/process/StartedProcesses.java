package io.election.process;

import io.election.fixtures.servers.LoggedProcess;
import java.util.ArrayList;

/** The processes that a test has started, in order. Closing kills them. */
final class StartedProcesses extends ArrayList<LoggedProcess> implements AutoCloseable {

  @Override
  public void close() {
    forEach(LoggedProcess::close);
  }
}
