package io.election.framework.internal;

import io.election.api.JobAbandoned;
import io.election.api.JobFailed;
import io.election.api.JobMissed;
import io.election.api.JobRunEvent;
import io.election.api.JobSkipped;
import io.election.api.JobSucceeded;
import io.election.api.Registration;
import io.election.api.log.QueuedLogger;
import io.election.engine.loop.Container;
import io.election.tasks.internal.JobListeners;
import jakarta.enterprise.inject.Default;
import jakarta.enterprise.inject.spi.BeanManager;
import jakarta.enterprise.inject.spi.ObserverMethod;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Tells the CDI observers about the runs of jobs. Asynchronous ones are told on the same thread, so
 * that the queue bounds their events and a stop waits for them. Only Quarkus and Jakarta EE load
 * this class.
 */
public final class JobObservers {

  private JobObservers() {}

  /** Subscribes to the kinds of event that have an observer. */
  public static Registration relay(JobListeners listeners, BeanManager beans, Container container) {
    Map<Class<?>, List<ObserverMethod<? super JobRunEvent>>> observers = new HashMap<>();
    for (JobRunEvent sample : samples()) {
      List<ObserverMethod<? super JobRunEvent>> found =
          beans.resolveObserverMethods(sample, Default.Literal.INSTANCE).stream()
              .sorted(Comparator.comparingInt(ObserverMethod::getPriority))
              .toList();
      if (!found.isEmpty()) {
        observers.put(sample.getClass(), found);
      }
    }
    if (observers.isEmpty()) {
      return () -> {};
    }
    return listeners.subscribe(
        event ->
            observers
                .getOrDefault(event.getClass(), List.of())
                .forEach(observer -> tell(observer, event, container)),
        event -> observers.containsKey(event.getClass()));
  }

  /** CDI finds observers only for an instance. */
  private static List<JobRunEvent> samples() {
    Instant time = Instant.EPOCH;
    return List.of(
        new JobSucceeded("", time, 1, Duration.ZERO, time),
        new JobFailed("", time, 1, Duration.ZERO, new IllegalStateException(), false, time),
        new JobAbandoned("", time, 1, "", "", time),
        new JobMissed("", time, time, 1, "", time),
        new JobSkipped("", time, time, 1, time));
  }

  private static void tell(
      ObserverMethod<? super JobRunEvent> observer, JobRunEvent event, Container container) {
    try {
      container.run(
          () -> observer.notify(new ObserverEvents.Delivery<>(event, Default.Literal.INSTANCE)));
    } catch (Exception | Error failure) {
      QueuedLogger.create()
          .log(
              Level.WARNING,
              "an observer in "
                  + observer.getBeanClass().getName()
                  + " failed on "
                  + JobListeners.describe(event),
              failure);
    }
  }
}
