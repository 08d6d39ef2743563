package io.election.spring;

import static org.assertj.core.api.Assertions.assertThat;

import io.election.api.JobMissed;
import io.election.api.JobRunEvent;
import io.election.api.JobSucceeded;
import io.election.engine.loop.Container;
import io.election.tasks.internal.JobListeners;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;
import org.springframework.context.ApplicationListener;
import org.springframework.context.support.GenericApplicationContext;

class JobEventPublisherTest {

  private static final Instant DUE = Instant.EPOCH;
  private static final JobRunEvent SUCCESS = new JobSucceeded("job", DUE, 1, Duration.ZERO, DUE);
  private static final JobRunEvent MISS = new JobMissed("job", DUE, DUE, 1, "too late", DUE);

  private final JobListeners listeners = JobListeners.in(() -> Container.NONE);
  private final List<Object> published = new CopyOnWriteArrayList<>();

  private final class Context extends GenericApplicationContext {
    @Override
    public void publishEvent(Object event) {
      published.add(event);
      super.publishEvent(event);
    }
  }

  private void send(JobRunEvent... events) {
    for (JobRunEvent event : events) {
      listeners.send(event);
      listeners.drain(Duration.ofMinutes(1));
    }
  }

  @Test
  void successesAreLeftOutUntilAListenerComesAlsoInAParent() {
    List<Object> heard = new CopyOnWriteArrayList<>();
    try (var parent = new GenericApplicationContext();
        var context = new Context()) {
      parent.refresh();
      context.setParent(parent);
      context.refresh();
      JobEventPublisher.relay(listeners, context);

      send(SUCCESS, SUCCESS, MISS, SUCCESS);
      assertThat(published).containsExactly(SUCCESS, MISS);

      parent.addApplicationListener(ApplicationListener.forPayload(heard::add));
      send(SUCCESS, SUCCESS);
      assertThat(heard).containsExactly(SUCCESS, SUCCESS);
    }
  }
}
