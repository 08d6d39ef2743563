package io.election.framework.jobs;

import io.election.api.Election;
import io.election.tasks.internal.calls.RunIdentity;
import io.election.tasks.schedule.JobSchedule;
import java.time.ZoneId;
import java.util.Optional;
import java.util.concurrent.Future;

/** The parts of a framework that a {@link CodeScheduler} needs. */
public interface SchedulerHost {

  /**
   * Reads an expression with the framework's own parser.
   *
   * @throws IllegalArgumentException if it is wrong
   */
  JobSchedule.Cron cron(String expression, ZoneId zone);

  /** Has one of the framework's threads run a task soon. It must not block. */
  Future<?> submit(Runnable task);

  /** Returns the same object that guards the methods of this name; empty for the default. */
  Election election(String name);

  /** Lets a task keep a context of the thread that schedules it. */
  default Runnable inContextOfCaller(Runnable task) {
    return task;
  }

  /**
   * Carries out a run on this thread, in the span that the framework gives to scheduled methods.
   */
  default void observe(RunIdentity identity, Runnable run) {
    run.run();
  }

  /** Returns whether the application may have its own handler for the exception of a task. */
  default boolean handlesFailures() {
    return false;
  }

  /** Returns the framework's key for the number of its threads. */
  default Optional<String> threadsKey() {
    return Optional.empty();
  }

  /** Returns the remedy for a JVM that exits while its jobs wait for their due times. */
  default String howToKeepAlive() {
    return "let the main thread wait";
  }

  /** Returns the cause and the remedy if scheduling is switched off. */
  default Optional<String> whyOff() {
    return Optional.empty();
  }
}
