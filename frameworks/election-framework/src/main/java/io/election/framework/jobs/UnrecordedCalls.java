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
import java.util.stream.Stream;

/**
 * Warns once for each method whose firings are lost in a fail-over. It stands in the {@link
 * CallScope} of a scheduled task that is no job.
 */
public final class UnrecordedCalls {

  private static final String UNGUARDED = "is called by a scheduled method that is not @LeaderOnly";

  /** A timer may lock any number of names. */
  private static final int MOST_NAMES = 20;

  private final Set<String> warned = ConcurrentHashMap.newKeySet();

  /** Warns if such a task makes this guarded call, and no other guarded call is around it. */
  public static void note(Method method) {
    List<UnrecordedCalls> tasks = CallScope.all(UnrecordedCalls.class);
    if (!tasks.isEmpty() && LeaderCall.find().isEmpty()) {
      tasks.get(0).warn(LeaderOnlyRules.describe(method.getDeclaringClass(), method), UNGUARDED);
    }
  }

  /** Returns the scope of a task whose guarded methods have a warning of their own. */
  public Object ofTask() {
    return new Task(this);
  }

  private record Task(UnrecordedCalls calls) {}

  /** Warns if a scheduled task that is no job calls {@code runExclusively}. */
  public static void noteExclusive(String name) {
    Stream.concat(
            CallScope.all(UnrecordedCalls.class).stream(),
            CallScope.all(Task.class).stream().map(Task::calls))
        .findFirst()
        .filter(calls -> LeaderCall.find().isEmpty() && calls.warned.size() < MOST_NAMES)
        .ifPresent(calls -> calls.warn("the exclusive task of " + name, UNGUARDED));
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
