package io.election.tasks.schedule;

import io.election.api.internal.MemoryJobStore;
import io.election.api.lease.JobRecord;
import io.election.api.lease.JobStore;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.UnaryOperator;

/** A {@link RecordedJob} on a store that answers at once, with a clock that the test moves. */
final class SteppedJob {

  final RecordedJob job;
  final List<JobEvent> events = new ArrayList<>();

  private final MemoryJobStore store;
  private long nanos;
  private Instant wall;

  SteppedJob(MemoryJobStore store, JobSchedule schedule, Duration catchUp, Instant start) {
    this.store = store;
    this.wall = start;
    JobRunner runner =
        new JobRunner("web-1", Duration.ofSeconds(5), 0.05, () -> UUID.randomUUID().toString());
    JobSpec spec =
        new JobSpec("job", schedule, catchUp, 0, false, !(schedule instanceof JobSchedule.Stated));
    this.job = new RecordedJob(spec, runner, now());
    job.observe(1, now());
    exchange();
  }

  JobTime now() {
    return new JobTime(nanos, wall);
  }

  void pass(Duration time) {
    nanos += time.toNanos();
    jump(time);
  }

  void jump(Duration time) {
    wall = wall.plus(time);
    exchange();
  }

  /** Reads the record, and makes the writes that follow. */
  void exchange() {
    job.read(store.read(List.of("job")).get("job"), nanos, now());
    for (var write = job.nextWrite(now()); write.isPresent(); write = job.nextWrite(now())) {
      job.written(write.get(), store.write(write.get().record(), write.get().version()), now());
    }
    events.addAll(job.events());
  }

  Optional<JobEvent.Started> begin(JobRequest request) {
    job.request(request, now());
    exchange();
    return events(JobEvent.Started.class).stream()
        .filter(run -> run.request().equals(request))
        .findFirst();
  }

  Optional<JobEvent.Started> begin() {
    return begin(new JobRequest(null, null));
  }

  void end(JobEvent.Started run) {
    job.end(run, null, now());
    exchange();
  }

  /** Runs the firing that is owed, and returns its due time. */
  Optional<Instant> run() {
    Optional<JobEvent.Started> run = begin();
    run.ifPresent(this::end);
    return run.map(started -> started.claim().due());
  }

  <T> List<T> events(Class<T> kind) {
    return events.stream().filter(kind::isInstance).map(kind::cast).toList();
  }

  JobRecord record() {
    return stored().record();
  }

  /** Changes the record as an operator would. */
  void edit(UnaryOperator<JobRecord> change) {
    store.write(change.apply(record()), stored().version());
    exchange();
  }

  private JobStore.Found stored() {
    return (JobStore.Found) store.read(List.of("job")).get("job");
  }
}
