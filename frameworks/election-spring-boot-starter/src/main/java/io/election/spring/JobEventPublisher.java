package io.election.spring;

import io.election.api.JobRunEvent;
import io.election.api.JobSucceeded;
import io.election.api.Registration;
import io.election.tasks.internal.JobListeners;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import org.springframework.context.ApplicationEventPublisher;
import org.springframework.context.ApplicationListener;
import org.springframework.context.PayloadApplicationEvent;
import org.springframework.context.event.ApplicationListenerMethodAdapter;
import org.springframework.context.event.GenericApplicationListenerAdapter;
import org.springframework.context.support.AbstractApplicationContext;
import org.springframework.core.ResolvableType;

/**
 * Publishes the events of jobs. Only successes are frequent, so only those are left out while no
 * listener accepts them. An application can add a listener at any time.
 */
final class JobEventPublisher {

  private static final ResolvableType SUCCESS =
      ResolvableType.forClassWithGenerics(PayloadApplicationEvent.class, JobSucceeded.class);

  private final ApplicationEventPublisher context;

  /** Spring's own sets for this context and its parents, which get the events too. */
  private final List<Collection<ApplicationListener<?>>> known = new ArrayList<>();

  /** The number of listeners when they were last seen to accept no success. */
  private volatile int countWithoutUse = -1;

  private volatile int examinedCount = -1;

  private JobEventPublisher(ApplicationEventPublisher context) {
    this.context = context;
    Object next = context;
    for (; next instanceof AbstractApplicationContext each; next = each.getParent()) {
      known.add(each.getApplicationListeners());
    }
  }

  static Registration relay(JobListeners listeners, ApplicationEventPublisher context) {
    JobEventPublisher publisher = new JobEventPublisher(context);
    return listeners.subscribe(publisher::publish, publisher::wants);
  }

  private boolean wants(JobRunEvent event) {
    return !(event instanceof JobSucceeded) || known.isEmpty() || count() != countWithoutUse;
  }

  private int count() {
    return known.stream().mapToInt(Collection::size).sum();
  }

  private void publish(JobRunEvent event) {
    // First, since this creates the lazy listeners of such an event.
    context.publishEvent(event);
    int count = count();
    if (event instanceof JobSucceeded && count != examinedCount) {
      boolean isHeard =
          known.stream()
              .flatMap(all -> List.copyOf(all).stream())
              .anyMatch(JobEventPublisher::hearsSuccess);
      countWithoutUse = isHeard ? -1 : count;
      examinedCount = count;
    }
  }

  /** Many listeners of Spring itself accept every event, and use none of ours. */
  private static boolean hearsSuccess(ApplicationListener<?> listener) {
    Class<?> type = listener.getClass();
    boolean servesApplication =
        listener instanceof ApplicationListenerMethodAdapter
            || type.getNestHost() == ApplicationListener.class
            || !type.getName().startsWith("org.springframework.");
    return servesApplication
        && new GenericApplicationListenerAdapter(listener).supportsEventType(SUCCESS);
  }
}
