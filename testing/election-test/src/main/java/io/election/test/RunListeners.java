package io.election.test;

import io.election.api.JobAbandoned;
import io.election.api.JobFailed;
import io.election.api.JobRunEvent;
import io.election.api.JobSucceeded;
import io.election.api.Registration;
import io.election.api.log.QueuedLogger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The listeners of a fake's jobs. They are told on the calling thread, unless the fake is a bean:
 * the application then tells them together with its own.
 */
final class RunListeners {

  private final List<Consumer<JobRunEvent>> listeners = new CopyOnWriteArrayList<>();
  private volatile Consumer<JobRunEvent> sender = this::tell;

  // Guarded by this.
  private Registration relay = () -> {};

  Registration subscribe(Consumer<? super JobRunEvent> listener) {
    Objects.requireNonNull(listener, "listener");
    // Each subscription has its own identity.
    Consumer<JobRunEvent> own = event -> listener.accept(event);
    listeners.add(own);
    return () -> listeners.remove(own);
  }

  synchronized void join(
      Function<Consumer<JobRunEvent>, Registration> subscribe, Consumer<JobRunEvent> send) {
    relay.close();
    relay = subscribe.apply(this::tell);
    sender = send;
  }

  void send(JobRunEvent event) {
    sender.accept(Objects.requireNonNull(event, "event"));
  }

  /**
   * Carries out a run, and reports its end.
   *
   * @param end frees the job, before a listener may fire it again
   */
  void run(FakeRun run, Runnable task, Runnable end) {
    long began = System.nanoTime();
    Throwable failure = null;
    try {
      run.run(task);
    } catch (Throwable thrown) {
      failure = thrown;
      throw thrown;
    } finally {
      JobRunEvent event = endOf(run, Duration.ofNanos(System.nanoTime() - began), failure);
      end.run();
      send(event);
    }
  }

  private static JobRunEvent endOf(FakeRun run, Duration duration, @Nullable Throwable failure) {
    String job = run.job().orElseThrow();
    Instant due = run.due().orElseThrow();
    Instant now = Instant.now();
    if (!run.mayWork()) {
      return new JobAbandoned(job, due, run.attempt(), "test", "the run lost its lease", now);
    }
    return failure == null
        ? new JobSucceeded(job, due, run.attempt(), duration, now)
        : new JobFailed(job, due, run.attempt(), duration, failure, false, now);
  }

  private void tell(JobRunEvent event) {
    for (Consumer<JobRunEvent> listener : listeners) {
      try {
        listener.accept(event);
      } catch (Throwable failure) {
        QueuedLogger.create().log(Level.WARNING, "a listener failed on " + event, failure);
      }
    }
  }
}
