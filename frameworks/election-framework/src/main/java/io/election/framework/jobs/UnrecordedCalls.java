package io.election.framework.jobs;

import io.election.api.LeaderCall;
import io.election.api.log.QueuedLogger;
import io.election.api.thread.CallScope;
import io.election.framework.calls.LeaderOnlyRules;
import java.lang.System.Logger.Level;
import java.lang.reflect.Method;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Warns once for each method whose firings are lost in a fail-over. It stands in the {@link
 * CallScope} of a scheduled task that is no job.
 */
public final class UnrecordedCalls {

  private final Set<String> warned = ConcurrentHashMap.newKeySet();

  /** Warns if such a task makes this guarded call, and no other guarded call is around it. */
  public static void note(Method method) {
    List<UnrecordedCalls> tasks = CallScope.all(UnrecordedCalls.class);
    if (!tasks.isEmpty() && LeaderCall.find().isEmpty()) {
      tasks
          .get(0)
          .warn(
              LeaderOnlyRules.describe(method.getDeclaringClass(), method),
              "is called by a scheduled method that is not @LeaderOnly");
    }
  }

  /** Takes the cause as the end of a sentence about the method. */
  public void warn(String method, String cause) {
    if (warned.add(method)) {
      QueuedLogger.create()
          .log(
              Level.WARNING,
              method
                  + " "
                  + cause
                  + ", so a firing during a change of leader is not caught up, and with a name on demand each replica runs it; schedule it with LeaderScheduler");
    }
  }
}
