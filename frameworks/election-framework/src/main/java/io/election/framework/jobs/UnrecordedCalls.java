package io.election.framework.jobs;

import io.election.api.LeaderCall;
import io.election.api.internal.KeyedNames;
import io.election.api.internal.keys.KeySets;
import io.election.api.log.QueuedLogger;
import io.election.api.thread.CallScope;
import io.election.framework.calls.LeaderOnlyRules;
import java.lang.System.Logger.Level;
import java.lang.reflect.Method;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;

/**
 * Warns once for each method whose firings are lost in a fail-over. It stands in the {@link
 * CallScope} of a scheduled task that is no job.
 */
public final class UnrecordedCalls {

  private static final Set<String> OF_SPRING =
      Set.of(
          "org.springframework.scheduling.annotation.Scheduled",
          "org.springframework.scheduling.annotation.Schedules");

  /** A timer may lock any number of names. */
  private static final int MOST_NAMES = 20;

  private final Set<String> warned = ConcurrentHashMap.newKeySet();

  /** Warns if such a task makes this guarded call, and no other guarded call is around it. */
  public static void note(Method method) {
    around().ifPresent(calls -> calls.warnOfTimer(describe(method)));
  }

  /**
   * The same in Quarkus, where Spring's {@code @Scheduled} fires a method but makes no job.
   *
   * @param isSafe whether the method has a key, or claims the firing
   */
  public static void noteInQuarkus(Method method, BooleanSupplier isSafe) {
    UnrecordedCalls calls = around().orElse(null);
    if (calls != null && hasScheduleOfSpring(method)) {
      calls.warn(
          describe(method),
          "has Spring's @Scheduled, which makes no job in Quarkus",
          "schedule it with io.quarkus.scheduler.Scheduled");
    } else if (calls != null && !isSafe.getAsBoolean()) {
      calls.warnOfTimer(describe(method));
    }
  }

  private static Optional<UnrecordedCalls> around() {
    return CallScope.all(UnrecordedCalls.class).stream()
        .findFirst()
        .filter(calls -> LeaderCall.find().isEmpty());
  }

  private static boolean hasScheduleOfSpring(Method method) {
    return Stream.of(method.getAnnotations())
        .map(annotation -> annotation.annotationType().getName())
        .anyMatch(OF_SPRING::contains);
  }

  private static String describe(Method method) {
    return LeaderOnlyRules.describe(method.getDeclaringClass(), method);
  }

  /** Returns the scope of a task whose guarded methods have a warning of their own. */
  public Object ofTask() {
    return new Task(this);
  }

  private record Task(UnrecordedCalls calls) {}

  /**
   * Warns if a scheduled task that is no job calls {@code runExclusively}. Keys are left out, since
   * a task that every replica runs is a usual way to share them.
   */
  public static void noteExclusive(String name) {
    if (KeyedNames.isKey(name) || KeySets.isSet(name)) {
      return;
    }
    Stream.concat(
            CallScope.all(UnrecordedCalls.class).stream(),
            CallScope.all(Task.class).stream().map(Task::calls))
        .findFirst()
        .filter(calls -> LeaderCall.find().isEmpty() && calls.warned.size() < MOST_NAMES)
        .ifPresent(calls -> calls.warnOfTimer("the exclusive task of " + name));
  }

  /** Takes the cause as the end of a sentence about the method. */
  public void warn(String method, String cause) {
    warn(method, cause, "schedule it with LeaderScheduler");
  }

  private void warnOfTimer(String method) {
    warn(
        method,
        "is called by a scheduled method that is not @LeaderOnly",
        "that is right if each replica has its own work, such as a buffer; if only one should run"
            + " each firing, schedule it with LeaderScheduler");
  }

  private void warn(String method, String cause, String remedy) {
    if (warned.add(method)) {
      QueuedLogger.create()
          .log(
              Level.WARNING,
              method
                  + " "
                  + cause
                  + ", so a firing during a change of leader is not caught up, and under a lock each replica runs it; "
                  + remedy);
    }
  }
}
