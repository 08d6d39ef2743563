package io.election.process;

import io.election.fixtures.servers.LoggedProcess;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionFactory;

/** Awaitility with the limit for real processes. */
public final class Patiently {

  private Patiently() {}

  public static ConditionFactory await() {
    return Awaitility.await().atMost(LoggedProcess.PATIENCE);
  }

  public static ConditionFactory await(String what) {
    return await().alias(what);
  }
}
