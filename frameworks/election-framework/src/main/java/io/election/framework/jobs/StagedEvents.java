package io.election.framework.jobs;

import io.election.api.JobRunEvent;
import io.election.api.internal.TestKit;
import io.election.tasks.internal.JobListeners;
import java.time.Duration;

/** Shows an application's listeners to the fakes of a test, which waits for them. */
public final class StagedEvents {

  /** Limits how long a failure takes. */
  private static final Duration PATIENCE = Duration.ofSeconds(30);

  private final JobListeners listeners;

  /** Wraps the listeners of one application. */
  public StagedEvents(JobListeners listeners) {
    this.listeners = listeners;
  }

  /** Lets a fake's listeners and these hear the same events. */
  public void shareWith(TestKit.Jobs fake) {
    fake.shareEventsWith(listeners::subscribe, this::send);
  }

  private void send(JobRunEvent event) {
    listeners.send(event);
    awaitListeners();
  }

  void awaitListeners() {
    if (!listeners.awaitIdle(PATIENCE)) {
      throw new IllegalStateException(
          "a listener of jobs has not returned after " + PATIENCE.toSeconds() + " s");
    }
  }
}
