package io.election.quarkus.runtime;

import io.election.api.internal.LibraryMismatch;
import io.election.api.log.QueuedLogger;
import io.quarkus.scheduler.DelayedExecution;
import io.quarkus.scheduler.FailedExecution;
import io.quarkus.scheduler.ScheduledExecution;
import io.quarkus.scheduler.SkippedExecution;
import io.quarkus.scheduler.SuccessfulExecution;
import io.quarkus.scheduler.common.runtime.ScheduledInvoker;
import jakarta.enterprise.event.Event;
import java.lang.System.Logger.Level;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.jboss.logging.Logger;

/** Sends the scheduler's events for an execution that the scheduler does not begin. */
final class ExecutionEvents {

  /** A failed retry is logged like any other execution, and on the thread that has its MDC. */
  private static final Logger LOG =
      Logger.getLogger("io.quarkus.scheduler.common.runtime.StatusEmitterInvoker");

  private final Event<Object> events;
  private final Optional<Class<?>> started = startedType();

  ExecutionEvents(Event<Object> events) {
    this.events = events;
  }

  /** Quarkus 3.33 lacks this event. */
  private static Optional<Class<?>> startedType() {
    try {
      return Optional.of(Class.forName("io.quarkus.scheduler.StartedExecution"));
    } catch (ClassNotFoundException older) {
      return Optional.empty();
    }
  }

  void delayed(ScheduledExecution execution, long millis) {
    send(new DelayedExecution(execution, millis));
  }

  void skipped(ScheduledExecution execution) {
    send(new SkippedExecution(execution, NotLeader.class.getName()));
  }

  /** Invokes a method between the events of its start and its end. */
  CompletionStage<Void> around(ScheduledInvoker method, ScheduledExecution execution) {
    started.ifPresent(type -> sendStart(type, execution));
    CompletionStage<Void> result;
    try {
      result = method.invoke(execution);
    } catch (Exception | Error failure) {
      result = CompletableFuture.failedStage(failure);
    }
    return result.whenComplete(
        (nothing, failure) -> {
          if (failure == null) {
            send(new SuccessfulExecution(execution));
          } else {
            LOG.errorf(
                failure,
                "Error occurred while executing task for trigger %s",
                execution.getTrigger());
            send(new FailedExecution(execution, failure));
          }
        });
  }

  private void sendStart(Class<?> type, ScheduledExecution execution) {
    try {
      send(type.getConstructor(ScheduledExecution.class).newInstance(execution));
    } catch (ReflectiveOperationException changed) {
      LibraryMismatch.warn(
          "Quarkus", changed.toString(), "retries and catch-ups send no StartedExecution");
    }
  }

  private void send(Object event) {
    try {
      events.fireAsync(event);
      events.fire(event);
    } catch (RuntimeException | Error failure) {
      QueuedLogger.create()
          .log(
              Level.WARNING,
              "an observer of " + event.getClass().getSimpleName() + " has failed",
              failure);
    }
  }
}
