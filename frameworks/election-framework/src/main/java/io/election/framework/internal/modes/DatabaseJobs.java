package io.election.framework.internal.modes;

import io.election.api.Election;
import io.election.api.Registration;
import io.election.api.internal.JobStoreFactory.OpenStore;
import io.election.api.internal.LeaderMarks;
import io.election.api.internal.QuietElection;
import io.election.api.lease.LeaseException;
import io.election.tasks.internal.JobDriver;
import io.election.tasks.internal.JobThreads;
import io.election.tasks.internal.work.SuspensionAwareClock;
import io.election.tasks.schedule.JobRunner;
import io.election.tasks.schedule.JobSpec;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * Keeps the job records of one start in the database, while another engine elects. The marks are in
 * the database too, since a mark on a lease would stand for the engine's own store.
 */
final class DatabaseJobs implements LeaderMarks {

  private record Subscription(String name, StoredMark mark, Registration registration) {}

  private final OpenStore opened;
  private final JobRunner runner;
  private final Function<String, Map<String, Election>> elections;

  // Guarded by this.
  private final Map<String, StoredMark> marks = new HashMap<>();
  private final Map<Election, Subscription> subscriptions = new HashMap<>();
  private int keptSubscriptions;
  private boolean isClosed;

  /**
   * Takes over an open store.
   *
   * @param elections returns the elections of a name, each by the id of its mark
   */
  DatabaseJobs(
      OpenStore opened, JobRunner runner, Function<String, Map<String, Election>> elections) {
    this.opened = opened;
    this.runner = runner;
    this.elections = elections;
  }

  /** Opens a participant, and adds the jobs to it. */
  Participant addTo(Supplier<Participant> opening, Duration drainTimeout) {
    Participant engine;
    try {
      engine = opening.get();
    } catch (RuntimeException | Error refused) {
      close();
      throw refused;
    }
    JobDriver driver =
        new JobDriver(opened.store(), this, runner, new JobThreads(new SuspensionAwareClock()));
    Runnable stop =
        () -> {
          driver.beginStop();
          try {
            engine.close().run();
          } finally {
            driver.close(drainTimeout);
            close();
          }
        };
    return engine.withJobs(Optional.of(driver), stop);
  }

  @Override
  public Optional<Duration> sinceUnmarkedLeader(String name) throws LeaseException {
    forgetLeftNames();
    List<Duration> times = new ArrayList<>();
    for (Map.Entry<String, Election> each : elections.apply(name).entrySet()) {
      mark(name, each.getKey(), each.getValue())
          .sinceUnmarkedLeader(each.getValue())
          .ifPresent(times::add);
    }
    return times.stream().min(Duration::compareTo);
  }

  private synchronized StoredMark mark(String name, String id, Election election) {
    StoredMark mark =
        marks.computeIfAbsent(
            JobSpec.storableKey(id),
            key -> new StoredMark(key, opened.store(), runner, System::nanoTime));
    if (!isClosed) {
      // Leaders also change between two reads, and while the database is down.
      subscriptions.computeIfAbsent(
          election,
          first ->
              new Subscription(
                  name, mark, QuietElection.overhear(first, event -> mark.observe(first))));
    }
    return mark;
  }

  /** It looks only when their number has doubled, since each tenant may have a name. */
  private void forgetLeftNames() {
    Map<Election, Subscription> left;
    synchronized (this) {
      if (subscriptions.size() <= 2 * keptSubscriptions) {
        return;
      }
      left = new HashMap<>(subscriptions);
    }
    // Not under the lock: the elections have their own.
    left.entrySet()
        .removeIf(each -> elections.apply(each.getValue().name()).containsValue(each.getKey()));
    left.values().forEach(each -> each.registration().close());
    synchronized (this) {
      subscriptions.keySet().removeAll(left.keySet());
      marks
          .values()
          .retainAll(
              subscriptions.values().stream().map(Subscription::mark).collect(Collectors.toSet()));
      keptSubscriptions = subscriptions.size();
    }
  }

  @Override
  public boolean reserve(String name, Duration time) {
    return false;
  }

  private synchronized void close() {
    isClosed = true;
    subscriptions.values().forEach(each -> each.registration().close());
    opened.close().run();
  }
}
